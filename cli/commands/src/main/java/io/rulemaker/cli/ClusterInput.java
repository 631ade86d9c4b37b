package io.rulemaker.cli;

import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.cli.live.LiveSession;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.io.BufferedInputStream;
import java.io.IOException;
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
          "Read the cluster from this file: a CIB or the output of 'crm configure show',"
              + " plain or compressed (default: standard input).")
  private Path file;

  @Option(
      names = {"-L", "--live"},
      description = "Read the running cluster from the local node service.")
  private boolean live;

  @Option(
      names = {"--policy"},
      paramLabel = "FILE|DIRECTORY",
      description = "Add a custom policy file (.drl) or a directory of them. May be repeated.")
  private List<Path> policyFiles = new ArrayList<>();

  @Mixin private final LiveSession session;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  private List<PolicySource> activePolicies = List.of();
  private RuntimeFacts runtimeFacts = RuntimeFacts.UNKNOWN;

  /** Called by the CLI's command factory. */
  ClusterInput(Console console, LiveConnector source) {
    this.session = new LiveSession(console, source);
  }

  /** Reads the cluster's CIB and upgrades it to the latest schema. */
  Element read(Console console) throws CommandFailure {
    return read(console, Status.NODES_UP);
  }

  /**
   * Reads the cluster's CIB and upgrades it to the latest schema.
   *
   * @param defaultStatus the status to assume if the input has no status section
   */
  Element read(Console console, Status defaultStatus) throws CommandFailure {
    Element cib;
    try {
      if (live && file != null) {
        throw new CommandFailure(ExitCodes.USAGE, "Specify either --live or --xml-file, not both");
      }
      cib =
          live
              ? running()
              : file != null
                  ? ClusterReader.read(file, defaultStatus)
                  : standardInput(defaultStatus);
      activePolicies = live ? activePolicies : ConfiguredPolicies.of(cib);
    } catch (CibException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
    try {
      SchemaUpgrade.upgrade(cib, console::error);
    } catch (CibException e) {
      throw new CommandFailure(ExitCodes.BAD_CONFIGURATION, e.getMessage(), e);
    }
    return cib;
  }

  private Element standardInput(Status defaultStatus) throws CibException, CommandFailure {
    BufferedInputStream in = new BufferedInputStream(System.in);
    try {
      in.mark(1);
      if (in.read() < 0) {
        throw new CommandFailure(
            ExitCodes.BAD_INPUT,
            "Standard input is empty: provide a CIB or a crmsh configuration, or run '"
                + command.qualifiedName()
                + " --live' to use the running cluster");
      }
      in.reset();
    } catch (IOException e) {
      throw CibReader.unreadable("standard input", e);
    }
    return ClusterReader.read(in, "standard input", defaultStatus);
  }

  Output output() {
    return session.output;
  }

  /** Returns whether {@code --live} was specified. */
  boolean isLive() {
    return live;
  }

  private Element running() throws CommandFailure {
    Reply.State state = session.admin().state();
    activePolicies = state.policies();
    runtimeFacts = state.surroundings();
    return state.cib();
  }

  /** Returns the command that lists the resources of the input cluster. */
  String listing() {
    return live ? "status" : "simulate -x " + (file == null ? "FILE" : file);
  }

  /** Returns the runtime facts of the live cluster that are not part of its CIB. */
  RuntimeFacts surroundings() {
    return runtimeFacts;
  }

  /**
   * Returns the built-in policies, the input cluster's policies and those given on the command
   * line.
   */
  PolicySet policies() throws CommandFailure {
    return EffectivePolicies.of(activePolicies, policyFiles);
  }

  /**
   * Returns the scheduling time in seconds since the Unix epoch: the time recorded in the CIB, or
   * else the current time.
   */
  long now(Element cib) {
    String recorded = cib.get("execution-date");
    if (recorded != null && recorded.matches("\\d{1,12}")) {
      return Long.parseLong(recorded);
    }
    return System.currentTimeMillis() / 1000;
  }
}
