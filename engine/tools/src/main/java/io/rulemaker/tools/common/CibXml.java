package io.rulemaker.tools.common;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.common.IoErrors;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the XML that tools exchange, which may have any root element and may contain comments. */
public final class CibXml {
  private static final Pattern COMMENT_OR_APOSTROPHE = Pattern.compile("(?s)<!--.*?-->|'");

  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  // The first bytes of gzip and bzip2 data. No XML document starts with either.
  private static final byte GZIP = 0x1f;
  private static final byte BZIP2 = 'B';

  private CibXml() {}

  /** Parses an uncompressed document, or returns empty if it is malformed. */
  public static Optional<Element> parse(byte[] content) {
    boolean compressed = content.length > 0 && (content[0] == GZIP || content[0] == BZIP2);
    return compressed ? Optional.empty() : decompressAndParse(content);
  }

  private static Optional<Element> decompressAndParse(byte[] content) {
    try {
      return Optional.of(CibReader.readWithComments(new ByteArrayInputStream(content), "input"));
    } catch (CibException e) {
      return Optional.empty();
    }
  }

  /** Parses a document, or returns empty if it is malformed. */
  public static Optional<Element> parse(String text) {
    return parse(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Reads a file, or standard input if the path is null or "-". Returns empty on failure. */
  public static Optional<Element> read(String path, CallingProcess process) {
    try {
      if (isCompressed(path)) {
        process.requireOwnProcess(); // A few bytes can expand to fill the node service's memory.
        return decompressAndParse(process.readFile(path));
      }
      boolean piped = path == null || path.equals("-");
      return parse(piped ? process.readStandardInput() : process.readFile(path));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns whether a path, which may be null, names a file that {@link #read} decompresses. */
  public static boolean isCompressed(String path) {
    return path != null && (path.endsWith(".bz2") || path.endsWith(".gz"));
  }

  /**
   * Returns a document as text. Like Pacemaker 2, escapes apostrophes outside comments, and
   * replaces the control characters in values with printable text.
   */
  public static String text(Element document) {
    if (PacemakerRelease.isVersion3()) {
      return CibWriter.write(document);
    }
    boolean printable = document.findAll(CibXml::hasControlCharacter).isEmpty();
    String text = CibWriter.write(printable ? document : printable(document));
    return text.indexOf('\'') < 0
        ? text
        : COMMENT_OR_APOSTROPHE
            .matcher(text)
            .replaceAll(match -> match.group().equals("'") ? "&apos;" : "$0");
  }

  private static boolean hasControlCharacter(Element element) {
    for (int i = 0; i < element.attributeCount(); i++) {
      if (CONTROL.matcher(element.attributeValue(i)).find()) {
        return !element.isComment() && !CibSchema.isInExtension(element);
      }
    }
    return false;
  }

  private static Element printable(Element document) {
    Element copy = document.copy();
    for (Element element : copy.findAll(CibXml::hasControlCharacter)) {
      element
          .copyWithoutChildren()
          .forEachAttribute((name, value) -> element.set(name, printable(value)));
    }
    return copy;
  }

  private static String printable(String value) {
    String spelled = value.replace("\n", "\\n").replace("\r", "\\r").replace("\t", "    ");
    return CONTROL
        .matcher(spelled)
        .replaceAll(match -> "\\\\%03o".formatted((int) match.group().charAt(0)));
  }

  /** Writes a document to a file. */
  public static void write(Element document, String path, CallingProcess process) {
    try {
      process.writeFile(path, text(document).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw ExitStatus.CANTCREAT.exception("Cannot write '%s': %s", path, IoErrors.reason(e));
    }
  }

  /** Returns a copy without comments. */
  public static Element withoutComments(Element document) {
    Element copy = document.copy();
    copy.findAll(Element::isComment).forEach(Element::detach);
    return copy;
  }

  /** Copies the comments of a document into an edited version that has none. */
  static void restoreComments(Element original, Element edited) {
    int position = 0;
    for (Element child : original.children()) {
      Element match = child.isComment() ? null : counterpart(child, edited);
      if (child.isComment()) {
        edited.insert(position++, child.copy());
      } else if (match != null) {
        restoreComments(child, match);
        position = edited.children().indexOf(match) + 1;
      }
    }
  }

  /** Returns the child of a parent that corresponds to an element, or null. */
  public static Element counterpart(Element element, Element parent) {
    return parent.children().stream()
        .filter(child -> correspond(element, child))
        .findFirst()
        .orElse(null);
  }

  /** Returns whether two elements have the same tag and ID, or are equal comments. */
  public static boolean correspond(Element one, Element other) {
    return one.isComment()
        ? one.contentEquals(other)
        : one.is(other.name()) && Objects.equals(one.id(), other.id());
  }

  /** Returns the absolute path of an element, in which IDs distinguish siblings. */
  public static String path(Element element) {
    String step = element.isComment() ? "comment" : element.name();
    return (element.parent() == null ? "" : path(element.parent()))
        + "/"
        + step
        + (element.id() == null ? "" : "[@id='" + element.id() + "']");
  }
}
