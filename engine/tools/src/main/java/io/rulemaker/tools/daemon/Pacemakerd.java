package io.rulemaker.tools.daemon;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.common.Version;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reports the version and features, which pcs and crmsh check. It starts no daemon. */
@Command(description = "Print the Pacemaker version that these tools emulate.")
public final class Pacemakerd extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();

  @Option(
      names = {"-F", "--features"},
      description = "Print the version and the supported features.")
  private boolean features;

  @Override
  protected ExitStatus run() {
    if (!features) {
      throw notADaemon();
    }
    output.line("Pacemaker %s (Build: %s)", PACEMAKER_VERSION, Version.text());
    output.line(" Supporting v%s: systemd", CibSchema.FEATURE_SET);
    output
        .xml()
        .add("pacemakerd")
        .set("version", PACEMAKER_VERSION)
        .set("build", Version.text())
        .set("feature_set", CibSchema.FEATURE_SET)
        .add("features")
        .add("feature")
        .text("systemd");
    return ExitStatus.OK;
  }

  static ToolException notADaemon() {
    return ExitStatus.UNIMPLEMENT_FEATURE.exception(
        "Starting this daemon is not supported; run 'systemctl start rulemaker'");
  }
}
