package io.rulemaker.cli.live;

import static java.util.Map.entry;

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
  /** The help text of each statement: its purpose and its syntax. */
  private static final Map<String, String> HELP =
      Map.ofEntries(
          entry(
              "primitive",
              "Define a resource: ID AGENT|@TEMPLATE [params K=V…] [meta K=V…] [utilization K=V…]"
                  + " [op NAME interval=10s timeout=20s …]…"),
          entry("rsc_template", "Define a resource template, with the syntax of 'primitive'."),
          entry("group", "Define a group: ID MEMBER… [params K=V…] [meta K=V…]"),
          entry("clone", "Define a clone: ID RESOURCE [params K=V…] [meta K=V…]"),
          entry("ms", "Define a promotable clone: ID RESOURCE [meta K=V…]"),
          entry("master", "Define a promotable clone; same as 'ms'."),
          entry(
              "bundle",
              "Define a container bundle: ID docker|podman|rkt image=… [network … port-mapping …]"
                  + " [storage storage-mapping …] [primitive ID] [meta K=V…]"),
          entry(
              "location",
              "Define a location constraint: ID RESOURCE|/PATTERN/|{ R… } SCORE: NODE | rule SCORE:"
                  + " EXPRESSION"),
          entry(
              "colocation",
              "Define a colocation constraint: ID SCORE: DEPENDENT[:ROLE] PRIMARY[:ROLE], or with"
                  + " resource sets such as ( a b ) c"),
          entry(
              "order",
              "Define an ordering constraint: ID [KIND:] FIRST[:ACTION] THEN[:ACTION]"
                  + " [symmetrical=BOOL], or with resource sets"),
          entry(
              "rsc_ticket",
              "Define a ticket constraint: ID TICKET: RESOURCE[:ROLE]… [loss-policy=POLICY]"),
          entry("property", "Set cluster properties: NAME=VALUE…"),
          entry("rsc_defaults", "Set resource defaults: [ID:] [SCORE:] [rule EXPRESSION] K=V…"),
          entry("op_defaults", "Set operation defaults: [ID:] [SCORE:] [rule EXPRESSION] K=V…"),
          entry("node", "Define a node: [ID:] NAME [attributes K=V…] [utilization K=V…]"),
          entry("tag", "Define a tag for a set of objects: ID: OBJECT…"),
          entry("monitor", "Add a monitor operation: RESOURCE[:ROLE] INTERVAL[:TIMEOUT]"),
          entry(
              "fencing_topology",
              "Define fencing levels: [NODE:|attr:K=V|pattern:REGEX] DEVICE[,DEVICE]… …"),
          entry(
              "alert",
              "Define an alert: ID PROGRAM [attributes K=V…] [meta K=V…] [to { RECIPIENT … }]"),
          entry(
              "role",
              "Define an ACL role: ID read|write|deny xpath:PATH|ref:ID|tag:TAG|SHORTCUT …"),
          entry("user", "Grant ACL roles or permissions: USER role:ROLE… [read|write|deny …]"),
          entry("acl_target", "Assign ACL roles to a user: USER ROLE…"),
          entry("acl_group", "Assign ACL roles to a group: GROUP ROLE…"),
          entry("xml", "Add a configuration object written in XML: ELEMENT"));

  @Mixin private ChangeSession session;
  @Spec private CommandSpec spec;

  @Parameters(arity = "1..*", paramLabel = "WORD", description = "Arguments of the statement.")
  private List<String> words;

  /** Adds a subcommand for each crmsh statement to {@code configure}. */
  public static void addTo(CommandLine configure, IFactory factory) {
    for (String verb : CrmshLoader.VERBS) {
      CommandLine command = new CommandLine(DefineCommand.class, factory);
      command.setUnmatchedOptionsArePositionalParams(
          true); // Scores such as -inf: would otherwise be parsed as options.
      command.getCommandSpec().name(verb).usageMessage().description(HELP.get(verb));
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
