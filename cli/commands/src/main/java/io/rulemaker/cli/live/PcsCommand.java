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
        "ID AGENT [K=V…] [op NAME K=V…]… [meta K=V…] [clone|promotable [K=V…]] [--group G]"
            + " [--disabled]: create a resource with its recommended operations");
    RESOURCE.put("update", "ID [K=V…] [meta K=V…] [op NAME K=V…]…");
    RESOURCE.put("delete", "ID…: delete resources and their members");
    RESOURCE.put("group", "add G RESOURCE… [--before R|--after R], remove G RESOURCE…, delete G");
    RESOURCE.put("ungroup", "G [RESOURCE…]: remove members from a group");
    RESOURCE.put("clone", "RESOURCE [ID] [K=V…]: run a resource on several nodes");
    RESOURCE.put("promotable", "RESOURCE [ID] [K=V…]: create a promotable clone");
    RESOURCE.put("master", "[ID] RESOURCE [K=V…]: legacy name of promotable");
    RESOURCE.put("unclone", "CLONE|RESOURCE: remove the clone, keeping its resource");
    RESOURCE.put(
        "bundle",
        "create|update ID [container docker|podman image=… replicas=N] [network K=V…]"
            + " [port-map K=V…]… [storage-map K=V…]… [meta K=V…]: run a resource in containers");
    RESOURCE.put("op", "add|remove RESOURCE NAME [K=V…], defaults K=V…");
    RESOURCE.put("defaults", "K=V…: set default meta attributes");
  }

  private static final Map<String, String> SUBJECTS =
      Map.of(
          "constraint",
          "[location|order|colocation|ticket …], remove ID…: change constraints, such as"
              + " 'order start vip then start web', 'colocation add web with vip INFINITY',"
              + " 'location web prefers n1=50'",
          "stonith",
          "create ID AGENT [K=V…], update, delete, level add N NODE DEVICE…: change fence"
              + " devices",
          "alert",
          "create path=PROGRAM [id=ID] [options K=V…], recipient add ID value=V, update, remove:"
              + "  manage alert agents",
          "acl",
          "enable, disable, role create ID [read|write|deny xpath PATH|id ID]…, user|group create"
              + " NAME [ROLE…], role assign ROLE NAME, delete: manage access to the"
              + " configuration",
          "tag",
          "create ID RESOURCE…, update ID [add|remove RESOURCE…]…, remove ID…: name sets of"
              + " resources");

  @Mixin private ChangeSession session;
  @Spec private CommandSpec spec;

  @Parameters(arity = "0..*", paramLabel = "WORD")
  private List<String> words = List.of();

  /** Creates a top-level pcs-style command, such as {@code constraint} or {@code stonith}. */
  public static CommandLine subject(String name, IFactory factory) {
    return make(name, SUBJECTS.get(name), factory);
  }

  /** Adds the pcs-style subcommands to {@code resource}. */
  public static void addTo(CommandLine resource, IFactory factory) {
    RESOURCE.forEach((verb, form) -> resource.addSubcommand(verb, make(verb, form, factory)));
  }

  private static CommandLine make(String name, String form, IFactory factory) {
    CommandLine command = new CommandLine(PcsCommand.class, factory);
    command.setUnmatchedOptionsArePositionalParams(true); // --group G, and scores such as -50
    command.getCommandSpec().name(name).usageMessage().description(form.replace("%", "%%"));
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
