package io.rulemaker.cib;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes successive versions of a document for one {@link ElementDecoder}. Each message contains
 * only the elements that changed since the previous one, so its cost does not depend on the size of
 * the document. The format is not stable between releases. Not thread-safe.
 *
 * <p>An element is encoded as its tag, its attributes and a list of instructions that produce its
 * children from the previous ones.
 */
public final class ElementEncoder {
  /** Ends the list of children. */
  static final int END = 0;

  /** Keeps previous children unchanged; followed by the first index and the count. */
  static final int KEEP = 1;

  /** Updates a previous child; followed by its index and the element. */
  static final int UPDATE = 2;

  /** Adds a new child; followed by the element. */
  static final int ADD = 3;

  private static final Sent[] NO_CHILDREN = {};

  private Sent root;

  /** The state of an element when it was last sent to the decoder. */
  private record Sent(Element element, int revision, Sent[] children) {
    boolean isCurrent() {
      return revision == element.revision();
    }
  }

  /**
   * Returns the message that turns the previously encoded document into this one. If the root is
   * not the same object as in the previous call, the whole document is encoded.
   */
  public byte[] encode(Element document) {
    Message message = new Message();
    boolean update = root != null && root.element == document;
    message.number(update ? UPDATE : ADD);
    root = message.element(document, update ? root.children : NO_CHILDREN);
    return message.bytes.toByteArray();
  }

  private static final class Message {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Map<String, Integer> strings = new HashMap<>();

    Sent element(Element element, Sent[] previous) {
      int revision = element.revision();
      string(element.name());
      int attributes = element.attributeCount();
      number(attributes);
      for (int i = 0; i < attributes; i++) {
        string(element.attributeName(i));
        string(element.attributeValue(i));
      }
      return new Sent(element, revision, children(element.children(), previous));
    }

    private Sent[] children(List<Element> children, Sent[] previous) {
      Sent[] sent = children.isEmpty() ? NO_CHILDREN : new Sent[children.size()];
      Map<Element, Integer> indexes = indexes(previous);
      int next = 0;
      while (next < sent.length) {
        Element child = children.get(next);
        Integer index = indexes.get(child);
        if (index == null) {
          number(ADD);
          sent[next++] = element(child, NO_CHILDREN);
        } else if (!previous[index].isCurrent()) {
          number(UPDATE);
          number(index);
          sent[next++] = element(child, previous[index].children);
        } else {
          int count = unchanged(children.subList(next, sent.length), previous, index);
          number(KEEP);
          number(index);
          number(count);
          System.arraycopy(previous, index, sent, next, count);
          next += count;
        }
      }
      number(END);
      return sent;
    }

    private static Map<Element, Integer> indexes(Sent[] previous) {
      if (previous.length == 0) {
        return Map.of();
      }
      Map<Element, Integer> indexes = new IdentityHashMap<>(previous.length);
      for (int i = 0; i < previous.length; i++) {
        indexes.put(previous[i].element, i);
      }
      return indexes;
    }

    /**
     * Returns the length of the common prefix of {@code children} and {@code previous[from..]}. A
     * modified child ends the prefix.
     */
    private static int unchanged(List<Element> children, Sent[] previous, int from) {
      int count = 0;
      while (count < Math.min(children.size(), previous.length - from)
          && previous[from + count].element == children.get(count)
          && previous[from + count].isCurrent()) {
        count++;
      }
      return count;
    }

    /**
     * Writes a string. Its first occurrence in a message is written as 0, its length and its bytes.
     * Later occurrences are written as its 1-based index in the message's string table.
     */
    private void string(String text) {
      Integer known = strings.putIfAbsent(text, strings.size() + 1);
      number(known == null ? 0 : known);
      if (known == null) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        number(utf8.length);
        bytes.writeBytes(utf8);
      }
    }

    /**
     * Writes a variable-length integer: seven bits per byte, least significant first, with the high
     * bit set on all but the last byte.
     */
    private void number(int value) {
      int rest = value;
      for (; rest > 0x7f; rest >>>= 7) {
        bytes.write(rest | 0x80);
      }
      bytes.write(rest);
    }
  }
}
