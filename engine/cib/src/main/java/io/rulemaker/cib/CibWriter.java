package io.rulemaker.cib;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Stream;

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
    return text(out -> write(element, out));
  }

  /**
   * Returns an element as consecutive parts of XML text, with the given children instead of its
   * own. The children can be created on demand, so that a large document is never in memory.
   */
  public static Stream<String> parts(Element element, Stream<Element> children) {
    return Stream.concat(
        Stream.concat(
            Stream.of(text(out -> openTag(element, out)), ">\n"),
            children.map(child -> text(out -> write(child, 1, out)))),
        Stream.of("</" + element.name() + ">\n"));
  }

  private interface Content {
    void appendTo(Appendable out) throws IOException;
  }

  private static String text(Content content) {
    StringBuilder out = new StringBuilder();
    try {
      content.appendTo(out);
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
    openTag(element, out);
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

  /** Writes a start tag without its closing bracket. */
  private static void openTag(Element element, Appendable out) throws IOException {
    out.append('<').append(element.name());
    for (int i = 0; i < element.attributeCount(); i++) {
      out.append(' ').append(element.attributeName(i)).append("=\"");
      escape(element.attributeValue(i), out);
      out.append('"');
    }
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
