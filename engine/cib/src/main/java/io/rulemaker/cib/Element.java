package io.rulemaker.cib;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An element of a CIB. Attributes keep their order and are stored in one small array, because a
 * large status section has hundreds of thousands of elements with a dozen attributes each. Text
 * content is not stored, since the CIB has none.
 *
 * <p>An element belongs to at most one document. A change increments its {@link #revision()} and
 * that of every ancestor. A {@link #copy} shares the {@link Content} of the original, and creates
 * its children only when they are used. Several threads may read a document that none modifies.
 */
public final class Element {
  static final String COMMENT = "#comment";
  private static final String[] NONE = {};

  /** Stands for the children of {@link #content}, until they are needed. */
  private static final List<Element> UNEXPANDED = new ArrayList<>(0);

  private final String name;

  /** Alternating names and values. The array is shared with copies, so it is never modified. */
  private String[] attributes = NONE;

  /** Null if there are none. */
  private volatile List<Element> children;

  /** Null if this element has changed since the content was last needed. */
  private Content content;

  private Element parent;
  private int revision;

  public Element(String name) {
    this.name = name;
  }

  /** Creates an element that takes ownership of an array of alternating names and values. */
  Element(String name, String[] attributes) {
    this.name = name;
    this.attributes = attributes;
  }

  Element(Content content) {
    this(content.name, content.attributes);
    this.content = content;
    if (content.children.length > 0) {
      children = UNEXPANDED;
    }
  }

  /** Creates a comment. Only {@link CibReader#readWithComments} returns documents with comments. */
  public static Element comment(String text) {
    return new Element(COMMENT).set("text", text);
  }

  public boolean isComment() {
    return is(COMMENT);
  }

  /** Returns the tag name. */
  public String name() {
    return name;
  }

  /** Returns whether this element has the given tag. */
  public boolean is(String tag) {
    return name.equals(tag);
  }

  /** Returns the parent element, or null for the root. */
  public Element parent() {
    return parent;
  }

  /**
   * Returns a number that changes whenever this element or a descendant changes. A cache can store
   * it to detect later that its data is stale.
   */
  public int revision() {
    return revision;
  }

  private void changed() {
    expanded(); // The children are still in the content that is discarded.
    for (Element ancestor = this; ancestor != null; ancestor = ancestor.parent) {
      ancestor.revision++;
      ancestor.content = null;
    }
  }

  /** Returns the current content. Only the parts that have changed since the last call are read. */
  Content content() {
    Content known = content;
    if (known != null) {
      return known;
    }
    List<Element> all = children();
    Content[] parts = all.isEmpty() ? Content.NO_CHILDREN : new Content[all.size()];
    boolean reportsChanges = true;
    for (int i = 0; i < parts.length; i++) {
      Element child = all.get(i);
      parts[i] = child.content();
      // A child that was also added to another element reports its changes only to that one.
      reportsChanges &= child.parent == this && child.content != null;
    }
    known = new Content(name, attributes, parts);
    if (reportsChanges) {
      content = known;
    }
    return known;
  }

  /** Returns the modifiable list of children; null if there is none. */
  @SuppressWarnings("ReferenceEquality")
  private List<Element> expanded() {
    List<Element> known = children;
    if (known != UNEXPANDED) {
      return known;
    }
    synchronized (this) {
      if (children == UNEXPANDED) {
        List<Element> created = new ArrayList<>(content.children.length);
        for (Content part : content.children) {
          Element child = new Element(part);
          child.parent = this;
          created.add(child);
        }
        children = created;
      }
      return children;
    }
  }

  /** Returns the number of elements in this subtree, including its root. */
  public int size() {
    return content().size;
  }

  /** Returns a hash that is the same for equal content, in every process. */
  public int contentHash() {
    return content().hashCode();
  }

  /** Returns the value of an attribute, or null if it is absent. */
  public String get(String attribute) {
    int at = indexOf(attribute);
    return at < 0 ? null : attributes[at + 1];
  }

  /** Returns the array index of an attribute's name, or -1 if it is absent. */
  private int indexOf(String attribute) {
    for (int i = 0; i < attributes.length; i += 2) {
      if (attributes[i].equals(attribute)) {
        return i;
      }
    }
    return -1;
  }

  /** Returns the value of an attribute, or the given default if it is absent. */
  public String get(String attribute, String absent) {
    String value = get(attribute);
    return value == null ? absent : value;
  }

  /** Returns the {@code id} attribute, or null if it is absent. */
  public String id() {
    return get("id");
  }

  public boolean has(String attribute) {
    return get(attribute) != null;
  }

  /**
   * Sets an attribute, keeping its position or appending it if it is new. A null value removes it.
   */
  public Element set(String attribute, String value) {
    if (value == null) {
      remove(attribute);
      return this;
    }
    int at = indexOf(attribute);
    if (at < 0) {
      at = attributes.length;
    } else if (value.equals(attributes[at + 1])) {
      return this;
    }
    String[] updated = new String[Math.max(attributes.length, at + 2)];
    System.arraycopy(attributes, 0, updated, 0, attributes.length);
    updated[at] = attribute;
    updated[at + 1] = value;
    attributes = updated;
    changed();
    return this;
  }

  private void remove(String attribute) {
    int at = indexOf(attribute);
    if (at >= 0) {
      String[] updated = Arrays.copyOf(attributes, attributes.length - 2);
      System.arraycopy(attributes, at + 2, updated, at, updated.length - at);
      attributes = updated;
      changed();
    }
  }

  void takeAttributesOf(Element other) {
    attributes = other.attributes;
    changed();
  }

  public int attributeCount() {
    return attributes.length / 2;
  }

  /** Returns the name of the attribute at a zero-based index, in document order. */
  public String attributeName(int index) {
    return attributes[2 * index];
  }

  /** Returns the value of the attribute at a zero-based index, in document order. */
  public String attributeValue(int index) {
    return attributes[2 * index + 1];
  }

  /** Visits the attributes in document order. */
  public void forEachAttribute(BiConsumer<String, String> visitor) {
    for (int i = 0, n = attributeCount(); i < n; i++) {
      visitor.accept(attributes[2 * i], attributes[2 * i + 1]);
    }
  }

  /** Returns all children in document order. The caller must not modify the list. */
  public List<Element> children() {
    List<Element> all = expanded();
    return all == null ? List.of() : all;
  }

  /** Returns the children with the given tag, in document order. */
  public List<Element> children(String tag) {
    List<Element> found = new ArrayList<>();
    for (Element child : children()) {
      if (child.name.equals(tag)) {
        found.add(child);
      }
    }
    return found;
  }

  /** Returns the first child with the given tag, or null if there is none. */
  public Element child(String tag) {
    for (Element child : children()) {
      if (child.name.equals(tag)) {
        return child;
      }
    }
    return null;
  }

  /** Returns the first child with the given tag and attribute value, or null if there is none. */
  public Element child(String tag, String attribute, String value) {
    for (Element child : children()) {
      if (child.is(tag) && value != null && value.equals(child.get(attribute))) {
        return child;
      }
    }
    return null;
  }

  /**
   * Returns the children of the named section, or an empty list if this element has no such
   * section.
   */
  public List<Element> childrenOf(String section) {
    Element found = child(section);
    return found == null ? List.of() : found.children();
  }

  /**
   * Returns the children of the named section that have the given tag, or an empty list if this
   * element has no such section.
   */
  public List<Element> childrenOf(String section, String tag) {
    Element found = child(section);
    return found == null ? List.of() : found.children(tag);
  }

  /** Returns the children named {@code tag} of every child named {@code parentTag}. */
  public List<Element> grandchildren(String parentTag, String tag) {
    List<Element> found = new ArrayList<>();
    children(parentTag).forEach(child -> found.addAll(child.children(tag)));
    return found;
  }

  /**
   * Returns the first {@code <nvpair>} with the given name, or null if there is none. Searches the
   * child elements whose tag is {@code block}.
   */
  public Element pair(String block, String name) {
    for (Element set : children(block)) {
      Element pair = set.child("nvpair", "name", name);
      if (pair != null) {
        return pair;
      }
    }
    return null;
  }

  /** Returns the first child with the given tag, appending a new one if there is none. */
  public Element getOrCreateChild(String tag) {
    Element child = child(tag);
    return child != null ? child : add(new Element(tag));
  }

  /** Returns the child with the given tag and ID, appending a new one if there is none. */
  public Element getOrCreateChild(String tag, String id) {
    Element child = child(tag, "id", id);
    return child != null ? child : add(tag, id);
  }

  /** Appends a child and returns it. */
  public Element add(Element child) {
    return insert(children().size(), child);
  }

  /** Appends a new child with the given tag and ID, and returns it. */
  public Element add(String tag, String id) {
    return add(new Element(tag)).set("id", id);
  }

  /** Appends an {@code <nvpair>} and returns it. */
  public Element addPair(String id, String name, String value) {
    return add("nvpair", id).set("name", name).set("value", value);
  }

  /**
   * Releases unused capacity of the child list. Most elements get no more children after parsing.
   */
  void trimChildren() {
    if (children instanceof ArrayList<Element> list) {
      list.trimToSize();
    }
  }

  /** Inserts a child at a position and returns it. */
  public Element insert(int index, Element child) {
    modifiableChildren().add(index, child);
    adopt(child);
    changed();
    return child;
  }

  private List<Element> modifiableChildren() {
    if (expanded() == null) {
      children = new ArrayList<>(4);
    }
    return children;
  }

  private void adopt(Element child) {
    if (child.parent != this) {
      // The former parent may still list the child, but will no longer learn of its changes.
      for (Element former = child.parent; former != null; former = former.parent) {
        former.content = null;
      }
      child.parent = this;
    }
  }

  /** Replaces the children from one index up to another, and takes ownership of the new ones. */
  void replaceChildren(int from, int end, List<Element> replacements) {
    List<Element> all = modifiableChildren();
    all.subList(from, end).clear();
    all.addAll(from, replacements);
    replacements.forEach(this::adopt);
    changed();
  }

  /** Removes the children that match a predicate. */
  public void removeChildren(Predicate<Element> condition) {
    if (expanded() != null && children.removeIf(condition)) {
      changed();
    }
  }

  /** Removes this element from its parent. */
  public void detach() {
    if (parent != null) {
      parent.children.remove(this);
      parent.changed();
      parent = null;
    }
  }

  /** Puts another element in this element's position, and detaches this one. */
  public void replaceWith(Element replacement) {
    parent.insert(parent.children.indexOf(this), replacement);
    detach();
  }

  /**
   * Returns the elements in this subtree, including its root, that match a predicate, in pre-order.
   */
  public List<Element> findAll(Predicate<Element> condition) {
    List<Element> found = new ArrayList<>();
    collect(condition, found);
    return found;
  }

  private void collect(Predicate<Element> condition, List<Element> found) {
    if (condition.test(this)) {
      found.add(this);
    }
    List<Element> all = children();
    for (int i = 0; i < all.size(); i++) {
      all.get(i).collect(condition, found);
    }
  }

  /** Visits this element and all its descendants, in pre-order. */
  public void walk(Consumer<Element> visitor) {
    visitor.accept(this);
    for (Element child : List.copyOf(children())) {
      child.walk(visitor);
    }
  }

  /** Returns the elements with the given tag in this subtree, including its root, in pre-order. */
  public List<Element> descendants(String tag) {
    return findAll(element -> element.is(tag));
  }

  /** Returns a deep copy that has no parent. */
  public Element copy() {
    return new Element(content());
  }

  /** Returns a copy that has no children and no parent. */
  public Element copyWithoutChildren() {
    return new Element(name, attributes);
  }

  /** Returns whether another element has the same content in the same order. */
  public boolean contentEquals(Element other) {
    Content known = content;
    Content otherKnown = other.content;
    if (known != null && otherKnown != null) {
      return known.equals(otherKnown);
    }
    List<Element> ours = children();
    List<Element> theirs = other.children();
    if (!name.equals(other.name)
        || ours.size() != theirs.size()
        || !Arrays.equals(attributes, other.attributes)) {
      return false;
    }
    for (int i = 0; i < ours.size(); i++) {
      if (!ours.get(i).contentEquals(theirs.get(i))) {
        return false;
      }
    }
    return true;
  }

  /** Returns a short description for messages: the tag and the ID, if there is one. */
  @Override
  public String toString() {
    return id() == null ? "<" + name + ">" : "<" + name + " id=\"" + id() + "\">";
  }
}
