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
 * that of every ancestor.
 */
public final class Element {
  private static final String COMMENT = "#comment";
  private static final String[] NONE = {};

  private final String name;

  /** Alternating names and values, padded with nulls. */
  private String[] attributes = NONE;

  private List<Element> children = List.of();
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
    for (Element ancestor = this; ancestor != null; ancestor = ancestor.parent) {
      ancestor.revision++;
    }
  }

  /** Returns the value of an attribute, or null if it is absent. */
  public String get(String attribute) {
    int at = indexOf(attribute);
    return at < 0 ? null : attributes[at + 1];
  }

  /** Returns the array index of an attribute's name, or -1 if it is absent. */
  private int indexOf(String attribute) {
    for (int i = 0; i < attributes.length && attributes[i] != null; i += 2) {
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
    if (at >= 0) {
      if (!value.equals(attributes[at + 1])) {
        attributes[at + 1] = value;
        changed();
      }
      return this;
    }
    int end = 2 * attributeCount();
    if (end == attributes.length) {
      attributes = Arrays.copyOf(attributes, Math.max(8, attributes.length * 2));
    }
    attributes[end] = attribute;
    attributes[end + 1] = value;
    changed();
    return this;
  }

  private void remove(String attribute) {
    int at = indexOf(attribute);
    if (at >= 0) {
      int end = 2 * attributeCount();
      System.arraycopy(attributes, at + 2, attributes, at, end - at - 2);
      attributes[end - 2] = null;
      attributes[end - 1] = null;
      changed();
    }
  }

  public int attributeCount() {
    int end = attributes.length;
    while (end > 0 && attributes[end - 1] == null) {
      end -= 2;
    }
    return end / 2;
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
    return children;
  }

  /** Returns the children with the given tag, in document order. */
  public List<Element> children(String tag) {
    List<Element> found = new ArrayList<>();
    for (Element child : children) {
      if (child.name.equals(tag)) {
        found.add(child);
      }
    }
    return found;
  }

  /** Returns the first child with the given tag, or null if there is none. */
  public Element child(String tag) {
    for (Element child : children) {
      if (child.name.equals(tag)) {
        return child;
      }
    }
    return null;
  }

  /** Returns the first child with the given tag and attribute value, or null if there is none. */
  public Element child(String tag, String attribute, String value) {
    for (Element child : children) {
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
    return insert(children.size(), child);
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
    if (children.isEmpty()) {
      children = new ArrayList<>(4);
    }
    children.add(index, child);
    child.parent = this;
    changed();
    return child;
  }

  /** Replaces all attributes and children, and takes ownership of the arguments. */
  void replaceContent(String[] newAttributes, List<Element> newChildren) {
    attributes = newAttributes;
    children = newChildren.isEmpty() ? List.of() : newChildren;
    children.forEach(child -> child.parent = this);
    trimChildren();
    changed();
  }

  /** Removes the children that match a predicate. */
  public void removeChildren(Predicate<Element> condition) {
    if (!children.isEmpty() && children.removeIf(condition)) {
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
    for (int i = 0; i < children.size(); i++) {
      children.get(i).collect(condition, found);
    }
  }

  /** Visits this element and all its descendants, in pre-order. */
  public void walk(Consumer<Element> visitor) {
    visitor.accept(this);
    for (Element child : List.copyOf(children)) {
      child.walk(visitor);
    }
  }

  /** Returns the elements with the given tag in this subtree, including its root, in pre-order. */
  public List<Element> descendants(String tag) {
    return findAll(element -> element.is(tag));
  }

  /** Returns a deep copy that has no parent. */
  public Element copy() {
    Element copy = copyWithoutChildren();
    for (Element child : children) {
      copy.add(child.copy());
    }
    return copy;
  }

  /** Returns a copy that has no children and no parent. */
  public Element copyWithoutChildren() {
    return new Element(name, copyOfAttributes());
  }

  /** Returns a new array of alternating names and values. */
  String[] copyOfAttributes() {
    return Arrays.copyOf(attributes, 2 * attributeCount());
  }

  /** Returns whether another element has the same content in the same order. */
  public boolean contentEquals(Element other) {
    int count = attributeCount();
    if (!name.equals(other.name)
        || count != other.attributeCount()
        || children.size() != other.children.size()
        || !Arrays.equals(attributes, 0, 2 * count, other.attributes, 0, 2 * count)) {
      return false;
    }
    for (int i = 0; i < children.size(); i++) {
      if (!children.get(i).contentEquals(other.children.get(i))) {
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
