package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.scheduler.status.ConfigurationChanges;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An operation in an {@link OperationHistory} (L-20). */
public record HistoryEntry(Element xml) {

  /**
   * Marks an entry that is no evidence of a resource's state: no agent reported it, or a later
   * failure has expired. It affects no decision.
   */
  public static final String UNCONFIRMED = "unconfirmed";

  /** Orders the entries of a history from oldest to newest. */
  public static final Comparator<HistoryEntry> CHRONOLOGICAL =
      Comparator.comparing(HistoryEntry::isPending).thenComparingLong(HistoryEntry::callId);

  /** Returns the ID, which for a recurring operation is {@code RESOURCE_TASK_INTERVAL}. */
  public String id() {
    return xml.get("id", "");
  }

  public Task task() {
    return Task.of(xml.get("operation", ""));
  }

  public boolean isRecurring() {
    return !xml.get("interval", "0").equals("0");
  }

  public boolean isPending() {
    return "-1".equals(xml.get("op-status"));
  }

  public int exitCode() {
    return Integers.parse(xml.get("rc-code"), ExitCode.ERROR);
  }

  /** Returns whether this entry records the success of the given task. */
  public boolean hasSucceeded(Task task) {
    return task() == task && magic().startsWith("0:0;");
  }

  boolean isFailedActivation() {
    return task().activatesLocally() && !isPending() && !hasSucceeded(task());
  }

  /** Returns whether this is a probe that found its resource active and healthy. */
  public boolean isActiveProbe() {
    return task() == Task.MONITOR
        && !isRecurring()
        && !isPending()
        && ExitCode.isHealthy(exitCode());
  }

  /** Returns whether this is a probe whose result bans the node until it is repeated (ST-28). */
  public boolean isMaskedProbe() {
    return task() == Task.MONITOR
        && !isRecurring()
        && (exitCode() == ExitCode.INVALID_PARAMETER || exitCode() == ExitCode.NOT_INSTALLED);
  }

  /** Returns whether this is a probe with a hard or fatal error, which bans the resource. */
  boolean isBanningProbe() {
    return task() == Task.MONITOR
        && !isRecurring()
        && exitCode() >= ExitCode.INVALID_PARAMETER
        && exitCode() <= ExitCode.NOT_CONFIGURED;
  }

  /** Returns whether this entry is the one that retains the last failure of a resource. */
  public boolean isLastFailureOf(String resource) {
    return id().equals(resource + "_last_failure_0");
  }

  /** Returns the position among the results of the history; 0 if it is missing or invalid. */
  public long callId() {
    // The scheduler also treats an invalid call ID as missing.
    return Integers.exactLong(xml.get("call-id"), 0);
  }

  /** Returns when the result last changed, in epoch seconds. */
  public long changedAtSeconds() {
    return Integers.parse(xml.get("last-rc-change")).orElse(0);
  }

  /** Returns the key of the action that requested the operation; null if it is malformed. */
  public @Nullable TransitionKey key() {
    return TransitionKey.fromTransitionMagic(magic());
  }

  /** Returns that key as text, which is how nodes report it. */
  public String keyText() {
    return xml.get("transition-key", "");
  }

  String magic() {
    return xml.get("transition-magic", "");
  }

  /** Returns the node that {@code migrate_source} or {@code migrate_target} names, or null. */
  public @Nullable String migrationNode(String end) {
    return xml.get(end);
  }

  public boolean isMigrationTo(String node) {
    return task() == Task.MIGRATE_TO && node.equalsIgnoreCase(xml.get("migrate_target"));
  }

  public Optional<ParameterDigest> digest() {
    return Optional.ofNullable(xml.get("op-digest")).map(ParameterDigest::known);
  }

  public void markStartedWithOldDefinition() {
    xml.set(ConfigurationChanges.STARTED_WITH_OLD_DEFINITION, "true");
  }

  public void remove() {
    xml.detach();
  }

  /**
   * Replaces this pending entry with the one that it has replaced. Only that entry is restored, so
   * that failures that were cleared in the meantime do not reappear. Results recorded in the
   * meantime are renumbered so that they sort after the restored entry.
   */
  public void rollBackTo(OperationHistory before) {
    OperationHistory history = new OperationHistory(xml.parent());
    int index = history.xml().children().indexOf(xml);
    remove();
    history.copyLock(before);
    HistoryEntry restored = before.entry(id());
    if (restored == null) {
      return;
    }
    List<String> earlierResults =
        before.entries().stream().filter(it -> it.callId() > 0).map(HistoryEntry::magic).toList();
    for (HistoryEntry entry : history.entries()) {
      if (entry.callId() > 0 && !earlierResults.contains(entry.magic())) {
        entry.xml.set("call-id", Long.toString(entry.callId() + Math.max(0, restored.callId())));
      }
    }
    history.xml().insert(index, restored.xml.copy());
  }
}
