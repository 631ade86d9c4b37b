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
              "Define a resource. Syntax: ID AGENT|@TEMPLATE [params NAME=VALUE…] [meta"
                  + " NAME=VALUE…] [utilization NAME=VALUE…] [op ACTION interval=10s timeout=20s"
                  + " …]…"),
          entry("rsc_template", "Define a resource template, with the syntax of 'primitive'."),
          entry(
              "group",
              "Define a resource group. Syntax: ID MEMBER… [params NAME=VALUE…] [meta"
                  + " NAME=VALUE…]"),
          entry(
              "clone",
              "Define a clone, which runs a resource on several nodes. Syntax: ID RESOURCE"
                  + " [params NAME=VALUE…] [meta NAME=VALUE…]"),
          entry("ms", "Define a promotable clone. Syntax: ID RESOURCE [meta NAME=VALUE…]"),
          entry("master", "Define a promotable clone; same as 'ms'."),
          entry(
              "bundle",
              "Define a container bundle. Syntax: ID docker|podman|rkt image=… [network …"
                  + " port-mapping …] [storage storage-mapping …] [primitive ID] [meta"
                  + " NAME=VALUE…]"),
          entry(
              "location",
              "Define a location constraint. Syntax: ID RESOURCE SCORE: NODE, or ID RESOURCE rule"
                  + " SCORE: EXPRESSION. RESOURCE may also be a /PATTERN/ or a set such as { a b"
                  + " }."),
          entry(
              "colocation",
              "Define a colocation constraint. Syntax: ID SCORE: DEPENDENT[:ROLE] PRIMARY[:ROLE]."
                  + " Resource sets such as ( a b ) are also accepted."),
          entry(
              "order",
              "Define an ordering constraint. Syntax: ID [KIND:] FIRST[:ACTION] THEN[:ACTION]"
                  + " [symmetrical=BOOL]. Resource sets such as ( a b ) are also accepted."),
          entry(
              "rsc_ticket",
              "Make resources depend on a ticket. Syntax: ID TICKET: RESOURCE[:ROLE]…"
                  + " [loss-policy=POLICY]"),
          entry(
              "rsc_defaults",
              "Set default meta attributes for resources. Syntax: [ID:] [SCORE:] [rule"
                  + " EXPRESSION] NAME=VALUE…"),
          entry(
              "op_defaults",
              "Set defaults for operations, such as timeout. Syntax: [ID:] [SCORE:] [rule"
                  + " EXPRESSION] NAME=VALUE…"),
          entry(
              "node",
              "Define a node. Syntax: [ID:] NAME [attributes NAME=VALUE…] [utilization"
                  + " NAME=VALUE…]"),
          entry("tag", "Define a tag that names a set of objects. Syntax: ID: OBJECT…"),
          entry(
              "monitor",
              "Add a monitor operation to a resource. Syntax: RESOURCE[:ROLE] INTERVAL[:TIMEOUT]"),
          entry(
              "fencing_topology",
              "Define the order in which fence devices are tried. Syntax:"
                  + " [NODE:|attr:NAME=VALUE|pattern:REGEX] LEVEL…, where each LEVEL is a"
                  + " comma-separated list of devices."),
          entry(
              "alert",
              "Define an alert, a program that runs on cluster events. Syntax: ID PROGRAM"
                  + " [attributes NAME=VALUE…] [meta NAME=VALUE…] [to { RECIPIENT … }]"),
          entry(
              "role",
              "Define an ACL role. Syntax: ID read|write|deny xpath:PATH|ref:ID|tag:TAG|SHORTCUT …"),
          entry(
              "user",
              "Grant ACL roles or permissions to a user. Syntax: USER role:ROLE… [read|write|deny"
                  + " …]"),
          entry("acl_target", "Assign ACL roles to a user. Syntax: USER ROLE…"),
          entry("acl_group", "Assign ACL roles to a group. Syntax: GROUP ROLE…"),
          entry("xml", "Add a configuration object that is given as an XML element."));

  @Mixin private ChangeSession session;
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "1..*",
      paramLabel = "WORD",
      description = "Arguments in crmsh syntax, as described above.")
  private List<String> words;

  /** Adds a subcommand for each crmsh statement to {@code configure}. */
  public static void addTo(CommandLine configure, IFactory factory) {
    for (String verb : CrmshLoader.VERBS) {
      if (verb.equals("property")) {
        continue; // That is the task of 'property set'.
      }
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
