package io.rulemaker.cib;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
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

  private static final int BATCH_SIZE = 2_000;

  /** Enough characters for a typical synapse or operation history. */
  private static final int INITIAL_CAPACITY = 768;

  private CibWriter() {}

  /** Returns the element as XML text, with a trailing newline and no XML declaration. */
  public static String write(Element element) {
    return text(out -> write(element, out));
  }

  /**
   * Returns an element as consecutive parts of XML text, with the given children instead of its
   * own. The children are created in batches as the parts are consumed, so that a large document is
   * never in memory.
   *
   * @param count the number of children
   * @param child creates the child with an index from 0; it is called by several threads at once
   */
  public static Stream<String> parts(Element element, int count, IntFunction<Element> child) {
    Stream<String> children =
        Stream.iterate(0, first -> first < count, first -> first + BATCH_SIZE)
            .flatMap(first -> batch(first, Math.min(first + BATCH_SIZE, count), child).stream());
    return Stream.concat(
        Stream.concat(Stream.of(startTag(element, 0)), children), Stream.of(endTag(element, 0)));
  }

  private static List<String> batch(int first, int end, IntFunction<Element> child) {
    return IntStream.range(first, end)
        .parallel()
        .mapToObj(index -> write(child.apply(index), 1))
        .toList();
  }

  private interface Content {
    void appendTo(Appendable out) throws IOException;
  }

  private static String text(Content content) {
    StringBuilder out = new StringBuilder(INITIAL_CAPACITY);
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

  /** Returns the lines of an element that has {@code level} ancestors. */
  public static String write(Element element, int level) {
    return text(out -> write(element, level, out));
  }

  /** Returns the first line of an element that has children and {@code level} ancestors. */
  public static String startTag(Element element, int level) {
    return indentation(level) + text(out -> openTag(element, out)) + ">\n";
  }

  /** Returns the last line of an element that has children and {@code level} ancestors. */
  public static String endTag(Element element, int level) {
    return indentation(level) + "</" + element.name() + ">\n";
  }

  private static String indentation(int level) {
    return "  ".repeat(Math.min(level, MAX_INDENTED_LEVELS));
  }

  private static void write(Element element, int level, Appendable out) throws IOException {
    String indentation = indentation(level);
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
      char c = value.charAt(i);
      if (Character.isISOControl(c)
          || c == '"'
          || c == '&'
          || c == '<'
          || c == '>'
          || c >= '\uFFFE') {
        out.append(value, written, i).append(replacement(c));
        written = i + 1;
      }
    }
    out.append(value.substring(written));
  }

  /** Returns whether XML can hold a character. Any other is written as a question mark. */
  public static boolean canWrite(char c) {
    return c < ' ' ? c == '\t' || c == '\n' || c == '\r' : c < '\uFFFE';
  }

  /** Returns the text that replaces a character that an attribute value cannot contain. */
  private static String replacement(char c) {
    return switch (c) {
      case '&' -> "&amp;";
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      case '"' -> "&quot;";
      case '\t' -> "&#9;";
      case '\n' -> "&#10;";
      case '\r' -> "&#13;";
      // Agent output, such as an exit reason, may contain characters that are invalid in XML.
      default -> canWrite(c) ? "&#" + (int) c + ";" : "?";
    };
  }
}
