package io.rulemaker.cli.live;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.engine.cib.CibWriter;
import io.rulemaker.engine.cib.Element;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The output format option of a command. */
public final class Output {

  /** The supported output formats. */
  enum Format {
    TEXT,
    JSON,
    XML
  }

  @Option(
      names = "--output-as",
      paramLabel = "FORMAT",
      description = "Output format: text (default), json or xml.")
  Format format = Format.TEXT;

  /** Prints the output in the requested format; the other formats are not computed. */
  void show(Console console, Runnable text, Supplier<Object> json, Supplier<Element> xml)
      throws CommandFailure {
    switch (format) {
      case TEXT -> text.run();
      case JSON -> console.json(json.get());
      case XML -> console.line(CibWriter.write(xml.get()).stripTrailing());
    }
  }

  static ObjectMapper mapper() {
    return new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);
  }
}
