package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.Map;

/**
 * Reads blocks of values: {@code params|meta|utilization|… [$id=] [$id-ref=] [SCORE:] [rule …]
 * NAME=VALUE…}.
 */
final class BlockReader {
  /** Maps each keyword to the tag of the block that it introduces. */
  static final Map<String, String> TAGS =
      Map.of(
          "params", "instance_attributes",
          "attributes", "instance_attributes",
          "op_params", "instance_attributes",
          "meta", "meta_attributes",
          "op_meta", "meta_attributes",
          "utilization", "utilization");

  private final StatementCursor words;
  private final UniqueIdGenerator ids;

  BlockReader(StatementCursor words, UniqueIdGenerator ids) {
    this.words = words;
    this.ids = ids;
  }

  /** Reads a block if one of these keywords comes next, and adds it to its owner. */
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
    if (Scores.hasTrailingColon(words.peek())) {
      String word = words.next("the score");
      String score = Scores.read(Scores.withoutColon(word));
      if (score == null) {
        throw words.error("invalid score [" + word + "]; expected a number followed by a colon");
      }
      block.set("score", score);
    }
    if (words.take("rule")) {
      block.add(new RuleReader(words, ids).read(block.id(), null));
    }
    while (words.atPair() || words.peek().startsWith("@")) {
      block.add(words.atPair() ? pair(block.id()) : reference(words.next("@ID")));
    }
    return owner.add(block);
  }

  /**
   * Reads {@code NAME=VALUE}, or {@code $[ID:]NAME=VALUE} for a pair with an ID that others can
   * reference.
   */
  private Element pair(String block) throws EditException {
    String[] pair = words.nextPair();
    if (!pair[0].startsWith("$")) {
      return pair(ids.of(block + "-" + pair[0]), pair[0], pair[1]);
    }
    String[] names = pair[0].substring(1).split(":", 2);
    return pair(ids.of(names[0]), names[names.length - 1], pair[1]);
  }

  /**
   * Parses {@code @ID[:NAME]}, a reference to the pair with that ID, optionally under a different
   * name.
   */
  private static Element reference(String word) {
    String[] names = word.substring(1).split(":", 2);
    return new Element("nvpair")
        .set("id-ref", names[0])
        .set("name", names.length > 1 ? names[1] : null);
  }

  private static Element pair(String id, String name, String value) {
    return new Element("nvpair").set("id", id).set("name", name).set("value", value);
  }
}
