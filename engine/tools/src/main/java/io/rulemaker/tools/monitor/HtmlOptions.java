package io.rulemaker.tools.monitor;

import io.rulemaker.analysis.report.HtmlOutline;
import io.rulemaker.analysis.report.XmlNode;
import picocli.CommandLine.Option;

/** The options of {@code crm_mon} that select and decorate an HTML page. */
final class HtmlOptions {
  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <title>%s</title>
      <meta charset="utf-8">
      %s<style>.bold { font-weight: bold }
      .online { color: green }
      .offline { color: red }
      .maint { color: blue }
      .standby { color: blue }
      .health_red { color: red }
      .health_yellow { color: GoldenRod }
      .rsc-failed { color: red }
      .rsc-failure-ignored { color: DarkGreen }
      .rsc-managed { color: blue }
      .rsc-multiple { color: orange }
      .rsc-ok { color: green }
      .warning { color: red; font-weight: bold }</style>
      %s</head>
      %s
      </html>
      """;

  @Option(
      names = {"-h", "--as-html"},
      paramLabel = "FILE",
      description = "Write the status to this file as an HTML page.")
  String file;

  @Option(
      names = {"-w", "--web-cgi"},
      description = "Print the status as an HTML page with a CGI header.")
  boolean web;

  @Option(
      names = "--html-cgi",
      description = "With HTML output, print a CGI header before the page.")
  private boolean cgi;

  @Option(
      names = "--html-stylesheet",
      paramLabel = "URI",
      description = "With HTML output, link the page to this style sheet.")
  private String stylesheet;

  @Option(
      names = "--html-title",
      paramLabel = "TEXT",
      description = "With HTML output, set the title of the page.")
  private String title = "Cluster Status";

  /** Returns a page that a browser reloads at the given interval, unless that is 0. */
  String page(HtmlOutline body, long refreshSeconds) {
    String refresh =
        refreshSeconds == 0
            ? ""
            : "<meta http-equiv=\"refresh\" content=\"" + refreshSeconds + "\">\n";
    String link =
        stylesheet == null
            ? ""
            : "<link rel=\"stylesheet\" href=\"" + XmlNode.quote(stylesheet) + "\">\n";
    return (cgi || web ? "Content-Type: text/html\n\n" : "")
        + PAGE.formatted(XmlNode.escape(title), refresh, link, body);
  }
}
