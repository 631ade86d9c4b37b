package io.rulemaker.cli.live;

import io.rulemaker.admin.ConfigurationChanges;
import io.rulemaker.cib.crmsh.CrmshLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs one crmsh statement as a command, such as {@code configure primitive …} (L-40). */
public final class DefineCommand extends ClusterChangeCommand implements Runnable {
  private static final Map<String, String> FORMS =
      Map.ofEntries(
          Map.entry(
              "primitive",
              "ID AGENT|@TEMPLATE [params K=V…] [meta K=V…] [utilization K=V…]"
                  + " [op NAME interval=10s timeout=20s …]…"),
          Map.entry("rsc_template", "ID AGENT … as primitive"),
          Map.entry("group", "ID MEMBER… [params K=V…] [meta K=V…]"),
          Map.entry("clone", "ID RESOURCE [params K=V…] [meta K=V…]"),
          Map.entry("ms", "ID RESOURCE [meta K=V…]: a promotable clone"),
          Map.entry(
              "bundle",
              "ID docker|podman|rkt image=… [network … port-mapping …] [storage storage-mapping …]"
                  + " [primitive ID] [meta K=V…]"),
          Map.entry(
              "location", "ID RESOURCE|/PATTERN/|{ R… } SCORE: NODE | rule SCORE: EXPRESSION"),
          Map.entry("colocation", "ID SCORE: DEPENDENT[:ROLE] PRIMARY[:ROLE], or sets: ( a b ) c"),
          Map.entry("order", "ID [KIND:] FIRST[:ACTION] THEN[:ACTION] [symmetrical=BOOL], or sets"),
          Map.entry("rsc_ticket", "ID TICKET: RESOURCE[:ROLE]… [loss-policy=POLICY]"),
          Map.entry("property", "NAME=VALUE…"),
          Map.entry("rsc_defaults", "[ID:] [SCORE:] [rule EXPRESSION] NAME=VALUE…"),
          Map.entry("op_defaults", "[ID:] [SCORE:] [rule EXPRESSION] NAME=VALUE…"),
          Map.entry("node", "[ID:] NAME [attributes K=V…] [utilization K=V…]"),
          Map.entry("tag", "ID: OBJECT…"),
          Map.entry("monitor", "RESOURCE[:ROLE] INTERVAL[:TIMEOUT]"),
          Map.entry("fencing_topology", "[NODE:|attr:K=V|pattern:RX] DEVICE[,DEVICE]… …"),
          Map.entry("alert", "ID PROGRAM [attributes K=V…] [meta K=V…] [to { RECIPIENT … }]"),
          Map.entry("master", "ID RESOURCE [meta K=V…]: as ms"),
          Map.entry("role", "ID read|write|deny xpath:PATH|ref:ID|tag:TAG|SHORTCUT …"),
          Map.entry("user", "USER role:ROLE… [read|write|deny …]"),
          Map.entry("acl_target", "USER ROLE…"),
          Map.entry("acl_group", "GROUP ROLE…"),
          Map.entry("xml", "ELEMENT"));

  @Mixin private ChangeSession session;
  @Spec private CommandSpec spec;

  @Parameters(arity = "1..*", paramLabel = "WORD")
  private List<String> words;

  /** Adds a subcommand for each crmsh statement to {@code configure}. */
  public static void addTo(CommandLine configure, IFactory factory) {
    for (String verb : CrmshLoader.VERBS) {
      CommandLine command = new CommandLine(DefineCommand.class, factory);
      command.setUnmatchedOptionsArePositionalParams(
          true); // scores such as -inf: look like options
      command.getCommandSpec().name(verb).usageMessage().description(FORMS.get(verb));
      configure.addSubcommand(verb, command);
    }
  }

  @Override
  public void run() {
    List<String> statement = new ArrayList<>(List.of(spec.name()));
    statement.addAll(words);
    session.apply(ConfigurationChanges.define(statement));
  }
}
