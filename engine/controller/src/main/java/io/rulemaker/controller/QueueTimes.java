package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.port.OperationRequest;
import java.util.HashMap;
import java.util.Map;

/**
 * Estimates how long an action can wait on its node, which runs one operation of a resource at a
 * time. The running operation may be a monitor, or an action of an earlier leader. A stop that
 * timed out while it was waiting would get a healthy node fenced (L-14).
 */
final class QueueTimes {
  /** The longest timeout of each primitive's operations, in ms. */
  private final Map<String, Long> longestMs = new HashMap<>();

  private Element configuration;

  /**
   * Returns the time to add to the timer of an action, in ms. It is 0 for a resource with default
   * timeouts, which {@code cluster-delay} covers.
   */
  long extraMs(Element cib, String resource) {
    if (configuration != cib.child("configuration")) {
      read(cib.child("configuration"));
    }
    long timeoutMs = longestMs.getOrDefault(InstanceIds.stripInstanceNumber(resource), 0L);
    return Math.max(0, timeoutMs - OperationRequest.DEFAULT_TIMEOUT_MS);
  }

  private void read(Element newest) {
    configuration = newest;
    long defaultMs =
        newest.children("op_defaults").stream()
            .mapToLong(QueueTimes::longestTimeoutMs)
            .reduce(0, Math::max);
    Map<String, Long> templatesMs = new HashMap<>();
    for (Element template : newest.descendants("template")) {
      templatesMs.put(template.id(), longestOperationMs(template));
    }
    longestMs.clear();
    for (Element primitive : newest.descendants("primitive")) {
      long inheritedMs =
          Math.max(defaultMs, templatesMs.getOrDefault(primitive.get("template"), 0L));
      longestMs.put(primitive.id(), Math.max(inheritedMs, longestOperationMs(primitive)));
    }
  }

  private static long longestOperationMs(Element resource) {
    return resource.descendants("op").stream()
        .mapToLong(op -> Math.max(parseMs(op.get("timeout")), longestTimeoutMs(op)))
        .reduce(0, Math::max);
  }

  /**
   * Returns the longest {@code timeout} in the attribute sets of an element, whatever their rules.
   */
  private static long longestTimeoutMs(Element owner) {
    return owner.descendants("nvpair").stream()
        .filter(pair -> "timeout".equals(pair.get("name")))
        .mapToLong(pair -> parseMs(pair.get("value")))
        .reduce(0, Math::max);
  }

  private static long parseMs(String timeout) {
    return timeout == null ? 0 : Durations.timeout(timeout).orElse(0);
  }
}
