package io.rulemaker.tools.attribute;

import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import picocli.CommandLine;

/** {@code crm_standby}: reads and changes the attribute that keeps resources off a node. */
@CommandLine.Command(description = "Read and change the standby mode of a node.")
public final class CrmStandby extends AttributeTool {

  @Override
  PairSelector selector(Section section, KnownNode target) {
    return new PairSelector(section, target, false, null, id, "standby");
  }

  /**
   * If no lifetime is given, queries and deletions apply to both the permanent and the transient
   * value.
   */
  @Override
  protected ExitStatus run() {
    AttributeCommand command = command(section(Section.NODES));
    if (lifetime != null || action == Action.UPDATE) {
      return perform(command, null);
    }
    if (action == Action.DELETE) {
      command.delete();
    } else if (!command.find(name -> true).isEmpty()) {
      return perform(command, null);
    }
    return perform(command(Section.STATUS), "off");
  }
}
