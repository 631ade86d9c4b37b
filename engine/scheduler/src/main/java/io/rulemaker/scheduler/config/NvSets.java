package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Merges nvset blocks (CF-16 to CF-19). */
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
        take(cluster, block.xml, into);
      }
    }
  }

  /** Returns whether any of an owner's blocks with the given tag has a rule. */
  static boolean conditional(Cluster cluster, Element owner, String tag) {
    for (Element child : owner.children()) {
      if (child.is(tag)) {
        Element block = cluster.document.resolve(child);
        if (block != null && block.child("rule") != null) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns the blocks in order of precedence: {@code first}, then by descending score, with ties
   * going to the block later in the document (CF-17).
   */
  private static List<Block> inOrder(Cluster cluster, Element owner, String tag, String first) {
    List<Block> blocks = new ArrayList<>(2);
    for (Element child : owner.children()) {
      if (child.is(tag)) {
        Element block = resolve(cluster, child);
        if (block != null) {
          blocks.add(new Block(block, score(cluster, block)));
        }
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

  private static int score(Cluster cluster, Element block) {
    String text = block.get("score");
    if (text == null) {
      return 0;
    }
    OptionalInt score = cluster.options().score(text);
    if (score.isEmpty()) {
      cluster.error(block, "invalid score [" + text + "]; using 0", "use an integer");
    }
    return score.orElse(0);
  }

  private static void take(Cluster cluster, Element block, Map<String, String> into) {
    for (Element child : block.children()) {
      Element pair = child.is("nvpair") ? resolve(cluster, child) : null;
      if (pair == null) {
        continue;
      }
      String name = pair.get("name");
      String value = pair.get("value");
      if (name == null || value == null) {
        continue;
      }
      if (value.equalsIgnoreCase("#default")) {
        into.remove(name);
      } else {
        into.putIfAbsent(name, value);
      }
    }
  }

  private static Element resolve(Cluster cluster, Element element) {
    Element target = cluster.document.resolve(element);
    if (target == null) {
      cluster.error(
          element.id() == null ? element.parent() : element,
          "id-ref ["
              + element.get("id-ref")
              + "] is ignored because it does not match exactly one <"
              + element.name()
              + ">",
          "specify the id of exactly one <" + element.name() + ">");
    }
    return target;
  }
}
