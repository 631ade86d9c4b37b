package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.admin.status.Upgrade;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.value.Require;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.configuration.SizeLimits;
import io.rulemaker.rules.PolicyFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs one {@link Change} and provides its only access to the cluster. In a dry run, the connection
 * is a {@link Preview}, so no step can modify the cluster.
 */
public final class ChangeContext {
  /**
   * The maximum number of attempts at an edit that conflicts with concurrent changes. High enough
   * for a burst of scripted changes.
   */
  private static final int MAX_ATTEMPTS = 10;

  /** How an edit is validated, in addition to the {@link IntegrityCheck}. */
  private enum Validation {
    FULL,
    STEP,
    NONE
  }

  private final LiveConnection connection;
  private final Caller caller;
  private final Analyzer analyzer;
  private final ChangeOptions options;
  private final ChangeListener listener;
  private final List<String> messages = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private boolean changed;
  private boolean submittedSinceLastWait;
  private boolean predictsSurvivability;
  private boolean checksSchema;
  private boolean dependsOnWholeConfiguration;

  /** Whether other changes may lie between an edit and the version that it has read. */
  private boolean merged;

  /** The {@code admin_epoch} that the current edit has requested; null if none. */
  private Long requestedAdminEpoch;

  private ChangePurpose purpose = ChangePurpose.EDIT;
  private ChangeResult.Undo undo;

  /** The version to which the first step must apply; null if it was not confirmed in a preview. */
  private String previewedVersion;

  private ChangeContext(
      LiveConnection connection,
      Caller caller,
      Analyzer analyzer,
      ChangeOptions options,
      ChangeListener listener) {
    this.connection = options.dryRun() ? new Preview(connection, analyzer) : connection;
    this.caller = caller;
    this.analyzer = analyzer;
    this.options = options;
    this.listener = listener;
  }

  /** Authorizes and runs a change. */
  public static ChangeResult execute(
      Change change,
      LiveConnection connection,
      Caller caller,
      Analyzer analyzer,
      ChangeOptions options,
      ChangeListener listener) {
    caller.requireOperator();
    return new ChangeContext(connection, caller, analyzer, options, listener).run(change);
  }

  /**
   * Like {@link #execute}, but only if the change still has a previewed effect.
   *
   * @throws PreviewOutdatedException if it has another effect
   */
  public static ChangeResult executeConfirmed(
      Change change,
      String previewId,
      LiveConnection connection,
      Caller caller,
      Analyzer analyzer,
      ChangeOptions options,
      ChangeListener listener) {
    caller.requireOperator();
    return ConfirmedChange.run(
        change,
        previewId,
        dryRun ->
            dryRun
                ? new ChangeContext(
                    connection, caller, analyzer, options.withDryRun(true), ChangeListener.NONE)
                : new ChangeContext(connection, caller, analyzer, options, listener));
  }

  /** Ties the first step of this change to the configuration that a dry run has read. */
  ChangeContext following(ChangeContext dryRun) {
    previewedVersion = ((Preview) dryRun.connection).baseVersion().orElse(null);
    return this;
  }

  private boolean isTiedToPreview() {
    return previewedVersion != null && !changed;
  }

  private void requirePreviewed(Reply.State state) {
    if (!CibVersion.of(state.cib()).configuration().equals(previewedVersion)) {
      throw new ConfirmedChange.OvertakenException();
    }
  }

  ChangeResult run(Change change) {
    try {
      change.run(this);
      if (options.await() && submittedSinceLastWait) {
        await(CibVersion.of(state().cib()), ExpectedState.of(Set.of()));
      }
      return result();
    } catch (EditException e) {
      throw AdminException.of(e);
    } catch (Require.InvalidFieldException e) {
      throw INVALID_ARGUMENT.exception(e);
    } catch (PolicyFailure e) {
      throw INVALID_CONFIGURATION.exception(e);
    }
  }

  private ChangeResult result() {
    ChangeResult.Prediction prediction =
        connection instanceof Preview preview
            ? preview.predict(this::warn, predictsSurvivability)
            : null;
    return new ChangeResult(
        changed,
        options.dryRun(),
        List.copyOf(messages),
        List.copyOf(warnings),
        prediction,
        prediction == null ? null : ConfirmedChange.idOf(prediction, purpose, messages),
        options.dryRun() || merged ? null : undo);
  }

  /**
   * Runs an analysis with the caller's analyzer. Changes must evaluate custom policies through this
   * method, so that a faulty policy cannot block the node service.
   */
  public <R> R analyze(Analysis<R> analysis) {
    return analyzer.run(analysis);
  }

  public ChangeOptions options() {
    return options;
  }

