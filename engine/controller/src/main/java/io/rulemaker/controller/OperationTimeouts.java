package io.rulemaker.controller;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.NodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the longest timeout among the operations of each resource. */
final class OperationTimeouts {
  private static final List<String> ATTRIBUTE_SETS =
      List.of("meta_attributes", "instance_attributes");

  /**
   * The longest timeout of each primitive's operations, in ms. A deleted resource is kept while it
   * has a history, because its monitor may still be running.
   */
  private final Map<String, Long> longestMs = new HashMap<>();

  private @Nullable Element configuration;
  private @Nullable CibDocument document;

  /** Returns the longest timeout of a resource in ms, which is at least the default timeout. */
  long longestMs(Element cib, String resource) {
    if (configuration != cib.child("configuration")) {
      read(cib);
    }
    long timeoutMs = longestMs.getOrDefault(InstanceIds.stripInstanceNumber(resource), 0L);
    return Math.max(timeoutMs, OperationRequest.DEFAULT_TIMEOUT_MS);
  }

  private void read(Element cib) {
    configuration = cib.child("configuration");
    document = new CibDocument(cib);
    long defaultMs = 0;
    for (Element defaults : configuration.children("op_defaults")) {
      defaultMs = Math.max(defaultMs, longestValueMs(defaults, "timeout"));
    }
    Map<String, Long> templatesMs = new HashMap<>();
    for (Element template : configuration.descendants("template")) {
      templatesMs.put(template.id(), longestOperationMs(template));
    }
    longestMs.values().removeIf(ms -> ms <= OperationRequest.DEFAULT_TIMEOUT_MS);
    if (!longestMs.isEmpty()) {
      longestMs.keySet().retainAll(resourcesWithHistory(cib));
    }
    for (Element primitive : configuration.descendants("primitive")) {
      long inheritedMs =
          Math.max(defaultMs, templatesMs.getOrDefault(primitive.get("template"), 0L));
      longestMs.put(primitive.id(), Math.max(inheritedMs, longestOperationMs(primitive)));
    }
  }

  private static Set<String> resourcesWithHistory(Element cib) {
    return NodeState.all(cib).stream()
        .flatMap(state -> state.histories().stream())
        .map(history -> InstanceIds.stripInstanceNumber(history.resource()))
        .collect(Collectors.toSet());
  }

  private long longestOperationMs(Element resource) {
    long longest = longestValueMs(resource, "pcmk_monitor_timeout");
    for (Element operations : resolved(resource, "operations")) {
      for (Element op : operations.children("op")) {
        longest = Math.max(longest, parseMs(op.get("timeout")));
        longest = Math.max(longest, longestValueMs(op, "timeout"));
      }
    }
    return longest;
  }

  /** Returns the longest value of an attribute in the sets of an element, whatever their rules. */
  private long longestValueMs(Element owner, String name) {
    long longest = 0;
    for (String tag : ATTRIBUTE_SETS) {
      for (Element set : resolved(owner, tag)) {
        for (Element pair : resolved(set, "nvpair")) {
          longest =
              Math.max(longest, name.equals(pair.get("name")) ? parseMs(pair.get("value")) : 0);
        }
      }
    }
    return longest;
  }

  private List<Element> resolved(Element parent, String tag) {
    return parent.children(tag).stream()
        .map(requireNonNull(document)::resolve)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Parses a timeout with the same upper limit as the scheduler; 0 if it is missing or invalid. */
  private static long parseMs(@Nullable String timeout) {
    return timeout == null ? 0 : Math.min(Integer.MAX_VALUE, Durations.timeout(timeout).orElse(0));
  }
}
