package io.rulemaker.membership;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.WatchdogPromise;
import io.rulemaker.scheduler.model.Holder;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Converts the root attributes with which release 0.3.0 described the nodes. */
final class LegacyNodeRecords {
  private static final String UP = "nodes-up";
  private static final String STOPPED = "nodes-stopped";
  private static final String HOLDERS = "committed-holders";
  private static final String PROMISES = "watchdog-promises";

  private final Map<String, NodeRecord> all = new TreeMap<>();

  private LegacyNodeRecords() {}

  /** Returns the records. If attributes disagree, the one that assumes the least wins. */
  static NodeRecords convert(Element cib) {
    LegacyNodeRecords old = new LegacyNodeRecords();
    NodeRecords.forEachWord(cib, STOPPED, node -> old.change(node, NodeRecord::confirmedDown));
    NodeRecords.forEachWord(cib, PROMISES, old::addPromise);
    NodeRecords.forEachWord(cib, HOLDERS, word -> old.addHolder(Holder.parse(word)));
    NodeRecords.forEachWord(cib, UP, node -> old.change(node, NodeRecord::lost));
    return new NodeRecords(old.all);
  }

  static void remove(Element cib) {
    List.of(UP, STOPPED, HOLDERS, PROMISES).forEach(name -> cib.set(name, null));
  }

  private void addPromise(String word) {
    int equals = word.lastIndexOf('=');
    WatchdogPromise promise = WatchdogPromise.parse(word.substring(equals + 1));
    change(word.substring(0, Math.max(0, equals)), known -> known.withWatchdog(promise));
  }

  /** A holder that has not left is the target of a live migration. */
  private void addHolder(Holder holder) {
    change(
        holder.node(),
        known -> {
          Set<Holder> running = new HashSet<>(known.leftRunning());
          running.add(holder);
          return holder.isLeftBy(holder.node()) && !known.mayRun()
              ? known.lost().left(running)
              : known.lost();
        });
  }

  private void change(String node, UnaryOperator<NodeRecord> transition) {
    all.put(Require.name(node, "node"), transition.apply(all.getOrDefault(node, NodeRecord.NONE)));
  }
}
