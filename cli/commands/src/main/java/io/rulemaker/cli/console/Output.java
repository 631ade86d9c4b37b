package io.rulemaker.cli.console;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The output option of all commands. It renders one result as text, JSON or XML. */
public final class Output {
  private enum Format {
    TEXT,
    JSON,
    XML
  }

  private final Console console;

  @Option(
      names = "--output-as",
      paramLabel = "FORMAT",
      description = "Output format: text (default), json, or xml where supported.")
  private Format requested;

  @Option(names = "--json", description = "Same as --output-as=json.")
  private boolean json;

  /** Called by the command factory. */
  public Output(Console console) {
    this.console = console;
  }

  /** Prints a result that has no XML form. */
  public void show(Object result, Runnable text) {
    rejectXml();
    if (isText()) {
      text.run();
    } else {
      console.json(result);
    }
  }

  /** Prints a result. Only the requested form is computed. */
  public void show(Object result, Runnable text, Supplier<Element> xml) {
    showAll(result, text, () -> List.of(xml.get()));
  }

  /** Like {@link #show(Object, Runnable, Supplier)}, for several XML documents. */
  public void showAll(Object result, Runnable text, Supplier<List<Element>> xml) {
    if (format() == Format.XML) {
      xml.get().forEach(element -> console.line(CibWriter.write(element).stripTrailing()));
    } else {
      show(result, text);
    }
  }

  /** Prints a result whose text form has been printed as {@link #progress}, or is empty. */
  public void show(Object result) {
    show(result, () -> {});
  }

  /** In the text format only, prints and flushes a line before the result is complete. */
  public void progress(String line) {
    if (isText()) {
      console.line(line);
      console.flush();
    }
  }

  /** Prints a list, one line per item in the text form. */
  public <T> void list(List<T> items, Function<T, String> line) {
    show(items, () -> items.forEach(item -> console.line(line.apply(item))));
  }

  /** Rejects XML. A command calls this before any work that has effects or takes time. */
  public void rejectXml() {
    if (format() == Format.XML) {
      throw unsupported("text or json");
    }
  }

  /** Rejects every format except text. */
  public void requireText() {
    if (!isText()) {
      throw unsupported("text");
    }
  }

  /** Returns whether the format is text. */
  public boolean isText() {
    return format() == Format.TEXT;
  }

  private AdminException unsupported(String expected) {
    return new AdminException(
        INVALID_ARGUMENT,
        "Unsupported output format '%s' for this command: expected %s.",
        format().name().toLowerCase(Locale.ROOT),
        expected);
  }

  private Format format() {
    if (json && requested != null && requested != Format.JSON) {
      throw new AdminException(INVALID_ARGUMENT, "Specify either --json or --output-as, not both.");
    }
    return json ? Format.JSON : Objects.requireNonNullElse(requested, Format.TEXT);
  }
}
