package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.Map;

/**
 * Parses crmsh attribute blocks: {@code params|meta|utilization|… [$id=] [$id-ref=] [SCORE:] [rule
 * …] NAME=VALUE…}.
 */
record BlockReader(StatementCursor words, UniqueIdGenerator ids) {
  /** Maps each keyword to the tag of the block that it introduces. */
  static final Map<String, String> TAGS =
      Map.of(
          "params", "instance_attributes",
          "attributes", "instance_attributes",
          "op_params", "instance_attributes",
          "meta", "meta_attributes",
          "op_meta", "meta_attributes",
          "utilization", "utilization");

  /**
   * Parses an attribute block into {@code owner} if the next word is one of the keywords. Returns
   * true if a block was parsed.
   */
  boolean readInto(Element owner, String... keywords) throws EditException {
    for (String keyword : keywords) {
      if (words.take(keyword)) {
        read(owner, TAGS.get(keyword), owner.id() + "-" + TAGS.get(keyword));
        return true;
      }
    }
    return false;
  }

  /** Reads the contents of a block, which may be empty, and adds the block to its owner. */
  Element read(Element owner, String tag, String wantedId) throws EditException {
    Element block = new Element(tag);
    String reference = words.takePair("$id-ref");
    if (reference != null) {
      return owner.add(block.set("id-ref", reference));
    }
    String id = words.takePair("$id");
    block.set("id", ids.of(id == null ? wantedId : id));
    String label = words.takeLabel();
    if (label != null) {
      String score = Scores.read(label);
      if (score == null) {
        throw words.error("invalid score '" + label + ":'; expected a number followed by a colon");
      }
      block.set("score", score);
    }
    if (words.take("rule")) {
      block.add(new RuleReader(words, ids).read(block.id(), null));
    }
    while (words.atPair() || words.peek().startsWith("@")) {
      if (words.atPair()) {
        addPair(block);
      } else {
        addReference(block);
      }
    }
    return owner.add(block);
  }

  /** Reads {@code NAME=VALUE}, or {@code $[ID:]NAME=VALUE}, which also specifies the ID. */
  private void addPair(Element block) throws EditException {
    StatementCursor.Pair pair = words.nextPair();
    if (pair.name().startsWith("$")) {
      String[] names = pair.name().substring(1).split(":", 2);
      block.addPair(ids.of(names[0]), names[names.length - 1], pair.value());
    } else {
      block.addPair(ids.derived(block.id(), pair.name()), pair.name(), pair.value());
    }
  }

  /** Reads {@code @ID[:NAME]}, a reference to another pair, optionally under a new name. */
  private void addReference(Element block) throws EditException {
    String[] names = words.next("@ID").substring(1).split(":", 2);
    Element reference = block.add(new Element("nvpair")).set("id-ref", names[0]);
    reference.set("name", names.length > 1 ? names[1] : null);
  }
}
