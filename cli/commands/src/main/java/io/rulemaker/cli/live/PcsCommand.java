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
        "Create a resource with its recommended operations: ID AGENT [K=V…] [op NAME K=V…]… [meta"
            + " K=V…] [clone|promotable [K=V…]] [--group GROUP] [--disabled]");
    RESOURCE.put("update", "Change a resource: ID [K=V…] [meta K=V…] [op NAME K=V…]…");
    RESOURCE.put("delete", "Delete resources and their members: ID…");
    RESOURCE.put(
        "group",
        "Change a group: add GROUP RESOURCE… [--before ID|--after ID], remove GROUP RESOURCE…, or"
            + " delete GROUP");
    RESOURCE.put("ungroup", "Remove members from a group: GROUP [RESOURCE…]");
    RESOURCE.put("clone", "Run a resource on several nodes: RESOURCE [ID] [K=V…]");
    RESOURCE.put("promotable", "Create a promotable clone: RESOURCE [ID] [K=V…]");
    RESOURCE.put("master", "Create a promotable clone (legacy syntax): [ID] RESOURCE [K=V…]");
    RESOURCE.put("unclone", "Remove a clone, but keep its resource: CLONE|RESOURCE");
    RESOURCE.put(
        "bundle",
        "Run a resource in containers: create|update ID [container docker|podman image=…"
            + " replicas=N] [network K=V…] [port-map K=V…]… [storage-map K=V…]… [meta K=V…]");
    RESOURCE.put("op", "Change operations: add|remove RESOURCE NAME [K=V…], or defaults K=V…");
    RESOURCE.put("defaults", "Set the default meta attributes of resources: K=V…");
  }

  private static final Map<String, String> SUBJECTS =
      Map.of(
          "constraint",
          "Manage constraints: location|order|colocation|ticket …, or remove ID…. Examples: 'order"
              + " start vip then start web', 'colocation add web with vip INFINITY', 'location web"
              + " prefers n1=50'.",
          "stonith",
          "Manage fence devices and levels: create ID AGENT [K=V…], update, delete, or level"
              + " add|delete N NODE DEVICE…",
          "alert",
          "Manage alert agents: create path=PROGRAM [id=ID] [options K=V…], recipient add ID"
              + " value=V, update, or remove",
          "acl",
          "Manage access control lists: enable, disable, role create ID [read|write|deny xpath"
              + " PATH|id ID]…, user|group create NAME [ROLE…], role assign ROLE NAME, or delete",
          "tag",
          "Manage resource tags: create ID RESOURCE…, update ID [add|remove RESOURCE…]…, or"
              + " remove ID…");

  @Mixin private ChangeSession session;
  @Spec private CommandSpec spec;

  @Parameters(arity = "0..*", paramLabel = "WORD", description = "Arguments in pcs syntax.")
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
