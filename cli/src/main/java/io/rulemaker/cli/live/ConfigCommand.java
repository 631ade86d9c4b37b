package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.pcs.PcsPrinter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the configuration in the format of pcs. */
@Command(
    name = "config",
    description = {
      "Show the configuration, or one section of it, in pcs format.",
      "Use 'rulemaker configure show' for crmsh syntax or XML."
    })
public final class ConfigCommand extends ClusterQueryCommand implements Callable<Integer> {
  @Mixin private LiveSession session;

  @Option(names = "--full", description = "Show constraint IDs.")
  private boolean ids;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "SECTION",
      description =
          "Section to show: resource, stonith, level, group, constraint, location, order,"
              + " colocation, ticket, property, defaults, op-defaults, alert or tag.")
  private String section;

  @Parameters(
      index = "1..*",
      paramLabel = "NAME",
      description = "Show only these resources, devices or properties.")
  private List<String> names = List.of();

  @Override
  public Integer call() throws CommandFailure {
    PcsPrinter printer = new PcsPrinter(new ConfigurationEdit(session.state().cib()).result());
    String text = section == null ? printer.all() : printer.section(section, names, ids);
    if (text == null) {
      throw new CommandFailure(
          ExitCodes.USAGE, "there is no section [" + section + "]; see 'rulemaker config --help'");
    }
    if (text.isEmpty() && !names.isEmpty()) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING,
          "there is no " + section + " " + names + "; 'rulemaker config' shows what there is");
    }
    if (!text.isEmpty()) {
      session.line(text.stripTrailing());
    }
    return ExitCodes.OK;
  }
}
