package io.rulemaker.cli.console;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/**
 * The output format options shared by all commands. Renders a command's result as text, JSON or
 * XML.
 */
public final class Output {
  private enum Format {
    TEXT,
    JSON,
    XML
  }

  /** The console, for errors and for the text form of a result. */
  public final Console console;

  @Option(
      names = "--output-as",
      paramLabel = "FORMAT",
      description = "Output format: text (default), json, or xml where supported.")
  private Format requested;

  @Option(names = "--json", description = "Same as --output-as=json.")
  private boolean json;

  private boolean printedJson;

  public Output(Console console) {
    this.console = console;
  }

  /** Prints a result that has no XML form. */
  public void show(Object result, Runnable text) {
    rejectXml();
    if (isText()) {
      text.run();
    } else {
      console.line(toJson(result));
      printedJson = true;
      console.flush();
    }
  }

  /** Prints a result whose text form is the given lines. */
  public void show(Object result, List<String> lines) {
    show(result, () -> lines.forEach(console::line));
  }

  /** Prints a result whose text form is a single line. */
  public void show(Object result, String line) {
    show(result, List.of(line));
  }

  /** Prints a result. Only the requested form is computed. */
  public void show(Object result, Runnable text, Supplier<Element> xml) {
    showAll(result, text, () -> List.of(xml.get()));
  }

  /**
   * Like {@link #show(Object, Runnable, Supplier)}, for a result whose XML form consists of several
   * documents.
   */
  public void showAll(Object result, Runnable text, Supplier<List<Element>> xml) {
    if (format() == Format.XML) {
      xml.get().forEach(element -> console.line(CibWriter.write(element).stripTrailing()));
    } else {
      show(result, text);
    }
  }

  /**
   * Prints a result as JSON if requested. In text format, prints nothing; use this when the text
   * was already printed with {@link #progress}.
   */
  public void show(Object result) {
    show(result, () -> {});
  }

  /** Prints and flushes a progress line. Does nothing unless the output format is text. */
  public void progress(String line) {
    if (isText()) {
      console.line(line);
      console.flush();
    }
  }

  /** Prints a list of strings, one per line in the text form. */
  public void list(List<String> lines) {
    show(lines, lines);
  }

  /** Prints a list, one line per item in the text form. */
  public <T> void list(List<T> items, Function<T, String> line) {
    show(items, items.stream().map(line).toList());
  }

  /**
   * Prints a list of records. In the XML form, each record is an element with one attribute per
   * field.
   */
  public <T extends Record> void list(
      List<T> items, Function<T, String> line, String listTag, String itemTag) {
    show(items, () -> list(items, line), () -> toXml(items, listTag, itemTag));
  }

  private static Element toXml(List<? extends Record> items, String listTag, String itemTag) {
    Element list = new Element(listTag);
    for (Record item : items) {
      Element element = list.add(new Element(itemTag));
      Map<?, ?> fields = new ObjectMapper().convertValue(item, Map.class);
      fields.forEach((name, value) -> element.set(name.toString(), Objects.toString(value, null)));
    }
    return list;
  }

  boolean hasPrintedJson() {
    return printedJson;
  }

  static String toJson(Object result) {
    try {
      return new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(result);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Fails if XML output was requested. Commands call this before any work that is slow or has side
   * effects.
   */
  public void rejectXml() {
    if (format() == Format.XML) {
      throw INVALID_ARGUMENT.exception("This command has no XML output: expected text or json.");
    }
  }

  /** Fails if JSON output is combined with options that apply only to text output. */
  public void rejectJsonIf(boolean specified, String options) {
    if (specified && format() == Format.JSON) {
      throw INVALID_ARGUMENT.exception("The options %s have no JSON output: omit them.", options);
    }
  }

  public boolean isText() {
    return format() == Format.TEXT;
  }

  private Format format() {
    if (json && requested != null && requested != Format.JSON) {
      throw INVALID_ARGUMENT.exception("Specify either --json or --output-as, not both.");
    }
    return json ? Format.JSON : Objects.requireNonNullElse(requested, Format.TEXT);
  }
}
