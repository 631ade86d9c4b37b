package io.rulemaker.cli.live;

import io.rulemaker.admin.ConfigurationChanges;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A configuration change in pcs syntax, such as {@code resource create …}. */
public final class PcsCommand extends ClusterChangeCommand implements Runnable {
  /** The pcs-style subcommands of {@code resource}, with their syntax descriptions. */
  private static final Map<String, String> RESOURCE = new LinkedHashMap<>();

  static {
    RESOURCE.put(
        "create",
        "Create a resource with the operations that its agent recommends. Syntax: ID AGENT"
            + " [NAME=VALUE…] [op ACTION NAME=VALUE…]… [meta NAME=VALUE…] [clone|promotable"
            + " [NAME=VALUE…]] [--group GROUP] [--disabled]");
    RESOURCE.put(
        "update",
        "Change the parameters, meta attributes or operations of a resource. Syntax: ID"
            + " [NAME=VALUE…] [meta NAME=VALUE…] [op ACTION NAME=VALUE…]…");
    RESOURCE.put(
        "delete", "Delete resources, including the members of a group or clone. Syntax: ID…");
    RESOURCE.put(
        "group",
        "Manage a resource group. Syntax: add GROUP RESOURCE… [--before ID|--after ID], or"
            + " remove|delete GROUP [RESOURCE…], which keeps the resources");
    RESOURCE.put(
        "ungroup", "Remove resources from a group (default: all). Syntax: GROUP [RESOURCE…]");
    RESOURCE.put(
        "clone",
        "Clone a resource so that it runs on several nodes. Syntax: RESOURCE [ID] [NAME=VALUE…]");
    RESOURCE.put("promotable", "Create a promotable clone. Syntax: RESOURCE [ID] [NAME=VALUE…]");
    RESOURCE.put(
        "master",
        "Create a promotable clone, as older pcs versions do. Syntax: [ID] RESOURCE [NAME=VALUE…]");
    RESOURCE.put("unclone", "Remove a clone, but keep its resource. Syntax: CLONE|RESOURCE");
    RESOURCE.put(
        "bundle",
        "Run a resource in containers. Syntax: create|update ID [container docker|podman image=…"
            + " replicas=N] [network NAME=VALUE…] [port-map NAME=VALUE…]… [storage-map"
            + " NAME=VALUE…]… [meta NAME=VALUE…]");
    RESOURCE.put(
        "op",
        "Manage resource operations and their defaults. Syntax: add|remove RESOURCE ACTION"
            + " [NAME=VALUE…], or defaults NAME=VALUE…");
    RESOURCE.put("defaults", "Set the default meta attributes of resources. Syntax: NAME=VALUE…");
  }

  private static final Map<String, String> SUBJECTS =
      Map.of(
          "constraint",
          "Manage constraints in pcs syntax. Subcommands: location, order, colocation, ticket and"
              + " remove. Examples: 'order start vip then start web', 'colocation add web with"
              + " vip INFINITY', 'location web prefers n1=50'.",
          "stonith",
          "Manage fence devices and fencing levels in pcs syntax. Subcommands: 'create ID AGENT"
              + " [NAME=VALUE…]', 'update', 'delete' and 'level add|delete LEVEL NODE DEVICE…'.",
          "alert",
          "Manage alert agents in pcs syntax. Subcommands: 'create path=PROGRAM [id=ID] [options"
              + " NAME=VALUE…]', 'recipient add ID value=RECIPIENT', 'update' and 'remove'.",
          "acl",
          "Manage access control lists in pcs syntax. Subcommands: 'enable', 'disable', 'role"
              + " create ID [read|write|deny xpath PATH|id ID]…', 'user|group create NAME"
              + " [ROLE…]', 'role assign ROLE NAME' and 'role|user|group delete'.",
          "tag",
          "Manage resource tags in pcs syntax. Subcommands: 'create ID RESOURCE…', 'update ID"
              + " [add|remove RESOURCE…]…' and 'remove ID…'.");

  @Mixin private ChangeSession session;
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..*",
      paramLabel = "WORD",
      description = "Arguments in pcs syntax, as described above.")
  private List<String> words = List.of();

  /** Creates a top-level pcs-style command, such as {@code constraint} or {@code stonith}. */
  public static CommandLine subject(String name, IFactory factory) {
    return make(name, SUBJECTS.get(name), factory);
  }

  public static void addTo(CommandLine resource, IFactory factory) {
    RESOURCE.forEach((verb, form) -> resource.addSubcommand(verb, make(verb, form, factory)));
  }

  private static CommandLine make(String name, String form, IFactory factory) {
    CommandLine command = new CommandLine(PcsCommand.class, factory);
    // Accept --group G and scores such as -50.
    command.setUnmatchedOptionsArePositionalParams(true);
    command.getCommandSpec().name(name).usageMessage().description(form);
    return command;
  }

  @Override
  public void run() {
    List<String> all =
        new ArrayList<>(SUBJECTS.containsKey(spec.name()) ? List.of() : List.of("resource"));
    all.add(spec.name());
    all.addAll(words);
    session.apply(ConfigurationChanges.pcs(all));
  }
}
