package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;

/** Reads the members of a group (CF-47). */
final class GroupReader {
  private GroupReader() {}

  /**
   * Reads the members.
   *
   * @param number the instance number of a cloned group; empty outside clones
   * @return whether the group is valid
   */
  static boolean read(Cluster cluster, Group group, String number) {
    for (Element child : group.config.definition().children()) {
      if (child.is("primitive")
          && ResourceReader.read(cluster, child, group, number) instanceof Primitive member) {
        group.members.add(member);
      }
    }
    if (group.members.isEmpty()) {
      cluster.error(
          group.config.definition(),
          "the group is ignored because it has no members",
          "add primitives, or remove the group");
      return false;
    }
    return true;
  }
}
