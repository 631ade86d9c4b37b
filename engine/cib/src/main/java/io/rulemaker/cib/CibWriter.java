package io.rulemaker.cib;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;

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
    return write(element, element.children().iterator());
  }

  /**
   * Returns an element as XML text, with the given children instead of its own. The children can be
   * created on demand, so that a large document is never in memory as a tree.
   */
  public static String write(Element element, Iterator<Element> children) {
    StringBuilder out = new StringBuilder();
    try {
      write(element, children, 0, out);
    } catch (IOException e) {
      throw new UncheckedIOException("Unexpected I/O error while writing to memory", e);
    }
    return out.toString();
  }

  /** Writes the element as XML text, with a trailing newline and no XML declaration. */
  public static void write(Element element, Appendable out) throws IOException {
    write(element, element.children().iterator(), 0, out);
  }

  private static void write(Element element, Iterator<Element> children, int level, Appendable out)
      throws IOException {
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
    if (!children.hasNext()) {
      out.append("/>\n");
      return;
    }
    out.append(">\n");
    while (children.hasNext()) {
      Element child = children.next();
      write(child, child.children().iterator(), level + 1, out);
    }
    out.append(indentation);
    out.append("</").append(element.name()).append(">\n");
  }

  private static void escape(String value, Appendable out) throws IOException {
    int written = 0;
    for (int i = 0; i < value.length(); i++) {
      String replacement = replacement(value.charAt(i));
      if (replacement != null) {
        out.append(value, written, i).append(replacement);
        written = i + 1;
      }
    }
    out.append(value.substring(written));
  }

  /** Returns the text that replaces a character in an attribute value; null if none is needed. */
  private static String replacement(char c) {
    // Agent output, such as an exit reason, may contain characters that are invalid in XML.
    String ifInvalid = c < ' ' || c == '\uFFFE' || c == '\uFFFF' ? "?" : null;
    return switch (c) {
      case '&' -> "&amp;";
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      case '"' -> "&quot;";
      case '\t' -> "&#9;";
      case '\n' -> "&#10;";
      case '\r' -> "&#13;";
      default -> ifInvalid;
    };
  }
}
