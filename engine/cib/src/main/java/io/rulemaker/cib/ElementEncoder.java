package io.rulemaker.cib;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Encodes an element for {@link ElementDecoder}, as its tag, its attributes and its children. That
 * is much faster than XML. The format is not stable between releases.
 */
public final class ElementEncoder {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final Map<String, Integer> strings = new HashMap<>();

  private ElementEncoder() {}

  public static byte[] encode(Element element) {
    ElementEncoder encoder = new ElementEncoder();
    encoder.element(element.content());
    return encoder.bytes.toByteArray();
  }

  private void element(Content content) {
    string(content.name);
    number(content.attributes.length / 2);
    for (String text : content.attributes) {
      string(text);
    }
    number(content.children.length);
    for (Content child : content.children) {
      element(child);
    }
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
