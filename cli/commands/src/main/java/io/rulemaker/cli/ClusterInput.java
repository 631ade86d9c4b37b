package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.ClusterFile;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.cli.live.LiveSession;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select a command's input cluster and policies, and the code that loads both. */
final class ClusterInput {
  @Option(
      names = {"-x", "--xml-file"},
      paramLabel = "FILE",
      description =
          "Read the cluster from this CIB, crmsh file or *.pcs script; - means standard input"
              + " (default: the running cluster).")
  private Path file;

  @Option(
      names = {"-L", "--live", "--live-check"},
      description = "Read the running cluster, which is the default.")
  private boolean live;

  @Option(
      names = "--policy",
      paramLabel = "FILE|DIRECTORY",
      description =
          "Add a custom policy file (.drl) or a directory of them, replacing any policy with the"
              + " same file name. May be repeated.")
  private List<Path> policyFiles = new ArrayList<>();

  @Mixin private final LiveSession session;

  final Output output;

  private final LiveConnector connector;

  private List<PolicySource> activePolicies = List.of();
  private List<String> fencingTargets = List.of();
  private RuntimeFacts runtimeFacts = RuntimeFacts.UNKNOWN;
  private boolean witnessVotes = true;

  ClusterInput(Console console, LiveConnector source) {
    this.session = new LiveSession(console, source);
    this.output = session.output;
    this.connector = source;
  }

  /**
   * Reads the CIB and upgrades it to the latest schema. If the input has no status section, all
   * nodes are assumed to be online.
   */
  Element read() throws CibException {
    return read(Status.NODES_UP);
  }

  /** Like {@link #read()}, but assumes the given status if the input has no status section. */
  Element read(Status defaultStatus) throws CibException {
    return Cibs.upgrade(readOriginal(defaultStatus), output.console::error);
  }

  /** Like {@link #read(Status)}, but keeps the schema of the input. */
  Element readOriginal(Status defaultStatus) throws CibException {
    if (selectors() > 1) {
      throw INVALID_ARGUMENT.exception("Specify only one of -f, --xml-file and --live.");
    }
    Element cib = isLive() ? readLive() : ClusterFile.read(source(), defaultStatus);
    if (!isLive()) {
      activePolicies = ConfiguredPolicies.enabled(cib);
    }
    if (!PolicyRecord.of(cib).disabled().isEmpty()) {
      PolicyRecord.of(cib).withoutReplaced(EffectivePolicies.read(policyFiles)).writeTo(cib);
    }
    return cib;
  }

  /** Selects standard input, as {@code -x -} does. */
  void useStandardInput() {
    file = Path.of("-");
  }

  /** Returns the input file, {@code -} for standard input, or null for the running cluster. */
  Path source() {
    if (file != null) {
      return file;
    }
    return connector.file() != null ? connector.file() : session.cibFile();
  }

  boolean isLive() {
    return source() == null;
  }

  /** Returns whether an option selects the cluster. */
  boolean isSpecified() {
    return selectors() > 0;
  }

  private long selectors() {
    return Stream.of(live, file != null, connector.file() != null).filter(given -> given).count();
  }

  private Element readLive() {
    Reply.State state = session.admin().state();
    activePolicies = state.policies();
    fencingTargets = state.fencingTargets();
    runtimeFacts = Survival.runtimeFacts(state);
    witnessVotes = !Survival.lacksWitnessVote(state);
    // A member without a leader reports the last status that it received, which may still show
    // quorum.
    return state.quorate() ? state.cib() : state.cib().copy().set("have-quorum", "0");
  }

  /** Returns the subcommand that lists the cluster's resources, for use in error messages. */
  String listing() {
    return isLive() ? "status" : "simulate -x " + source();
  }

  /** Returns the nodes that the live cluster is fencing. */
  List<String> fencingTargets() {
    return fencingTargets;
  }

  /** Returns the live cluster's link count and failure timings, which are not in its CIB. */
  RuntimeFacts runtimeFacts() {
    return runtimeFacts;
  }

  /** Returns false if the live cluster has a witness whose vote is unavailable. */
  boolean witnessVotes() {
    return witnessVotes;
  }

  /** Returns the built-in policies, the cluster's policies and those on the command line. */
  PolicySet policies() {
    return policies(activePolicies);
  }

  /** Returns the built-in policies, the given policies and those on the command line. */
  PolicySet policies(List<PolicySource> active) {
    return EffectivePolicies.of(active, policyFiles);
  }

  /**
   * Returns the time recorded in the CIB or, if there is none, the current time, in epoch seconds.
   */
  long now(Element cib) {
    return Cibs.decisionTime(cib, Cibs.nowSeconds());
  }
}
