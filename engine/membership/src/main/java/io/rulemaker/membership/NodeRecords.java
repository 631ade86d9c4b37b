package io.rulemaker.membership;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.PercentEncoding;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.WatchdogPromise;
import io.rulemaker.membership.NodeRecord.State;
import io.rulemaker.scheduler.model.Holder;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link NodeRecord}s in the root of a stored CIB, by node name. Each is one word, {@code
 * NODE,STATE,INSTANCE,[fenced],WATCHDOG[,HOLDER]...}, with percent-encoded names.
 */
public record NodeRecords(Map<String, NodeRecord> all) {
  public static final String ATTRIBUTE = "node-records";

  private static final Pattern WORD =
      Pattern.compile("([^,]+),([A-Z_]+),([^,]*),(fenced)?,([^,]+)?(,.+)?");

  public NodeRecords {
    all = Collections.unmodifiableMap(new TreeMap<>(all));
  }

  /**
   * Reads the records of a CIB.
   *
   * @throws Require.InvalidFieldException if a record is malformed
   */
  public static NodeRecords of(Element cib) {
    if (!cib.has(ATTRIBUTE)) {
      return LegacyNodeRecords.convert(cib);
    }
    Map<String, NodeRecord> all = new TreeMap<>();
    forEachWord(cib, ATTRIBUTE, word -> parse(word, all));
    return new NodeRecords(all);
  }

  static void forEachWord(Element cib, String attribute, Consumer<String> parser) {
    String text = cib.get(attribute, "");
    for (String word : text.isEmpty() ? new String[0] : text.split(" ", -1)) {
      try {
        parser.accept(word);
      } catch (IllegalArgumentException e) {
        throw new Require.InvalidFieldException(
            "invalid entry '%s' in '%s': %s".formatted(word, attribute, e.getMessage()), e);
      }
    }
  }

  private static void parse(String word, Map<String, NodeRecord> all) {
    Matcher fields = WORD.matcher(word);
    if (!fields.matches()) {
      throw new IllegalArgumentException("expected NODE,STATE,INSTANCE,[fenced],WATCHDOG");
    }
    String node = PercentEncoding.decode(fields.group(1));
    Set<Holder> left =
        Stream.of(word.split(",", -1)).skip(5).map(Holder::parse).collect(Collectors.toSet());
    var parsed =
        new NodeRecord(
            State.valueOf(fields.group(2)),
            fields.group(3).isEmpty() ? null : PercentEncoding.decode(fields.group(3)),
            fields.group(4) != null,
            fields.group(5) == null ? null : WatchdogPromise.parse(fields.group(5)),
            left);
    if (all.put(node, parsed) != null || !left.stream().allMatch(each -> each.isLeftBy(node))) {
      throw new IllegalArgumentException("expected one record per node, with its own resources");
    }
  }

  /** Replaces the records in a CIB that is about to be stored. */
  public void writeTo(Element cib) {
    LegacyNodeRecords.remove(cib);
    cib.set(ATTRIBUTE, all.keySet().stream().map(this::encode).collect(Collectors.joining(" ")));
  }

  private String encode(String node) {
    NodeRecord known = get(node);
    Stream<String> fields =
        Stream.of(
            PercentEncoding.encode(node, ", "),
            known.state().name(),
            PercentEncoding.encode(Objects.toString(known.instance(), ""), ", "),
            known.fenced() ? "fenced" : "",
            known.watchdog() == null ? "" : known.watchdog().value());
    return Stream.concat(fields, known.leftRunning().stream().sorted().map(Holder::encode))
        .collect(Collectors.joining(","));
  }

  /** Returns the record of a node, or {@link NodeRecord#NONE}. */
  public NodeRecord get(String node) {
    return all.getOrDefault(node, NodeRecord.NONE);
  }

  /** Returns the shortest loss detection time of all watchdog promises, or the given one, in ms. */
  public long shortestLossDetectionMs(long maxMs) {
    return all.values().stream()
        .map(NodeRecord::watchdog)
        .filter(Objects::nonNull)
        .mapToLong(WatchdogPromise::lossDetectionMs)
        .reduce(maxMs, Math::min);
  }

  /** Returns the sorted names of the nodes in a state. */
  public Set<String> names(State state) {
    Set<String> names = new TreeSet<>(all.keySet());
    names.removeIf(node -> get(node).state() != state);
    return names;
  }

  /** Returns the resources that nodes have left running. */
  public Set<Holder> leftRunning() {
    return all.values().stream()
        .flatMap(each -> each.leftRunning().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns a copy in which a function has replaced the records of the given nodes. */
  public NodeRecords with(Collection<String> nodes, UnaryOperator<NodeRecord> change) {
    Map<String, NodeRecord> changed = new TreeMap<>(all);
    nodes.forEach(node -> changed.put(node, change.apply(get(node))));
    return new NodeRecords(changed);
  }
}
