package io.rulemaker.tools.daemon;

import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.common.Version;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.Tool;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Answers {@code pacemaker-schedulerd metadata} and its equivalents for the other daemons, from
 * which pcs and crmsh learn the valid cluster properties and fence device parameters.
 */
@Command(description = "Describe cluster properties or fence device parameters as OCF metadata.")
public final class DaemonMetadata extends Tool {
  private static final String NO_DEFAULT = "-";

  /** pcs and crmsh hide a parameter by default if its summary starts with this text. */
  private static final String ADVANCED = "Advanced use only: ";

  @Parameters(
      arity = "0..1",
      paramLabel = "metadata",
      description = "Print the OCF metadata as XML.")
  private String action;

  @Override
  protected ExitStatus run() {
    if (action == null) {
      throw Pacemakerd.notADaemon();
    }
    if (action.equals("version") && call.tool().equals("pacemaker-controld")) {
      output.line("CRM Version: %s (%s)", PACEMAKER_VERSION, Version.text());
      return ExitStatus.OK;
    }
    if (!action.equals("metadata")) {
      throw ExitStatus.USAGE.exception("Invalid argument '%s': expected 'metadata'", action);
    }
    XmlNode agent =
        new XmlNode("resource-agent").set("name", call.tool()).set("version", PACEMAKER_VERSION);
    agent.add("version").text("1.1");
    describe(agent, "Options that Rulemaker accepts in place of " + call.tool());
    XmlNode parameters = agent.add("parameters");
    rows().forEach(row -> addParameter(parameters, row.split("\\s+", 4)));
    output.print("<?xml version=\"1.0\"?>\n" + agent);
    return ExitStatus.OK;
  }

  private static void addParameter(XmlNode parameters, String[] columns) {
    XmlNode parameter = parameters.add("parameter").set("name", columns[0]);
    describe(parameter, columns[3].replaceFirst("^\\* ", ADVANCED));
    List<String> values = List.of(columns[1].split("\\|"));
    XmlNode content =
        parameter
            .add("content")
            .set("type", values.size() > 1 ? "select" : columns[1])
            .set("default", columns[2].equals(NO_DEFAULT) ? null : columns[2]);
    if (values.size() > 1) {
      values.forEach(value -> content.add("option").set("value", value));
    }
  }

  private static void describe(XmlNode element, String text) {
    element.add("longdesc").set("lang", "en").text(text);
    element.add("shortdesc").set("lang", "en").text(text);
  }

  /** Returns the lines of this daemon's section of the table. */
  private List<String> rows() {
    return BundledFiles.text(DaemonMetadata.class, "options.txt")
        .lines()
        .dropWhile(line -> !line.equals("[" + call.tool() + "]"))
        .skip(1)
        .takeWhile(line -> !line.isEmpty())
        .toList();
  }
}
