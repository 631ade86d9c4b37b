package io.rulemaker.node.request;

import static io.rulemaker.membership.Command.ChangeConfiguration.REVERTS_UNCONFIRMED;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ChangeReverter;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.leader.replication.Housekeeping;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reverts a configuration change that was not confirmed in time. The leader attempts the revert
 * first; the other members attempt it after a grace period. Not thread-safe.
 */
public final class UnconfirmedChangeWatcher {
  private static final Logger LOG = LoggerFactory.getLogger(UnconfirmedChangeWatcher.class);

  /** How long the other members wait for the leader to revert, in ms. */
  static final long LEADER_REVERT_GRACE_MS = 5_000;

  private final String node;
  private final Clock wall;
  private final Clock monotonic;
  private final Supplier<Optional<UnconfirmedChange>> recorded;
  private final FileConfigurationStore store;
  private final MemberClient member;

  private UnconfirmedChange change;

  /** The deadline on the monotonic clock, so that setting the date does not move it. */
  private long deadlineMs;

  private Element before;
  private Element after;
  private boolean revertLaterChanges;
  private volatile boolean requestPending;

  public UnconfirmedChangeWatcher(
      String node,
      Clock wall,
      Clock monotonic,
      Supplier<Optional<UnconfirmedChange>> recorded,
      FileConfigurationStore store,
      MemberClient member) {
    this.node = node;
    this.wall = wall;
    this.monotonic = monotonic;
    this.recorded = recorded;
    this.store = store;
    this.member = member;
  }

  /** Checks whether a change must be reverted. Should be called about once a second. */
  public void check() {
    UnconfirmedChange now = recorded.get().orElse(null);
    if (now == null || !now.equals(change)) {
      change = now;
      deadlineMs = now == null ? 0 : now.untilMs() - wall.nowMs() + monotonic.nowMs();
      before = null;
      after = null;
      revertLaterChanges = false;
    }
    if (change == null) {
      return;
    }
    // Read the versions before and after the change now, while the history on disk still has them.
    if (before == null || after == null) {
      before = version(change.before());
      after = version(change.after());
    }
    if (before != null && after != null && !requestPending && monotonic.nowMs() >= deadlineMs) {
      requestPending = true;
      member.ask(new Command.Query(), this::revert);
    }
  }

  private Element version(String version) {
    try {
      List<Reply.StoredVersion> found = store.history(version);
      return found.isEmpty() ? null : found.get(0).configuration();
    } catch (StoreException e) {
      LOG.warn(
          "Cannot read configuration version {}, which is needed to revert the unconfirmed"
              + " change: {}",
          version,
          e.getMessage());
      return null;
    }
  }

  private void revert(Reply reply) {
    UnconfirmedChange expired = change;
    if (!(reply instanceof Reply.State state) || !mustRevert(expired, state)) {
      requestPending = false;
      return;
    }
    Element cib = state.cib();
    Element configuration = cib.child("configuration").copy();
    if (revertLaterChanges) {
      configuration = before.copy();
    } else {
      ChangeReverter.apply(configuration, before, after);
    }
    ConfiguredPolicies.dropOmitted(cib.child("configuration"), configuration);
    // A rollback must not restore a revoked token.
    ConsoleSettings.keep(cib.child("configuration"), configuration);
    String what =
        "the change (version " + expired.after() + ") was reverted: not confirmed in time";
    String origin = Housekeeping.ORIGIN + " on " + node;
    Command command =
        configuration.contentEquals(cib.child("configuration"))
            ? new Command.ConfirmChange() // The change has already been reverted.
            : Command.ChangeConfiguration.of(cib, configuration, what, origin, REVERTS_UNCONFIRMED)
                .by(null, ChangePurpose.AUTOMATIC);
    member.ask(command, result -> onResult(expired, result));
  }

  private boolean mustRevert(UnconfirmedChange expired, Reply.State state) {
    return state.cib() != null
        && UnconfirmedChange.of(state.cib()).filter(found -> found.equals(expired)).isPresent()
        && (node.equals(state.leader())
            || monotonic.nowMs() >= deadlineMs + LEADER_REVERT_GRACE_MS);
  }

  private void onResult(UnconfirmedChange expired, Reply result) {
    if (result instanceof Reply.Done) {
      LOG.warn(
          "Reverted the unconfirmed change (version {}): the confirmation period expired",
          expired.after());
    } else if (result instanceof Reply.Refused refused) {
      LOG.warn(
          "Cannot revert the unconfirmed change (version {}) yet: {}",
          expired.after(),
          refused.text());
      // If the cluster rejects reverting this change alone as invalid, the next attempt also
      // reverts all later changes.
      revertLaterChanges |= refused.kind() == Reply.Kind.INVALID;
    }
    requestPending = false;
  }
}
