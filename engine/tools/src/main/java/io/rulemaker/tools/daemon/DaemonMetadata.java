package io.rulemaker.tools.daemon;

import io.rulemaker.cib.option.OptionGroup;
import io.rulemaker.common.Version;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OptionMetadata;
import io.rulemaker.tools.common.Tool;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Answers {@code pacemaker-schedulerd metadata} and its equivalents for the other daemons, from
 * which pcs and crmsh learn the valid cluster properties and fence device parameters.
 */
@Command(description = "Describe cluster properties or fence device parameters as OCF metadata.")
public final class DaemonMetadata extends Tool {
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
    OptionGroup group =
        switch (call.tool()) {
          case "pacemaker-based" -> OptionGroup.CIB;
          case "pacemaker-controld" -> OptionGroup.CONTROLLER;
          case "pacemaker-fenced" -> OptionGroup.FENCING;
          default -> OptionGroup.SCHEDULER;
        };
    String title = "Options that Rulemaker accepts in place of " + call.tool();
    output.print(
        "<?xml version=\"1.0\"?>\n"
            + new OptionMetadata(call.tool(), title, group.options()).daemonXml());
    return ExitStatus.OK;
  }
}
