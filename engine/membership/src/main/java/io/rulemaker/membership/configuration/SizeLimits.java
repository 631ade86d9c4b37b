package io.rulemaker.membership.configuration;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Derived;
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

  private static final Derived<Long> ENTRY_BYTES =
      new Derived<>(entry -> bytes(CibWriter.write(entry, 2)));

  private static final Derived<OperationBytes> OPERATIONS = new Derived<>(OperationBytes::of);

  private SizeLimits() {}

  /** Returns the limit that a new {@code configuration} element exceeds, if any. */
  public static Optional<String> violation(Element before, Element after) {
    return growth(Limit.CONFIGURATION, SizeLimits::configurationBytes, before, after)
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
    return bytes(CibWriter.write(element));
  }

  private static long bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static long configurationBytes(Element configuration) {
    return framed(configuration, 0, section -> framed(section, 1, ENTRY_BYTES::of));
  }

  /** Returns the size of an element as XML, given that of its children. */
  private static long framed(Element element, int level, ToLongFunction<Element> childBytes) {
    return element.children().isEmpty()
        ? bytes(CibWriter.write(element, level))
        : bytes(CibWriter.startTag(element, level) + CibWriter.endTag(element, level))
            + element.children().stream().mapToLong(childBytes).sum();
  }

  /** Every node records a probe of each resource, and each instance its recurring operations. */
  private static long historyBytes(Element configuration) {
    long nodes = configuration.childrenOf("nodes", "node").size();
    long bytes = 0;
    for (Element top : configuration.childrenOf("resources")) {
      OperationBytes each = OPERATIONS.of(top);
      long names = each.isSingle() ? 1 : namedInstances(top, nodes);
      long instances = top.is("primitive") || top.is("group") ? 1 : nodes;
      bytes += nodes * names * each.probes() + instances * each.monitors();
    }
    return bytes;
  }

  /** The size of one probe, and of one result of each monitor, of all primitives in a resource. */
  private record OperationBytes(long probes, long monitors, boolean isSingle) {
    static OperationBytes of(Element top) {
      long probes = 0;
      long monitors = 0;
      for (Element primitive : top.descendants("primitive")) {
        long each = OPERATION_BYTES + IDS_PER_OPERATION * textBytes(primitive.get("id", ""));
        probes += each;
        monitors +=
            each
                * primitive.childrenOf("operations", "op").stream()
                    .filter(op -> op.get("name", "").equals("monitor"))
                    .count();
      }
      return new OperationBytes(probes, monitors, !isUnique(meta(top)));
    }
  }

  /** Returns the number of names under which a node records each primitive of a unique clone. */
  private static long namedInstances(Element top, long nodes) {
    return Math.max(1, Score.parse(meta(top).get("clone-max")).orElse((int) nodes));
  }

  private static Map<String, String> meta(Element top) {
    Map<String, String> meta = new HashMap<>();
    top.childrenOf("meta_attributes", "nvpair")
        .forEach(pair -> meta.put(pair.get("name"), pair.get("value")));
    return meta;
  }

  private static boolean isUnique(Map<String, String> meta) {
    return Booleans.isTrue(meta.get("globally-unique"))
        || Score.parse(meta.get("clone-node-max")).orElse(1) > 1;
  }
}
