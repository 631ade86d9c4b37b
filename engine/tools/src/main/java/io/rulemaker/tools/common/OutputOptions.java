package io.rulemaker.tools.common;

import picocli.CommandLine.Option;

/** The options that select the format and destination of a tool's output. */
public final class OutputOptions {
  @Option(
      names = "--output-as",
      paramLabel = "FORMAT",
      description = "Output format: text (default), xml, or none to print nothing.")
  private String format = "text";

  @Option(
      names = "--output-to",
      paramLabel = "FILE",
      description = "Write the result to this file instead of standard output.")
  private String file = "-";

  @Option(names = "--text-fancy", description = "Print lists with titles and bullets.")
  private boolean fancy;

  /** Returns the value of {@code --output-as}. */
  public String format() {
    return format;
  }

  /** Returns whether the result is written to a file. */
  public boolean isRedirected() {
    return !file.equals("-");
  }

  /** Replaces the value of {@code --output-to}. */
  public void redirectTo(String path) {
    file = path;
  }

  /**
   * Opens the requested output.
   *
   * @throws ToolException if the format is unknown
   */
  public ToolOutput open(Invocation call) {
    return open(
        call,
        switch (format) {
          case "text" -> ToolOutput.Format.TEXT;
          case "xml" -> ToolOutput.Format.XML;
          case "none" -> ToolOutput.Format.NONE;
          default ->
              throw ExitStatus.ERROR.exception(
                  "Error creating output format %s: Unknown output format", format);
        });
  }

  /** Opens the requested destination in a format that the tool has selected. */
  public ToolOutput open(Invocation call, ToolOutput.Format selected) {
    return new ToolOutput(call, selected, isRedirected() ? file : null, fancy);
  }
}
