package io.rulemaker.cli.live;

import io.rulemaker.admin.ConfigurationChanges;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code configure} subcommands that delete or rename objects given by ID. */
@Command(name = "configure")
public final class ConfigureIds extends ClusterChangeCommand {

  @Command(
      name = "delete",
      description =
          "Delete objects by ID. Also deletes constraints that are left without resources. Deleting"
              + " a group or clone keeps the resources in it.")
  static void delete(
      @Mixin ChangeSession session,
      @Parameters(
              arity = "1..*",
              paramLabel = "ID",
              description =
                  "IDs of the resources, constraints, integrations or other objects, or names"
                      + " of nodes. To remove a member, use 'cluster remove' instead.")
          List<String> ids) {
    session.apply(ConfigurationChanges.delete(ids));
  }

  @Command(
      name = "rename",
      description = {
        "Change the ID of an object and all references to it.",
        "A resource must be stopped first, because the cluster treats it as a different resource"
            + " under its new ID."
      })
  static void rename(
      @Mixin ChangeSession session,
      @Parameters(index = "0", paramLabel = "ID", description = "ID of the object to rename.")
          String id,
      @Parameters(index = "1", paramLabel = "NEW-ID", description = "New ID of the object.")
          String newId) {
    session.apply(ConfigurationChanges.rename(id, newId));
  }
}
