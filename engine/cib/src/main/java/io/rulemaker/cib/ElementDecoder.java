package io.rulemaker.cib;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Maintains a copy of a document from the messages of one {@link ElementEncoder}. Unchanged
 * elements keep their identity and revision, so caches that depend on them stay valid. Not
 * thread-safe.
 */
public final class ElementDecoder {
  private Element root;

  /**
   * Applies a message and returns the document, which the caller must not modify if more messages
   * follow.
   *
   * @throws CibException if the message is malformed; the sender must then start over with a new
   *     encoder
   */
  public Element decode(byte[] bytes) throws CibException {
    Element previous = root;
    root = null;
    try {
      Message message = new Message(bytes);
      boolean update = message.number() == ElementEncoder.UPDATE;
      if (update && previous == null) {
        throw new CibException("Cannot decode a CIB: the previous version is missing");
      }
      root = message.element(update ? previous : null, 1);
      return root;
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new CibException("Cannot decode a CIB: " + e, e);
    }
  }

  private static final class Message {
    private final ByteBuffer bytes;
    private final List<String> strings = new ArrayList<>();

    Message(byte[] bytes) {
      this.bytes = ByteBuffer.wrap(bytes);
    }

    /**
     * Reads an element. Updates {@code previous} in place, or creates a new element if it is null.
     */
    Element element(Element previous, int depth) {
      if (depth > CibReader.MAX_DEPTH) {
        throw new IllegalArgumentException("elements are nested too deeply");
      }
      String name = string();
      String[] attributes = new String[2 * size()];
      for (int i = 0; i < attributes.length; i++) {
        attributes[i] = string();
      }
      Element element = previous == null ? new Element(name) : previous;
      element.replaceContent(attributes, children(element.children(), depth));
      return element;
    }

    private List<Element> children(List<Element> previous, int depth) {
      List<Element> children = new ArrayList<>(previous.size());
      for (int instruction = number(); instruction != ElementEncoder.END; instruction = number()) {
        switch (instruction) {
          case ElementEncoder.ADD -> children.add(element(null, depth + 1));
          case ElementEncoder.UPDATE -> children.add(element(previous.get(number()), depth + 1));
          case ElementEncoder.KEEP -> {
            int from = number();
            children.addAll(previous.subList(from, from + number()));
          }
          default -> throw new IllegalArgumentException("unknown instruction " + instruction);
        }
      }
      return children;
    }

    private String string() {
      int known = number();
      if (known != 0) {
        return strings.get(known - 1);
      }
      byte[] utf8 = new byte[size()];
      bytes.get(utf8);
      String text = new String(utf8, StandardCharsets.UTF_8);
      strings.add(text);
      return text;
    }

    /**
     * Reads an item count. Each item takes at least one byte, so the count cannot exceed the
     * remaining bytes.
     */
    private int size() {
      int size = number();
      if (size < 0 || size > bytes.remaining()) {
        throw new IllegalArgumentException("the message is truncated");
      }
      return size;
    }

    private int number() {
      int value = 0;
      for (int shift = 0; ; shift += 7) {
        byte next = bytes.get();
        value |= (next & 0x7f) << shift;
        if (next >= 0) {
          return value;
        }
      }
    }
  }
}
