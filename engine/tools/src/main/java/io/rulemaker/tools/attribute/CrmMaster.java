package io.rulemaker.tools.attribute;

import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** {@code crm_master}: reads and changes a promotion score, which is permanent by default. */
@CommandLine.Command(description = "Read and change the promotion score of a resource.")
public final class CrmMaster extends AttributeTool {
  @Option(
      names = {"-r", "--resource"},
      paramLabel = "ID",
      description =
          "Resource whose promotion score to read or change (default: the resource of the"
              + " calling agent).")
  private String resource;

  @Override
  PairSelector selector(Section section, KnownNode target) {
    return new PairSelector(section, target, false, null, id, "master-" + resource);
  }

  @Override
  protected ExitStatus run() {
    resource =
        resourceOrCaller(resource)
            .orElseThrow(() -> ExitStatus.ERROR.exception("No resource specified"));
    return perform(command(section(Section.NODES)), null);
  }
}
