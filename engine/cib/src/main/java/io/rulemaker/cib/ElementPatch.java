package io.rulemaker.cib;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The exact difference between two versions of a document. It addresses elements by position, so it
 * applies only to the version from which it was computed. The edits apply in order:
 *
 * <ul>
 *   <li>{@code <attributes at="0 2"><TAG …/></attributes>} replaces all attributes of an element.
 *   <li>{@code <children at="0 2" from="5" remove="1">…</children>} replaces some of its children.
 * </ul>
 *
 * <p>{@code at} has the index of the element on each level below the root.
 */
@NullMarked
public record ElementPatch(Element edits) {
  public static final String TAG = "patch";

  /** How much deeper an added element can be in a wrapped patch than in its document. */
  static final int EXTRA_DEPTH = 2;

  private static final String ATTRIBUTES = "attributes";
  private static final String CHILDREN = "children";

  public ElementPatch {
    Objects.requireNonNull(edits, "edits");
  }

  /** Returns the patch between two documents whose roots have the same tag. */
  public static ElementPatch between(Element before, Element after) {
    ElementPatch patch = new ElementPatch(new Element(TAG));
    patch.compare(before.content(), after.content(), "");
    return patch;
  }

  /**
   * Returns whether the patch between two documents still fits after it and the first document were
   * written as XML and parsed. The parser drops comments, and limits the depth.
   */
  public static boolean isPortable(Element before, Element after) {
    return Stream.of(before.content(), after.content())
        .allMatch(each -> !each.hasComments && each.depth + EXTRA_DEPTH <= CibReader.MAX_DEPTH);
  }

  /** Makes a document equal to another one in place, and returns it; see {@link #applyTo}. */
  public static Element update(Element document, Element wanted) {
    try {
      return between(document, wanted).applyTo(document);
    } catch (CibException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private void compare(Content before, Content after, String at) {
    if (!before.name.equals(after.name) || !Arrays.equals(before.attributes, after.attributes)) {
      edits
          .add(new Element(ATTRIBUTES).set("at", at))
          .add(new Element(after.name, after.attributes));
    }
    Map<Key, Integer> positions = null; // Only needed if children were added, removed or moved.
    List<Content> added = new ArrayList<>();
    int next = 0;
    for (int i = 0; i < after.children.length; i++) {
      Content child = after.children[i];
      int match = next;
      if (next == before.children.length || !isSameElement(before.children[next], child)) {
        positions = positions == null ? positions(before.children) : positions;
        match = positions.getOrDefault(Key.of(child), -1);
      }
      if (match < next) {
        added.add(child);
        continue;
      }
      replace(at, i - added.size(), match - next, added);
      if (!before.children[match].equals(child)) {
        compare(before.children[match], child, at.isEmpty() ? "" + i : at + " " + i);
      }
      next = match + 1;
    }
    replace(at, after.children.length - added.size(), before.children.length - next, added);
  }

  private void replace(String at, int from, int removed, List<Content> added) {
    if (removed > 0 || !added.isEmpty()) {
      Element edit = edits.add(new Element(CHILDREN));
      edit.set("at", at).set("from", "" + from).set("remove", "" + removed);
      added.forEach(child -> edit.add(new Element(child)));
      added.clear();
    }
  }

  private record Key(String tag, @Nullable String id) {
    static Key of(Content content) {
      return new Key(content.name, new Element(content).id());
    }
  }

  @SuppressWarnings("ReferenceEquality") // Shared content needs no comparison.
  private static boolean isSameElement(Content one, Content other) {
    return one == other || Key.of(one).equals(Key.of(other));
  }

  private static Map<Key, Integer> positions(Content[] children) {
    Map<Key, Integer> positions = new HashMap<>();
    for (int i = 0; i < children.length; i++) {
      positions.putIfAbsent(Key.of(children[i]), i);
    }
    return positions;
  }

  /**
   * Modifies a document in place, and returns it. The elements that do not change keep their
   * identity and revision, so caches that depend on them stay valid.
   *
   * @throws CibException if the patch does not fit; the document may then be partly modified
   */
  public Element applyTo(Element document) throws CibException {
    try {
      for (Element edit : edits.children()) {
        apply(edit, find(document, edit.get("at", "")));
      }
      return document;
    } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new CibException("The change does not fit the document: " + e.getMessage(), e);
    }
  }

  private static Element find(Element root, String at) {
    Element found = root;
    for (String index : at.isEmpty() ? new String[0] : at.split(" ", -1)) {
      found = found.children().get(Integer.parseInt(index));
    }
    return found;
  }

  private static void apply(Element edit, Element target) {
    if (edit.is(ATTRIBUTES) && edit.children().get(0).is(target.name())) {
      target.takeAttributesOf(edit.children().get(0));
    } else if (edit.is(CHILDREN)) {
      int from = Integer.parseInt(edit.get("from"));
      int end = from + Integer.parseInt(edit.get("remove"));
      target.replaceChildren(from, end, edit.children().stream().map(Element::copy).toList());
    } else {
      throw new IllegalArgumentException("cannot apply " + edit + " to " + target);
    }
  }
}
