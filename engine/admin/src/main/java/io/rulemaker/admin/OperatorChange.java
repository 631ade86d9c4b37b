package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;
import static io.rulemaker.admin.common.AdminException.Kind.OUTDATED;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ChangeReverter;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.leader.replication.Housekeeping;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A configuration change that an operator made, as opposed to an agent or the cluster itself.
 *
 * @param before the version to which the change was applied
 * @param after the version that it created
 * @param what the description of the change
 */
public record OperatorChange(String before, String after, String what, ChangePurpose purpose) {
  /** Finds the latest operator change. Fails if a gap in the member's history could hide it. */
  static OperatorChange last(LiveConnection connection) {
    CibVersion expected = CibVersion.of(connection.state().cib());
    Reply.StoredVersion change = null;
    Set<String> restarted = new HashSet<>();
    for (Reply.StoredVersion stored : HistoryQueries.stored(connection)) {
      // Compare only the epoch, which also counts the changes that raise admin_epoch.
      if (!stored.version().endsWith("." + expected.epoch())) {
        throw NOT_FOUND.exception(
            "Cannot identify the last change: this member has not stored version %s. Use another"
                + " member, or specify a version from 'rulemaker configure history'.",
            expected.configuration());
      }
      if (change != null) {
        return new OperatorChange(
            stored.version(), change.version(), change.what(), change.purpose());
      }
      // The steps of a restart cancel each other out, but a stop without a start is still in
      // effect.
      boolean skipped =
          switch (stored.purpose().kind()) {
            case EDIT, UNDO -> false;
            case AUTOMATIC -> true;
            case RESTART_STOP -> restarted.remove(stored.purpose().subject());
            case RESTART_START -> {
              restarted.add(stored.purpose().subject());
              yield true;
            }
          };
      change = skipped ? null : stored;
      expected = new CibVersion(expected.adminEpoch(), expected.epoch() - 1, 0);
    }
    throw NOT_FOUND.exception(
        "This member has no earlier configuration version that an operator has changed.");
  }

  /** Finds the change that created a version. Fails unless the member has the version before. */
  static OperatorChange creating(String version, LiveConnection connection) {
    List<Reply.StoredVersion> older =
        HistoryQueries.stored(connection).stream()
            .dropWhile(stored -> !stored.version().equals(version))
            .limit(2)
            .toList();
    if (older.size() < 2 || epoch(older.get(1)) != epoch(older.get(0)) - 1) {
      throw NOT_FOUND.exception(
          "Cannot revert version %s: this member has not stored it, or the version before it. See"
              + " 'rulemaker configure history', or use another member.",
          version);
    }
    Reply.StoredVersion change = older.get(0);
    return new OperatorChange(older.get(1).version(), version, change.what(), change.purpose());
  }

  private static long epoch(Reply.StoredVersion stored) {
    return Long.parseLong(stored.version().substring(stored.version().indexOf('.') + 1));
  }

  /** Returns the configuration of a CIB without this change, but with all later changes. */
  Element revertedIn(Element cib, LiveConnection connection) {
    Element current = Cibs.configuration(cib);
    Element old = HistoryQueries.configuration(connection, before).copy();
    Element changed = HistoryQueries.configuration(connection, after).copy();
    if (old.contentEquals(changed)) {
      throw NOT_FOUND.exception(
          "Cannot revert version %s (%s): the history does not record what it changed. For the"
              + " console and its users, use 'rulemaker cluster console' or 'cluster user'.",
          after, what);
    }
    Housekeeping.keepOwnedProperties(current, old);
    Housekeeping.keepOwnedProperties(current, changed);
    List<String> conflicts = ChangeReverter.apply(current, old, changed);
    if (!conflicts.isEmpty()) {
      throw OUTDATED.exception(
          "Cannot revert version %s (%s): a later change also modified %s. To discard the later"
              + " changes too, run 'rulemaker configure undo %s'.",
          after, what, String.join(", ", conflicts), before);
    }
    ConfiguredPolicies.dropOmitted(cib.child("configuration"), current);
    return current;
  }
}
