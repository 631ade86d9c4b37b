package io.rulemaker.cib;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Serializes elements as XML, with two-space indentation, attributes in their original order, and
 * {@code <x/>} for empty elements.
 */
public final class CibWriter {
  /**
   * The maximum indentation depth. It exceeds the depth of any real CIB, and prevents indentation
   * from inflating hostile input a hundredfold.
   */
  private static final int MAX_INDENTED_LEVELS = 20;

  private CibWriter() {}

  /** Returns the element as XML text, with a trailing newline and no XML declaration. */
  public static String write(Element element) {
    StringBuilder out = new StringBuilder();
    try {
      write(element, out);
    } catch (IOException e) {
      throw new UncheckedIOException("Unexpected I/O error while writing to memory", e);
    }
    return out.toString();
  }

  /** Writes the element as XML text, with a trailing newline and no XML declaration. */
  public static void write(Element element, Appendable out) throws IOException {
    write(element, 0, out);
  }

  private static void write(Element element, int level, Appendable out) throws IOException {
    String indentation = "  ".repeat(Math.min(level, MAX_INDENTED_LEVELS));
    out.append(indentation);
    if (element.isComment()) {
      out.append("<!--").append(element.get("text")).append("-->\n");
      return;
    }
    out.append('<').append(element.name());
    for (int i = 0; i < element.attributeCount(); i++) {
      out.append(' ').append(element.attributeName(i)).append("=\"");
      escape(element.attributeValue(i), out);
      out.append('"');
    }
    if (element.children().isEmpty()) {
      out.append("/>\n");
      return;
    }
    out.append(">\n");
    for (Element child : element.children()) {
      write(child, level + 1, out);
    }
    out.append(indentation);
    out.append("</").append(element.name()).append(">\n");
  }

  private static void escape(String value, Appendable out) throws IOException {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '&' -> out.append("&amp;");
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '"' -> out.append("&quot;");
        case '\t' -> out.append("&#9;");
        case '\n' -> out.append("&#10;");
        case '\r' -> out.append("&#13;");
        // Agent output, such as an exit reason, may contain characters that are invalid in XML.
        default -> out.append(c < ' ' || c == '\uFFFE' || c == '\uFFFF' ? '?' : c);
      }
    }
  }
}
