package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.text.ClusterReader;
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
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options that select a command's input cluster and policies, and the code that loads both. */
final class ClusterInput {
  @Option(
      names = {"-x", "--xml-file"},
      paramLabel = "FILE",
      description =
          "Read the cluster from this CIB, crmsh file or *.pcs script (default:"
              + " standard input).")
  private Path file;

  @Option(
      names = {"-L", "--live"},
      description = "Read the configuration and status from the running cluster.")
  private boolean live;

  @Option(
      names = "--policy",
      paramLabel = "FILE|DIRECTORY",
      description = "Add a custom policy file (.drl) or a directory of them. May be repeated.")
  private List<Path> policyFiles = new ArrayList<>();

  @Mixin private final LiveSession session;

  final Output output;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  private List<PolicySource> activePolicies = List.of();
  private RuntimeFacts runtimeFacts = RuntimeFacts.UNKNOWN;

  ClusterInput(Console console, LiveConnector source) {
    this.session = new LiveSession(console, source);
    this.output = session.output;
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
    if (live && file != null) {
      throw INVALID_ARGUMENT.exception("Specify either --live or --xml-file, not both.");
    }
    Element cib = live ? readLive() : readFile(defaultStatus);
    try {
      SchemaUpgrade.upgrade(cib, output.console::error);
    } catch (CibException e) {
      throw INVALID_CONFIGURATION.exception(e);
    }
    return cib;
  }

  private Element readFile(Status defaultStatus) throws CibException {
    Element cib =
        file == null
            ? ClusterReader.read(standardInput(), "standard input", defaultStatus)
            : ClusterFile.read(file, defaultStatus);
    activePolicies = ConfiguredPolicies.enabled(cib);
    return cib;
  }

  private InputStream standardInput() throws CibException {
    BufferedInputStream in = new BufferedInputStream(System.in);
    try {
      in.mark(1);
      if (in.read() < 0) {
        throw INVALID_INPUT.exception(
            "Standard input is empty: provide a CIB or a crmsh configuration, or run '%s --live' to"
                + " use the running cluster.",
            command.qualifiedName());
      }
      in.reset();
      return in;
    } catch (IOException e) {
      throw CibReader.unreadable("standard input", e);
    }
  }

  boolean isLive() {
    return live;
  }

  /** Returns whether an option selects the cluster, as opposed to standard input. */
  boolean isSpecified() {
    return live || file != null;
  }

  private Element readLive() {
    Reply.State state = session.admin().state();
    activePolicies = state.policies();
    runtimeFacts = Survival.runtimeFacts(state);
    // A member without a leader reports the last status that it received, which may still show
    // quorum.
    return state.quorate() ? state.cib() : state.cib().copy().set("have-quorum", "0");
  }

  /** Returns the subcommand that lists the cluster's resources, for use in error messages. */
  String listing() {
    return live ? "status" : "simulate -x " + (file == null ? "FILE" : file);
  }

  /** Returns the live cluster's link count and failure timings, which are not in its CIB. */
  RuntimeFacts runtimeFacts() {
    return runtimeFacts;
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
