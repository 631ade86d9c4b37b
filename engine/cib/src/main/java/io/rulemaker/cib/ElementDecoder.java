package io.rulemaker.cib;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Decodes the output of {@link ElementEncoder}. */
public final class ElementDecoder {
  private static final int MAX_DEPTH = CibReader.MAX_DEPTH + ElementPatch.EXTRA_DEPTH;

  private final ByteBuffer bytes;
  private final List<String> strings = new ArrayList<>();

  private ElementDecoder(byte[] bytes) {
    this.bytes = ByteBuffer.wrap(bytes);
  }

  /**
   * Returns the encoded element.
   *
   * @throws CibException if the message is malformed
   */
  public static Element decode(byte[] bytes) throws CibException {
    try {
      return new Element(new ElementDecoder(bytes).element(1));
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new CibException("Cannot decode a CIB: " + e, e);
    }
  }

  private Content element(int depth) {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException("elements are nested too deeply");
    }
    String name = string();
    String[] attributes = new String[2 * size()];
    for (int i = 0; i < attributes.length; i++) {
      attributes[i] = string();
    }
    int count = size();
    Content[] children = count == 0 ? Content.NO_CHILDREN : new Content[count];
    for (int i = 0; i < count; i++) {
      children[i] = element(depth + 1);
    }
    return new Content(name, attributes, children);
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
