package io.rulemaker.scheduler.model;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;

/**
 * A configured {@code <op>} (CF-53).
 *
 * @param xml the element, with references resolved
 * @param name the operation's name
 * @param intervalMs the parsed interval in ms
 * @param enabled false only if the XML attribute {@code enabled} parses as false
 * @param role the XML attribute {@code role} as written; null if absent
 */
public record OperationDefinition(
    Element xml, String name, long intervalMs, boolean enabled, String role) {

  public boolean isRecurringMonitor() {
    return enabled && intervalMs > 0 && Task.of(name) == Task.MONITOR;
  }
}
