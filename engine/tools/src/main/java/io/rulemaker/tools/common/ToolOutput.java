package io.rulemaker.tools.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.Times;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.common.IoErrors;
import io.rulemaker.common.TerminalText;
import io.rulemaker.common.Version;
import io.rulemaker.scheduler.model.LocalTime;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The output of one call. A tool reports each result both as text and as XML, and this class keeps
 * the requested form. XML is wrapped in a {@code pacemaker-result} element with the exit status.
 */
public final class ToolOutput {
  /** The values of {@code --output-as}. */
  public enum Format {
    TEXT,
    XML,
    NONE
  }

  private final Invocation call;
  private final Format format;
  private final String file;
  private final boolean fancy;
  private final StringBuilder fileContent = new StringBuilder();
  private final XmlNode result = new XmlNode("pacemaker-result");
  private final List<String> errors = new ArrayList<>();

  /** Creates an output that writes to a file, or to standard output if the file is null. */
  ToolOutput(Invocation call, Format format, String file, boolean fancy) {
    this.call = call;
    this.format = format;
    this.file = file;
    this.fancy = fancy;
    result.set("api-version", PacemakerRelease.EMULATED.apiVersion()).set("request", request(call));
  }

  /** Creates an output that writes text to standard output. */
  public static ToolOutput text(Invocation call) {
    return new ToolOutput(call, Format.TEXT, null, false);
  }

  /**
   * Returns the format for times, in the zone that {@code TZ} names or else that of this machine.
   */
  public Times times() {
    return new Times(
        call.process().variable("TZ").flatMap(LocalTime::parse).orElseGet(ZoneId::systemDefault),
        false);
  }

  /** Returns whether {@code --text-fancy} asks for the titles and bullets of lists. */
  public boolean isFancy() {
    return fancy;
  }

  public boolean isXml() {
    return format == Format.XML;
  }

  /** Prints text without a line break, if the format is text. */
  public void print(String text) {
    if (format == Format.TEXT) {
      write(text);
    }
  }

  /** Like {@link #print}, but does not escape control characters. For the tool's own sequences. */
  public void printControl(String text) {
    if (format == Format.TEXT && file == null) {
      call.process().print(text);
    } else {
      print(text);
    }
  }

  /** Prints a line, if the format is text. If there are arguments, it is a format string. */
  public void line(String text, Object... arguments) {
    print((arguments.length == 0 ? text : text.formatted(arguments)) + "\n");
  }

  /** Returns the root element of the XML result, which is printed if the format is XML. */
  public XmlNode xml() {
    return result;
  }

  /** Prints a line on standard error, or adds it to the errors in the XML result. */
  public void error(String text) {
    if (isXml()) {
      errors.add(text);
    } else {
      call.process().printError(text + "\n");
    }
  }

  void version() {
    line("Pacemaker %s", Tool.PACEMAKER_VERSION);
    line("Compatible tools provided by %s", Version.text());
    result
        .add("version")
        .set("program", "Pacemaker")
        .set("version", Tool.PACEMAKER_VERSION)
        .set("author", "The Rulemaker developers")
        .set("build", Version.text())
        .set("features", "");
  }

  /** Completes the output, and returns the given status unless the output cannot be written. */
  ExitStatus finish(ExitStatus status) {
    if (isXml()) {
      XmlNode element =
          result.add("status").set("code", status.code()).set("message", status.description());
      if (!errors.isEmpty()) {
        XmlNode list = element.add("errors");
        errors.forEach(text -> list.add("error").text(text));
      }
      write(result.toString());
    }
    if (file != null) {
      try {
        call.process().writeFile(file, fileContent.toString().getBytes(UTF_8));
      } catch (IOException e) {
        call.process()
            .printError(
                "%s: Cannot write '%s': %s\n".formatted(call.tool(), file, IoErrors.reason(e)));
        return ExitStatus.CANTCREAT;
      }
    }
    return status;
  }

  private void write(String text) {
    if (file == null) {
      call.process().print(TerminalText.printable(text));
    } else {
      fileContent.append(text);
    }
  }

  private static String request(Invocation call) {
    return call.arguments().stream()
        .map(word -> word.contains(" ") ? " '" + word + "'" : " " + word)
        .collect(Collectors.joining("", call.tool(), ""));
  }
}
