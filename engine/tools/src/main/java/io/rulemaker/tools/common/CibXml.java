package io.rulemaker.tools.common;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/** Reads the XML that tools exchange, which may have any root element and may contain comments. */
public final class CibXml {
  private CibXml() {}

  /** Parses a document, or returns empty if it is malformed. */
  public static Optional<Element> parse(byte[] content) {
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

  /** Reads a file, or standard input if the path is null. Returns empty on any failure. */
  public static Optional<Element> read(String path, CallingProcess process) {
    try {
      return parse(path == null ? process.readStandardInput() : process.readFile(path));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Writes a document to a file. */
  public static void write(Element document, String path, CallingProcess process) {
    try {
      process.writeFile(path, CibWriter.write(document).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw ExitStatus.CANTCREAT.exception("Cannot write '%s': %s", path, e.getMessage());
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

  /** Returns the first child of a parent that corresponds to an element, or null. */
  public static Element counterpart(Element element, Element parent) {
    return parent.children().stream()
        .filter(child -> child.is(element.name()) && Objects.equals(child.id(), element.id()))
        .filter(child -> !child.isComment() || child.contentEquals(element))
        .findFirst()
        .orElse(null);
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
