package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.ClusterSnapshot;
import io.rulemaker.engine.Scheduler;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.admin.EditException;
import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.CibWriter;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Problem;
import io.rulemaker.engine.model.Problem.Severity;
import io.rulemaker.engine.policy.ConfiguredPolicies;
import io.rulemaker.engine.trial.OscillationDetector;
import io.rulemaker.engine.verify.ConfigurationVerifier;
import io.rulemaker.rules.PolicyFailure;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A change to the active configuration: read, edit, validate, send. If another client changes the
 * configuration concurrently, the edit is retried on the new version, so that neither change is
 * lost.
 */
final class ConfigurationUpdate {
  /**
   * The maximum number of attempts. This covers a burst of scripts; more conflicts mean that
   * something is changing the configuration continuously.
   */
  private static final int ATTEMPTS = 10;

  private final MutatingSession session;
  private final ChangeOptions options;
  private final String question;

  ConfigurationUpdate(MutatingSession session, ChangeOptions options) {
    this(session, options, null);
  }

  /**
   * Creates an update that first shows what the cluster would do and then asks for confirmation.
   *
   * @param question the confirmation prompt; null to skip confirmation
   */
  ConfigurationUpdate(MutatingSession session, ChangeOptions options, String question) {
    this.session = session;
    this.options = options;
    this.question = question;
  }

  /** An edit of the configuration. */
  interface Edit {
    /**
     * Edits the configuration. May be called again if an attempt conflicts with another change.
     *
     * @return a human-readable description of the change
     */
    String apply(ConfigurationEdit edit, Reply.State state) throws EditException, CommandFailure;
  }

  /** Produces a complete configuration that replaces the active one. */
  interface Replacement {
    /** Returns the new {@code <configuration>} element. */
    Element make(Reply.State state) throws EditException, CommandFailure;
  }

  /** Applies an edit, retrying on conflicts, and reports the result. */
  int make(Edit edit) throws CommandFailure {
    for (int attempt = 1; ; attempt++) {
      Reply.State state = session.state();
      ConfigurationEdit changed = new ConfigurationEdit(state.cib());
      String what;
      try {
        what = edit.apply(changed, state);
      } catch (EditException e) {
        throw LiveSession.impossible(e);
      }
      if (send(state, changed.result(), what, changed.tree().named(), attempt)) {
        return ExitCodes.OK;
      }
    }
  }

  int replace(String what, Replacement replacement) throws CommandFailure {
    for (int attempt = 1; ; attempt++) {
      Reply.State state = session.state();
      Element configuration;
      try {
        configuration = replacement.make(state);
      } catch (EditException e) {
        throw LiveSession.impossible(e);
      }
      rejectRemovalOfAllResources(state.cib().child("configuration"), configuration);
      if (send(state, configuration, what, Set.of(), attempt)) {
        return ExitCodes.OK;
      }
    }
  }

  /**
   * Rejects the removal of all resources unless forced, because an accidentally empty file would
   * stop every service.
   */
  private void rejectRemovalOfAllResources(Element old, Element configuration)
      throws CommandFailure {
    int resources = resources(old);
    if (resources > 0 && resources(configuration) == 0 && !options.force && !session.isPreview()) {
      throw new CommandFailure(
          ExitCodes.BAD_CONFIGURATION,
          "nothing was changed: this would stop and remove all ["
              + resources
              + "] resources; --force does it");
    }
  }

  private static int resources(Element configuration) {
    Element section = configuration == null ? null : configuration.child("resources");
    return section == null ? 0 : section.children().size();
  }

