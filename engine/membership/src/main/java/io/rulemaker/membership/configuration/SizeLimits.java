package io.rulemaker.membership.configuration;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link Limit}s for the parts of a CIB. A change that does not enlarge a part is
 * always accepted, so that a CIB from an earlier release can be reduced step by step.
 */
public final class SizeLimits {
  /** The size of a recorded operation, apart from the resource ID. */
  private static final int OPERATION_BYTES = 650;

  /** How often a recorded operation repeats the resource ID. */
  private static final int IDS_PER_OPERATION = 5;

  /** The size of an attribute's element, apart from its names and its value. */
  private static final int ATTRIBUTE_BYTES = 64;

  private SizeLimits() {}

  /** Returns the limit that a new {@code configuration} element exceeds, if any. */
  public static Optional<String> violation(Element before, Element after) {
    return growth(Limit.CONFIGURATION, SizeLimits::xmlBytes, before, after)
        .or(() -> growth(Limit.OPERATION_HISTORY, SizeLimits::historyBytes, before, after));
  }

  /** Returns the limit that a client's event would make a CIB exceed, if any. */
  public static Optional<String> violation(Element cib, @Nullable Event event) {
    long added = addedBytes(cib, event);
    if (added <= 0) {
      return Optional.empty();
    }
    long size = added;
    for (NodeState node : NodeState.all(cib)) {
      for (NodeState.Attribute each : node.allAttributes()) {
        size += attributeBytes(each.name(), each.value());
      }
    }
    for (Element ticket : cib.grandchildren("status", "tickets")) {
      size += xmlBytes(ticket);
    }
    return Limit.ATTRIBUTES.violation(size);
  }

  private static Optional<String> growth(
      Limit limit, ToLongFunction<Element> size, Element before, Element after) {
    long bytes = size.applyAsLong(after);
    return limit.violation(bytes).filter(any -> bytes > size.applyAsLong(before));
  }

  private static long addedBytes(Element cib, @Nullable Event event) {
    if (event instanceof Event.TicketChanged ticket) {
      return ticket.others().isEmpty() ? 0 : textBytes(ticket.toString());
    } else if (event instanceof Event.AttributeChanged change && change.value() != null) {
      String old =
          NodeState.all(cib).stream()
              .filter(node -> node.name().equals(change.node()))
              .map(node -> node.attribute(change.name(), change.forAgents()))
              .filter(Objects::nonNull)
              .findFirst()
              .orElse(null);
      return attributeBytes(change.name(), change.value())
          - (old == null ? 0 : attributeBytes(change.name(), old));
    }
    return 0;
  }

  /** The name is also a part of the attribute's ID. */
  private static long attributeBytes(String name, String value) {
    return ATTRIBUTE_BYTES + 2 * textBytes(name) + textBytes(value);
  }

  /** Returns an upper bound for the size of a text as XML in JSON. */
  private static long textBytes(String text) {
    return text.chars()
        .mapToLong(c -> c < ' ' || c > '~' || "\"&<>\\".indexOf(c) >= 0 ? 6 : 1)
        .sum();
  }

  private static long xmlBytes(Element element) {
    return CibWriter.write(element).getBytes(StandardCharsets.UTF_8).length;
  }

  /** Every node records a probe of each resource, and each instance its recurring operations. */
  private static long historyBytes(Element configuration) {
    long nodes = configuration.childrenOf("nodes", "node").size();
    long bytes = 0;
    for (Element top : configuration.childrenOf("resources")) {
      long instances = top.is("primitive") || top.is("group") ? 1 : nodes;
      for (Element primitive : top.descendants("primitive")) {
        long operations =
            nodes * namedInstances(top, nodes)
                + instances
                    * primitive.childrenOf("operations", "op").stream()
                        .filter(op -> op.get("name", "").equals("monitor"))
                        .count();
        bytes +=
            operations * (OPERATION_BYTES + IDS_PER_OPERATION * textBytes(primitive.get("id", "")));
      }
    }
    return bytes;
  }

  /** Returns the number of names under which a node records each primitive of a resource. */
  private static long namedInstances(Element top, long nodes) {
    Map<String, String> meta = new HashMap<>();
    top.childrenOf("meta_attributes", "nvpair")
        .forEach(pair -> meta.put(pair.get("name"), pair.get("value")));
    boolean unique =
        Booleans.isTrue(meta.get("globally-unique"))
            || Score.parse(meta.get("clone-node-max")).orElse(1) > 1;
    return unique ? Math.max(1, Score.parse(meta.get("clone-max")).orElse((int) nodes)) : 1;
  }
}
