package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Merges blocks of name-value pairs, such as {@code meta_attributes} (CF-16 to CF-19). */
public final class NvSets {
  private NvSets() {}

  private record Block(Element xml, int score) {}

  /**
   * Merges all of an owner's blocks with a given tag into a map. Existing entries are kept, except
   * that the value {@code #default} removes an entry.
   *
   * @param owner the element that holds the blocks; null for none
   * @param tag {@code meta_attributes}, {@code instance_attributes}, {@code utilization} or {@code
   *     cluster_property_set}
   * @param first the ID of the block that takes precedence over all others; null for none
   */
  public static void merge(
      Cluster cluster,
      Element owner,
      String tag,
      RuleInput input,
      Map<String, String> into,
      String first) {
    if (owner == null) {
      return;
    }
    for (Block block : inOrder(cluster, owner, tag, first)) {
      Element rule = block.xml.child("rule");
      if (rule == null || CibRuleEvaluator.passes(cluster, rule, input)) {
        mergePairs(cluster, block.xml, into);
      }
    }
  }

  /** Returns whether any of an owner's blocks with the given tag has a rule. */
  static boolean conditional(Cluster cluster, Element owner, String tag) {
    return owner.children(tag).stream()
        .map(cluster.document::resolve)
        .anyMatch(block -> block != null && block.child("rule") != null);
  }

  /**
   * Returns the blocks in order of precedence: the block whose ID is {@code first}, then the others
   * by descending score. On equal scores, the later block in the document wins (CF-17).
   */
  private static List<Block> inOrder(Cluster cluster, Element owner, String tag, String first) {
    List<Block> blocks = new ArrayList<>(2);
    for (Element child : owner.children()) {
      Element block = child.is(tag) ? resolve(cluster, child) : null;
      if (block != null) {
        blocks.add(new Block(block, cluster.score(block, block.get("score"))));
      }
    }
    if (blocks.size() > 1) {
      Collections.reverse(blocks);
      blocks.sort(
          Comparator.comparing((Block block) -> first == null || !first.equals(block.xml.id()))
              .thenComparing(Block::score, Comparator.reverseOrder()));
    }
    return blocks;
  }

  private static void mergePairs(Cluster cluster, Element block, Map<String, String> into) {
    for (Element child : block.children("nvpair")) {
      Element pair = resolve(cluster, child);
      if (pair == null || !pair.has("name") || !pair.has("value")) {
        continue;
      }
      if (pair.get("value").equalsIgnoreCase("#default")) {
        into.remove(pair.get("name"));
      } else {
        into.putIfAbsent(pair.get("name"), pair.get("value"));
      }
    }
  }

  private static Element resolve(Cluster cluster, Element element) {
    Element target = cluster.document.resolve(element);
    if (target == null) {
      cluster.error(
          Code.UNKNOWN_REFERENCE,
          element.id() == null ? element.parent() : element,
          "id-ref '%s' is ignored because it does not match exactly one <%s>"
              .formatted(element.get("id-ref"), element.name()),
          "specify the id of exactly one <" + element.name() + ">");
    }
    return target;
  }
}
