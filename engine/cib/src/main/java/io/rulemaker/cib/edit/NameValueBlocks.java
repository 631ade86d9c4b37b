package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads and writes the {@code nvpair}s in blocks such as {@code meta_attributes}. */
public final class NameValueBlocks {
  private NameValueBlocks() {}

  /**
   * Returns the value of the first nvpair with the given name, without evaluating rules, or null if
   * there is none.
   */
  public static String get(Element owner, String block, String name) {
    Element pair = owner.pair(block, name);
    return pair == null ? null : pair.get("value");
  }

  /**
   * Returns the name-value pairs of all blocks with the given tag. If a name occurs more than once,
   * its first value is used.
   */
  public static Map<String, String> all(Element owner, String block) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Element pair : owner.grandchildren(block, "nvpair")) {
      if (pair.has("name")) {
        values.putIfAbsent(pair.get("name"), pair.get("value", ""));
      }
    }
    return values;
  }

  /**
   * Sets a value in the block that already contains the name. If no block does, uses the first
   * block without a rule, creating one if necessary.
   *
   * @param blockId the ID to use if a block must be created
   * @param value the new value; null removes the name
   */
  public static void set(
      ConfigurationTree tree,
      Element owner,
      String block,
      String blockId,
      String name,
      String value) {
    Element pair = owner.pair(block, name);
    Element set = pair == null ? firstUnconditionalBlock(owner, block) : pair.parent();
    if (set == null && value != null) {
      set = owner.insert(position(owner, block), new Element(block));
      set.set("id", tree.unusedId(blockId));
    }
    if (set != null) {
      set(tree, set, name, value);
    }
  }

  /** Sets a value in one specific block, ignoring other blocks; a null value removes the name. */
  public static void set(ConfigurationTree tree, Element block, String name, String value) {
    Element pair = block.child("nvpair", "name", name);
    if (value == null) {
      block.removeChildren(each -> name.equals(each.get("name")));
    } else if (pair != null) {
      pair.set("value", value);
    } else {
      block.addPair(tree.unusedId(block.id() + "-" + name), name, value);
    }
  }

  /** Returns the first block that is not a reference and has no rule, or null if there is none. */
  public static Element firstUnconditionalBlock(Element owner, String block) {
    return owner.children(block).stream()
        .filter(set -> !set.has("id-ref") && set.child("rule") == null)
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the index at which to insert a new block. Schemas before 3.0 require attribute blocks
   * to precede operations and child resources. Utilization blocks are appended.
   */
  private static int position(Element owner, String block) {
    int position = 0;
    for (Element child : owner.children()) {
      boolean after = child.is("operations") || ConfigurationTree.isResource(child);
      if (after && !block.equals("utilization")) {
        return position;
      }
      position++;
    }
    return position;
  }
}