  /**
   * Returns the connection, for queries and for commands whose rejection needs special handling.
   * Use {@link #submit} for all other commands.
   */
  public LiveConnection connection() {
    return connection;
  }

  /**
   * Returns the current cluster state or, in a dry run, the simulated state after the previous
   * steps.
   */
  public Reply.State state() {
    return connection.state();
  }

  /**
   * Edits, validates and commits the configuration, then waits for the cluster to converge if the
   * options request it.
   */
  public void edit(Change.Edit edit) throws EditException {
    update(edit, Validation.FULL, options.await());
  }

  /** Like {@link #edit}, but always waits for the cluster to converge. */
  public void editAndAwait(Change.Edit edit) throws EditException {
    update(edit, Validation.FULL, true);
  }

  /**
   * Like {@link #edit}, for one call in a sequence that a client of the low-level tools makes. It
   * accepts the errors that a later call can resolve, and does not inspect agents or policies.
   */
  public void editAsStep(Change.Edit edit) throws EditException {
    update(edit, Validation.STEP, options.await());
  }

  /** Like {@link #edit}, but skips the slow validation. */
  public void editUnvalidated(Change.Edit edit) throws EditException {
    update(edit, Validation.NONE, options.await());
  }

  /**
   * Applies and commits an edit. After a version conflict, repeats it on the new version, and lets
   * the leader merge it with further independent changes. The first attempt does not, because
   * sending its base would double the size of every change.
   */
  private void update(Change.Edit change, Validation validation, boolean await)
      throws EditException {
    for (int attempt = 1; ; attempt++) {
      Reply.State state = state();
      if (isTiedToPreview()) {
        requirePreviewed(state);
      }
      ConfigurationEdit edit = new ConfigurationEdit(state.cib());
      requestedAdminEpoch = null;
      String description = change.apply(edit, state);
      Element before = state.cib().child("configuration");
      CibVersion version = CibVersion.of(state.cib());
      if (requestedAdminEpoch == null && before != null && before.contentEquals(edit.result())) {
        note("Nothing to change: the configuration is already as requested.");
        if (await) {
          await(version, ExpectedState.of(edit.tree().named()));
        }
        return;
      }
      if (before != null && !connection.isOffline()) {
        requireWithinLimits(before, edit.result());
      }
      IntegrityCheck.require(state::cib, edit.result());
      if (validation != Validation.NONE && !options.force()) {
        WatchdogGuard.require(connection, state, edit.result());
        Upgrade.requireMaintenance(state.cib(), edit.result());
      }
      if (validation == Validation.FULL) {
        validate(state, edit.result(), attempt == 1);
      } else if (validation == Validation.STEP) {
        new ChangeValidator(state, analyzer, false, purpose, this::warn)
            .validateStep(edit.result());
      }
      String origin = "rulemaker on " + state.node();
      Command.ChangeConfiguration command =
          Command.ChangeConfiguration.of(
                  state.cib(), edit.result(), description, origin, options.undoAfterMs())
              .by(caller.name(), caller.agent() ? ChangePurpose.AUTOMATIC : purpose)
              .withOverrides(
                  options.force() || validation != Validation.FULL,
                  requestedAdminEpoch == null ? 0 : requestedAdminEpoch);
      boolean mergeable =
          attempt > 1
              && before != null
              && !dependsOnWholeConfiguration
              && !isTiedToPreview()
              && requestedAdminEpoch == null;
      Reply reply = connection.ask(mergeable ? command.basedOn(before) : command);
      if (reply.isRefused(Reply.Kind.CONFLICT) && attempt < MAX_ATTEMPTS) {
        continue;
      }
      accept(reply, description);
      merged |= mergeable && undo == null;
      RemovedRules.between(before, edit.result()).forEach(removed -> warn(removed.warning()));
      // Only a change that consists of one version can be reverted on its own.
      String created =
          requestedAdminEpoch == null ? version.afterConfigurationChange().configuration() : null;
      undo =
          undo == null
              ? new ChangeResult.Undo(version.configuration(), created, null, null)
              : new ChangeResult.Undo(undo.version(), null, undo.ticket(), undo.action());
      if (options.undoAfterMs() > 0 && !options.dryRun()) {
        note(
            "The change will be reverted in %s s unless you run 'rulemaker configure confirm'."
                .formatted(options.undoAfterMs() / 1000));
      }
      if (await) {
        CibVersion earliest = version.afterConfigurationChange();
        await(
            mergeable ? Collections.max(List.of(earliest, CibVersion.of(state().cib()))) : earliest,
            ExpectedState.by(before, edit.result(), edit.tree().named()));
      }
      return;
    }
  }

