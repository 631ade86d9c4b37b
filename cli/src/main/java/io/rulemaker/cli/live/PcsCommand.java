package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.pcs.PcsChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A configuration change in pcs syntax, such as {@code resource create …}. */
public final class PcsCommand extends ClusterChangeCommand implements Callable<Integer> {
  /** The pcs-style subcommands of {@code resource}, with their syntax descriptions. */
  private static final Map<String, String> RESOURCE = new LinkedHashMap<>();

  static {
    RESOURCE.put(
        "create",
        "ID AGENT [K=V…] [op NAME K=V…]… [meta K=V…] [clone|promotable [K=V…]] [--group G]"
            + " [--disabled]: a resource, with the operations that its agent advises");
    RESOURCE.put("update", "ID [K=V…] [meta K=V…] [op NAME K=V…]…");
    RESOURCE.put("delete", "ID…: deletes resources with all that they hold");
    RESOURCE.put("group", "add G RESOURCE… [--before R|--after R], remove G RESOURCE…, delete G");
    RESOURCE.put("ungroup", "G [RESOURCE…]: makes members resources of their own");
    RESOURCE.put("clone", "RESOURCE [ID] [K=V…]: runs it on several nodes");
    RESOURCE.put("promotable", "RESOURCE [ID] [K=V…]: a clone whose instances are promoted");
    RESOURCE.put("master", "[ID] RESOURCE [K=V…]: as promotable, in older words");
    RESOURCE.put("unclone", "CLONE|RESOURCE: keeps one instance");
    RESOURCE.put(
        "bundle",
        "create|update ID [container docker|podman image=… replicas=N] [network K=V…]"
            + " [port-map K=V…]… [storage-map K=V…]… [meta K=V…]: containers for a resource");
    RESOURCE.put("op", "add|remove RESOURCE NAME [K=V…], defaults K=V…");
    RESOURCE.put("defaults", "K=V…: meta-attributes of all resources that have none of their own");
  }

  private static final Map<String, String> SUBJECTS =
      Map.of(
          "constraint",
          "[location|order|colocation|ticket …], remove ID…: changes constraints, such as"
              + " 'order start vip then start web', 'colocation add web with vip INFINITY',"
              + " 'location web prefers n1=50'",
          "stonith",
          "create ID AGENT [K=V…], update, delete, level add N NODE DEVICE…: changes fence"
              + " devices",
          "alert",
          "create path=PROGRAM [id=ID] [options K=V…], recipient add ID value=V, update, remove:"
              + " programs that are told what happens",
          "acl",
          "enable, disable, role create ID [read|write|deny xpath PATH|id ID]…, user|group create"
              + " NAME [ROLE…], role assign ROLE NAME, delete: permissions to see and change the"
              + " configuration",
          "tag",
          "create ID RESOURCE…, update ID [add|remove RESOURCE…]…, remove ID…: names for several"
              + " resources");

  private static final List<String> CREATE = List.of("resource", "create");

  @Mixin private ChangeSession session;
  @Spec private CommandSpec spec;

  @Parameters(arity = "0..*", paramLabel = "WORD")
  private List<String> words = List.of();

  /** Creates a top-level pcs-style command, such as {@code constraint} or {@code stonith}. */
  static CommandLine subject(String name, IFactory factory) {
    return make(name, SUBJECTS.get(name), factory);
  }

  /** Adds the pcs-style subcommands to {@code resource}. */
  static void addTo(CommandLine resource, IFactory factory) {
    RESOURCE.forEach((verb, form) -> resource.addSubcommand(verb, make(verb, form, factory)));
  }

  private static CommandLine make(String name, String form, IFactory factory) {
    CommandLine command = new CommandLine(PcsCommand.class, factory);
    command.setUnmatchedOptionsArePositionalParams(true); // --group G, and scores such as -50
    command.getCommandSpec().name(name).usageMessage().description(form.replace("%", "%%"));
    return command;
  }

  @Override
  public Integer call() throws CommandFailure {
    List<String> all = new ArrayList<>();
    if (!SUBJECTS.containsKey(spec.name())) {
      all.add("resource");
    }
    all.add(spec.name());
    all.addAll(words);
    return session.change(
        (edit, state) -> {
          String said = PcsChange.apply(edit, all);
          boolean created = all.subList(0, Math.min(2, all.size())).equals(CREATE);
          if (created && !all.contains("--no-default-ops") && session.isLocalMember()) {
            advise(edit, new ConfigurationEdit(state.cib()));
          }
          return said;
        });
  }

  /** Adds the operations recommended by its agent to the new resource. */
  private void advise(ConfigurationEdit edit, ConfigurationEdit before) {
    try (InstalledAgents agents = InstalledAgents.standard()) {
      words.stream()
          .filter(word -> before.tree().findResource(word) == null)
          .map(edit.tree()::findResource)
          .filter(found -> found != null && found.is("primitive"))
          .findFirst()
          .ifPresent(resource -> RecommendedOperations.complete(agents, resource, words));
    }
  }
}
