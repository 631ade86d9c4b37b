package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.CommandFactory;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Walks the command tree, and verifies that each command that needs only a cluster connection
 * prints one JSON document. Commands that change the cluster are run as dry runs.
 */
@Tag("system")
class JsonOutputTest {
  private static final String GROUPS =
      "(status|resource|node|property|configure|fence|incident|integration|ticket|agent"
          + "|recipe|quorum|policy|simulate|explain|verify|survive)( .*)?";

  /** The commands that need a host, a terminal, installed agents or a network. */
  private static final String NEEDS_MORE =
      "node (run|output)|configure edit|fence check|integration test" + "|policy (lsp|test|trace)";

  /** The arguments of the commands that require some, by a pattern of their names. */
  private static final String ARGUMENTS =
      """
      resource (where|start|stop|manage|unmanage|restart|clear|refresh|move|ban) = web
      resource (param|meta) = db a=1
      resource release = db n2 --force
      node (standby|online|maintenance|ready)|fence node = n2
      node attribute = n2 a=1
      fence confirm = n4 --force
      property set = batch-limit=1
      property unset = cluster-name
      configure (load|replace) = DIR/a.crm
      configure save = crmsh -
      configure delete = db
      configure rename = db other --force
      configure (primitive|rsc_template) = x lsb:x
      configure (group|clone|ms|master|tag) = x db
      configure bundle = x docker image=i
      configure location = x db 1: n1
      configure (colocation|order) = x inf: db web
      configure rsc_ticket = x U: db
      configure (rsc_defaults|op_defaults) = a=1
      configure (node|user|acl_target|acl_group) = x
      configure monitor = db 10s
      configure fencing_topology = n1: db --force
      configure alert = x /bin/true
      configure role = x read xpath:/cib
      configure xml = <tag id='x'><obj_ref id='db'/></tag>
      integration add = other webhook url=https://localhost/
      ticket (grant|revoke|standby|activate) = T
      recipe show = web
      agent show = lsb
      recipe apply = web ip=10.0.0.9 name=w
      policy (load|try|check) = DIR/a.drl
      policy remove = a.drl
      policy init = DIR/project
      incident export = --out DIR/incident
      explain = --live db
      simulate|verify|survive = --live
      """;

  @TempDir Path directory;
  private final FakeCluster cluster = new FakeCluster();

  @TestFactory
  Stream<DynamicTest> everyCommandPrintsOneJsonDocument() throws IOException {
    Files.writeString(directory.resolve("a.crm"), "primitive x lsb:x\nproperty stonith-enabled=0");
    Files.writeString(directory.resolve("a.drl"), "package site;");
    json("configure node n4");
    json("integration add hook webhook url=https://localhost/");
    json("policy load DIR/a.drl");
    assertEquals("a.drl", json("policy list").at("/0/name").asText());

    PrintWriter nowhere = new PrintWriter(new StringWriter());
    CommandFactory factory = new CommandFactory(new Console(nowhere, nowhere), member -> null);
    CommandLine root = new CommandLine(CommandSpec.create().name("rulemaker"), factory);
    CommandRegistry.addTo(root, new String[0], Map.of(), factory);
    return leaves(root)
        .filter(spec -> name(spec).matches(GROUPS) && !name(spec).matches(NEEDS_MORE))
        .map(spec -> dynamicTest(name(spec), () -> check(spec)));
  }

  private void check(CommandSpec spec) throws IOException {
    String command = name(spec) + arguments(name(spec));
    if (spec.findOption("--dry-run") == null) {
      json(command);
    } else {
      cluster.receivedCommands.clear();
      assertTrue(json(command + " --dry-run").at("/prediction/diff").isArray(), command);
      assertEquals(List.of(), cluster.receivedCommands);
    }
  }

  private static String arguments(String name) {
    return ARGUMENTS
        .lines()
        .map(line -> line.split(" = "))
        .filter(entry -> name.matches(entry[0]))
        .map(entry -> " " + entry[1])
        .findFirst()
        .orElse("");
  }

  private JsonNode json(String command) throws IOException {
    String[] words =
        Stream.of((command + " --output-as=json").split(" "))
            .map(word -> word.replace("DIR", directory.toString()))
            .toArray(String[]::new);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Main.run(words, new Console(new PrintWriter(out), new PrintWriter(err)), any -> cluster);
    assertTrue(code <= ExitCodes.PROBLEM_FOUND, command + ": " + err);
    JsonNode document =
        new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .readTree(out.toString());
    assertTrue(document.isContainerNode(), command + ": " + out + err);
    return document;
  }

  private static Stream<CommandSpec> leaves(CommandLine command) {
    return command.getSubcommands().isEmpty()
        ? Stream.of(command.getCommandSpec())
        : command.getSubcommands().values().stream().distinct().flatMap(JsonOutputTest::leaves);
  }

  private static String name(CommandSpec spec) {
    return spec.qualifiedName().substring("rulemaker ".length());
  }
}