  /** The leader checks this too, but only after the validation, which is slow at that size. */
  private static void requireWithinLimits(Element before, Element after) {
    String violation = SizeLimits.violation(before, after).orElse(null);
    if (violation != null) {
      throw INVALID_CONFIGURATION.exception("Nothing was changed: %s.", violation);
    }
  }

  private void validate(Reply.State state, Element configuration, boolean thorough) {
    ChangeValidator validator =
        new ChangeValidator(state, analyzer, options.force(), purpose, this::warn);
    // Whoever applies a change lets its agents run as root. Inspecting one must be harmless.
    Supplier<InstalledAgents> agents =
        options.dryRun() || connection.isOffline()
            ? InstalledAgents::confined
            : InstalledAgents::standard;
    validator.validate(configuration, thorough, connection.isOnThisMachine() ? agents : null);
    if (thorough && connection.isOnThisMachine() && !connection.isOffline()) {
      Map<String, Reply.Missing> others = validator.checkOtherMembers(connection, configuration);
      if (connection instanceof Preview preview) {
        preview.assume(MissingAgent.ofNewResources(state, configuration, others));
      }
    }
    if (checksSchema) {
      validator.checkSchema(configuration);
    }
  }

  /**
   * Makes each edit validate its result against the CIB schema too. Loading the schema is slow, so
   * only changes that take whole elements from the user request this.
   */
  public void checkSchema() {
    checksSchema = true;
  }

  /**
   * Makes the current edit create a new version, even if it leaves the configuration unchanged.
   *
   * @param adminEpoch the minimum {@code admin_epoch} of that version
   */
  public void requestNewVersion(long adminEpoch) {
    requestedAdminEpoch = adminEpoch;
  }

  /**
   * Keeps the following edits from being merged with concurrent changes, because they depend on
   * parts of the configuration that they do not change. After a conflict, they are repeated.
   */
  public ChangeContext dependOnWholeConfiguration() {
    dependsOnWholeConfiguration = true;
    return this;
  }

  /** Sets the purpose of the following edits. */
  public void purpose(ChangePurpose.Kind kind, String subject) {
    purpose = new ChangePurpose(kind, subject);
  }

  /** Marks an edit as the stop or the start of a restart, and returns its description. */
  public String restartStep(ChangePurpose.Kind step, String subject) {
    purpose(step, subject);
    String action = step == ChangePurpose.Kind.RESTART_STOP ? "stop" : "start";
    return "Requested %s of %s (part of a restart)".formatted(action, subject);
  }

  /** Makes a dry run also report the effect on fault tolerance, which is slow to compute. */
  public void predictSurvivability() {
    predictsSurvivability = true;
  }

  /** Sends a command that does not change the configuration, and fails if it is rejected. */
  public void submit(Command command, String description) {
    rejectUndoDelay();
    if (isTiedToPreview()) {
      requirePreviewed(state());
    }
    accept(connection.ask(command), description);
    submittedSinceLastWait = true;
  }

  /** Fails if an undo delay is requested. Only a single configuration edit can be reverted. */
  public void rejectUndoDelay() {
    if (options.undoAfterMs() > 0) {
      throw INVALID_ARGUMENT.exception(
          "This operation cannot be reverted automatically. Run it without --undo-after.");
    }
  }

  /**
   * Records a completed step if the reply reports success; otherwise throws {@link AdminException}.
   */
  public void accept(Reply reply, String description) {
    if (!(reply instanceof Reply.Done done)) {
      throw AdminException.of(reply);
    }
    completed(description);
    done.warnings().forEach(this::warn);
  }

  /** Records a step that changed the cluster. */
  public void completed(String description) {
    changed = true;
    note(description);
  }

  /**
   * Records how to revert the change. Later calls are ignored, because only the first step of a
   * change knows the original state.
   */
  public void undoWith(ChangeResult.Undo step) {
    undo = undo == null ? step : undo;
  }

  /**
   * Waits until the cluster has converged on a CIB version, and fails if the resulting state is not
   * the expected one. Does nothing in a dry run.
   */
  public void await(CibVersion version, ExpectedState expected) {
    submittedSinceLastWait = false;
    if (!options.dryRun()) {
      expected.require(
          ConvergenceWaiter.await(connection, version, options.timeoutSeconds()), analyzer);
    }
  }

  void delayExit(CompletableFuture<Void> done) {
    try {
      listener.warnings().accept("Interrupted: finishing the operation before exiting.");
    } finally {
      done.join();
    }
  }

  public void note(String message) {
    messages.add(message);
    listener.messages().accept(message);
  }

  /** Adds a warning to the result, unless it is a duplicate. */
  public void warn(String warning) {
    if (warnings.add(warning)) {
      listener.warnings().accept(warning);
    }
  }
}