  /** Sends a change. Returns true when done, or false if it conflicted and must be retried. */
  private boolean send(
      Reply.State state, Element configuration, String what, Set<String> named, int attempt)
      throws CommandFailure {
    Element old = state.cib().child("configuration");
    if (old != null && CibWriter.write(old).equals(CibWriter.write(configuration))) {
      session.line(what + ": nothing to change, it is so already");
      settle(CibVersion.of(state.cib()), ExpectedState.of(named));
      return true;
    }
    Element changed = withConfiguration(state.cib(), configuration);
    if (!session.isDraftSession()) {
      verify(session.console(), state.cib(), changed, options.force);
    }
    if (attempt == 1) {
      checkAgents(old, configuration);
      validatePolicies(state, changed);
    }
    CibVersion version = CibVersion.of(state.cib());
    Command.ChangeConfiguration change =
        Command.ChangeConfiguration.of(
            state.cib(),
            configuration,
            what,
            origin(state),
            session.isPreview() ? 0 : options.undoAfterMs());
    if (question != null && attempt == 1 && !session.isDraftSession() && !session.isPreview()) {
      session.preview(change);
      session.console().confirm(question);
    }
    Reply reply = session.ask(change);
    if (reply instanceof Reply.Refused refused
        && refused.kind() == Reply.Kind.CONFLICT
        && attempt < ATTEMPTS) {
      return false;
    }
    Reply.Done done = LiveSession.expect(Reply.Done.class, reply);
    session.tell(what);
    if (options.undoAfter != null && !session.isPreview()) {
      session.line(
          "it is taken back after "
              + options.undoAfter
              + "; 'rulemaker configure confirm' keeps it");
    }
    session.console().flush();
    done.warnings().forEach(warning -> session.console().error("rulemaker: " + warning));
    settle(version.afterConfigurationChange(), ExpectedState.by(old, configuration, named));
    return true;
  }

  /**
   * With {@code --wait}, waits until the cluster has converged, and fails unless it reached the
   * requested state.
   */
  private void settle(CibVersion version, ExpectedState asked) throws CommandFailure {
    if (options.wait) {
      asked.require(new ConvergenceWaiter(session, options.timeoutSeconds).after(version));
    }
  }

  private static Element withConfiguration(Element cib, Element configuration)
      throws CommandFailure {
    return LiveSession.upgraded(CibBackedCluster.with(cib, configuration));
  }

  /** Rejects a change that introduces errors. Pre-existing errors do not block other changes. */
  static void verify(Console console, Element before, Element after, boolean force)
      throws CommandFailure {
    Set<Problem> known = new HashSet<>(ConfigurationVerifier.verify(LiveSession.upgraded(before)));
    List<Problem> problems =
        ConfigurationVerifier.verify(after).stream()
            .filter(problem -> !known.contains(problem))
            .toList();
    Element options = before.getOrCreateChild("configuration").child("crm_config");
    Element changed = after.getOrCreateChild("configuration").child("crm_config");
    boolean sameOptions = options != null && changed != null && options.contentEquals(changed);
    Problem worst = null;
    for (Problem problem : problems) {
      // Problems in unchanged cluster properties, such as those exposed by adding the first
      // resource, are only warnings.
      boolean ofOptions = String.valueOf(problem.where()).startsWith("<crm_config");
      if (problem.severity() == Severity.ERROR && !force && !(ofOptions && sameOptions)) {
        worst = worst == null ? problem : worst;
      } else {
        console.error("rulemaker: " + problem);
      }
    }
    if (worst != null) {
      long errors = problems.stream().filter(p -> p.severity() == Severity.ERROR).count();
      throw new CommandFailure(
          ExitCodes.BAD_CONFIGURATION,
          "nothing was changed: "
              + worst
              + (errors > 1 ? ", and " + (errors - 1) + " more" : "")
              + "; --force sends it all the same");
    }
  }

  /**
   * Checks the agents, but only if the member runs on this machine; agents installed elsewhere
   * cannot be inspected.
   */
  private void checkAgents(Element before, Element after) {
    if (!session.isLocalMember()) {
      return;
    }
    try (InstalledAgents agents = InstalledAgents.standard()) {
      AgentCheck.problems(agents, before, after)
          .forEach(problem -> session.console().error("rulemaker: " + problem));
    }
  }

  /** Rejects policies that currently fail to produce a decision or that would never converge. */
  private void validatePolicies(Reply.State state, Element changed) throws CommandFailure {
    if (options.force
        || session.isDraftSession()
        || ConfiguredPolicies.of(changed).equals(ConfiguredPolicies.of(state.cib()))) {
      return;
    }
    ClusterSnapshot snapshot =
        new ClusterSnapshot(LiveSession.upgraded(changed), LiveSession.nowSeconds());
    try {
      OscillationDetector.check(
          snapshot, new Scheduler(EffectivePolicies.after(state, changed)).schedule(snapshot));
    } catch (PolicyFailure e) {
      throw new CommandFailure(
          ExitCodes.BAD_CONFIGURATION,
          "nothing was changed: " + e.getMessage() + "; --force loads it all the same",
          e);
    }
  }

  private static String origin(Reply.State state) {
    return "rulemaker on " + state.node() + " by " + System.getProperty("user.name");
  }
}
