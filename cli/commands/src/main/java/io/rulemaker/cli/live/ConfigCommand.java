package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.ElementJson;
import io.rulemaker.cib.pcs.PcsPrinter;
import io.rulemaker.cib.pcs.PcsPrinter.Listing;
import java.util.List;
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
public final class ConfigCommand extends ClusterQueryCommand implements Runnable {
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
  public void run() {
    PcsPrinter printer = new PcsPrinter(Cibs.configuration(session.admin().state().cib()));
    Listing listing = section == null ? printer.all() : printer.section(section, names, ids);
    if (listing == null) {
      throw INVALID_ARGUMENT.exception(
          "Unknown section '%s'. See 'rulemaker config --help'.", section);
    }
    if (listing.text().isEmpty() && !names.isEmpty()) {
      throw NOT_FOUND.exception("No %s matches %s. See 'rulemaker config'.", section, names);
    }
    session.output.show(
        listing.elements().stream().map(ElementJson::new).toList(),
        listing.text().stripTrailing().lines().toList());
  }
}
