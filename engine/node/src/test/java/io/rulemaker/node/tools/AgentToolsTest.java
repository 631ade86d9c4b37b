package io.rulemaker.node.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the tools that agents call, invoking them the way agents do. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class AgentToolsTest {
  private static final String CIB =
      """
<cib admin_epoch="0" epoch="7" num_updates="3" validate-with="pacemaker-4.0"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled"
 value="true"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"><instance_attributes id="a"><nvpair id="a1" name="rack"
 value="r 1"/></instance_attributes></node><node id="2" uname="n2"/></nodes>
<resources><clone id="dbs"><meta_attributes id="dm"><nvpair id="dm1" name="notify"
 value="true"/><nvpair id="dm2" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="x" type="y"/></clone></resources>
<constraints/></configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member"
 expected="member"><lrm id="1"><lrm_resources><lrm_resource id="db" class="ocf" provider="x"
 type="y"><lrm_rsc_op id="db_last_0" operation="promote" operation_key="db_promote_0"
 call-id="3" rc-code="0" op-status="0" interval="0"
 transition-key="1:1:0:a" transition-magic="0:0;1:1:0:a"/></lrm_resource></lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="s">
<nvpair id="s1" name="master-db" value="5"/>
<nvpair id="s2" name="fail-count-db#monitor_10000" value="2"/>
<nvpair id="s3" name="fail-count-db#start_0" value="INFINITY"/>
</instance_attributes></transient_attributes></node_state></status></cib>
""";

  @TempDir Path directory;
  private final List<Command> commands = new CopyOnWriteArrayList<>();
  private volatile Executor background = Runnable::run;
  private volatile int rejections;
  private Element cib;
  private AgentTools tools;

  private record ToolOutput(int exitCode, String output) {}

  @BeforeEach
  void open() throws Exception {
    cib = CibReader.parse(CIB, "test");
    MemberClient member = this::ask;
    Admin admin = new Admin(member.connection(), Caller.local());
    tools =
        new AgentTools(
            directory.resolve("tools"),
            directory.resolve("pipes"),
            new ToolCommands("n1", admin, task -> background.execute(task))::run);
    tools.start();
  }

  @AfterEach
  void close() throws IOException {
    tools.close();
  }

  private void ask(Command command, Consumer<Reply> answer) {
    if (command instanceof Command.Query) {
      answer.accept(
          new Reply.State(
              "n1", "n2", 65, true, List.of("n2", "n1"), true, cib, List.of(), List.of()));
    } else if (rejections > 0) {
      rejections--;
      answer.accept(new Reply.Refused(Reply.Kind.NO_LEADER, "no leader"));
    } else {
      commands.add(command);
      answer.accept(new Reply.Done(""));
    }
  }

  /** Runs a tool with the agent environment, merging standard output and standard error. */
  private ToolOutput run(String... words) throws Exception {
    List<String> command = new ArrayList<>(List.of(words));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(AgentTools.environment(directory.resolve("tools")));
    builder.environment().put("OCF_RESOURCE_INSTANCE", "db");
    command.set(0, directory.resolve("tools").resolve(words[0]).toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(process.waitFor(60, TimeUnit.SECONDS));
    return new ToolOutput(process.exitValue(), output);
  }

  @Test
  void reportsControllerStatusOnlyForConnectedNodes() throws Exception {
    assertEquals(
        new ToolOutput(0, "Controller on n2 in state S_IDLE: ok\n"), run("crmadmin", "-S", "n2"));
    assertEquals(new ToolOutput(102, "Node n3 is not connected.\n"), run("crmadmin", "-S", "n3"));
  }

  @Test
  void cibadminPrintsMembershipStatesInsteadOfTimestamps() throws Exception {
    cib.child("status").child("node_state").set("in_ccm", "1700000000").set("crmd", "0");

    String output = run("cibadmin", "-Q").output();

    assertTrue(output.contains("in_ccm=\"true\" crmd=\"offline\""), output);
  }

  @Test
  void doesNotContactClusterWhenCibFileIsSet() throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            directory.resolve("tools/cibadmin").toString(),
            "-C",
            "-X",
            "<rsc_location id='l' rsc='dbs' node='n1' score='1'/>");
    builder.environment().put("CIB_file", "copy.xml");
    builder.environment().put("RULEMAKER_LAUNCHER", "echo");

    String call = builder.start().inputReader(StandardCharsets.UTF_8).readLine();

    assertTrue(call.startsWith("cibadmin -C -X <rsc_location"), call);
    assertEquals(List.of(), commands);
  }

  @Test
  void setsPromotionScore() throws Exception {
    for (String[] call :
        new String[][] {
          {"crm_master", "-l", "reboot", "-v", "10"},
          {"crm_attribute", "--promotion", "-v", "10"},
          {"crm_attribute", "-p", "-v10"},
          {"crm_attribute", "-l", "reboot", "--name=master-db", "--update", "10", "-N", "n1"}
        }) {
      commands.clear();
      assertEquals(new ToolOutput(0, ""), run(call));
      assertEquals(
          List.of(new Command.SubmitEvent(new Event.AttributeChanged("n1", "master-db", "10"))),
          commands);
    }
  }

  @Test
  void skipsUpdateThatChangesNothing() throws Exception {
    assertEquals(new ToolOutput(0, ""), run("crm_master", "-l", "reboot", "-v", "5"));
    assertEquals(new ToolOutput(0, ""), run("attrd_updater", "-n", "pingd", "-D"));
    assertEquals(List.of(), commands);
  }

  @Test
  void removesPromotionScore() throws Exception {
    assertEquals(new ToolOutput(0, ""), run("crm_attribute", "--promotion", "-D"));
    assertEquals(
        List.of(new Command.SubmitEvent(new Event.AttributeChanged("n1", "master-db", null))),
        commands);
  }

  @Test
  void incrementsNumericAttributeValue() throws Exception {
    assertEquals(new ToolOutput(0, ""), run("attrd_updater", "-n", "master-db", "-U", "value++"));
    assertEquals(
        new ToolOutput(0, ""), run("attrd_updater", "-n", "master-db", "-U", "value+=INFINITY"));
    assertEquals(
        List.of(
            new Command.SubmitEvent(new Event.AttributeChanged("n1", "master-db", "6")),
            new Command.SubmitEvent(new Event.AttributeChanged("n1", "master-db", "INFINITY"))),
        commands);
  }

  @Test
  void retriesWhileThereIsNoLeader() throws Exception {
    rejections = 2;
    assertEquals(new ToolOutput(0, ""), run("attrd_updater", "-n", "pingd", "-U", "1000"));
    assertEquals(1, commands.size());
  }

  @Test
  void sendsDelayedUpdateAsDampenCommand() throws Exception {
    assertEquals(new ToolOutput(0, ""), run("attrd_updater", "-n", "pingd", "-U", "0", "-d", "2s"));
    assertEquals(
        List.of(new Command.Dampen(new Event.AttributeChanged("n1", "pingd", "0"), 2000)),
        commands);
  }

  @Test
  void sendsOnlyLatestDampenedUpdateInBackground() throws Exception {
    List<Runnable> queued = new CopyOnWriteArrayList<>();
    background = queued::add;
    assertEquals(new ToolOutput(0, ""), run("attrd_updater", "-n", "pingd", "-U", "0", "-d", "2s"));
    assertEquals(new ToolOutput(0, ""), run("attrd_updater", "-n", "pingd", "-U", "9", "-d", "2s"));
    assertEquals(List.of(), commands);

    queued.forEach(Runnable::run);

    assertEquals(
        List.of(new Command.Dampen(new Event.AttributeChanged("n1", "pingd", "9"), 2000)),
        commands);
  }

  @Test
  void storesPermanentAttributeInConfiguration() throws Exception {
    assertEquals(
        new ToolOutput(0, ""), run("crm_attribute", "-l", "forever", "-n", "rack", "-v", "a b\nc"));
    Command.ChangeConfiguration change = (Command.ChangeConfiguration) commands.get(0);
    assertEquals("0.7", change.expected());
    assertEquals("configuration", change.configuration().name());
    assertTrue(CibWriter.write(change.configuration()).contains("a b&#10;c"), change.what());
  }

  @Test
  void printsValuesOfQueriedAttributes() throws Exception {
    assertEquals(new ToolOutput(0, "5\n"), run("crm_master", "-G", "-q"));
    assertEquals(
        new ToolOutput(0, "scope=nodes  name=rack value=r 1\n"),
        run("crm_attribute", "-l", "forever", "-n", "rack", "-G"));
    assertEquals(
        new ToolOutput(0, "name=\"master-db\" host=\"n1\" value=\"5\"\n"),
        run("attrd_updater", "-Q", "-n", "master-db"));
    assertEquals(105, run("attrd_updater", "-Q", "-n", "nothing").exitCode());
    assertEquals(new ToolOutput(0, "9\n"), run("crm_attribute", "-n", "x", "-G", "-q", "-d", "9"));
    assertEquals(
        new ToolOutput(0, "true\n"),
        run("crm_attribute", "--type=crm_config", "--name=stonith-enabled", "--query", "--quiet"));
    assertEquals(new ToolOutput(0, "INFINITY\n"), run("crm_failcount", "-r", "db", "-G", "-q"));
  }

  @Test
  void reportsMembershipAndQuorum() throws Exception {
    assertEquals(new ToolOutput(0, "n1\n"), run("crm_node", "-n"));
    assertEquals(new ToolOutput(0, "1\n"), run("crm_node", "-q"));
    assertEquals(new ToolOutput(0, "n2 n1\n"), run("crm_node", "-p"));
    assertEquals(new ToolOutput(0, "1 n1 member\n2 n2 member"), run("crm_node", "-l"));
    assertTrue(run("cibadmin", "-Q").output().contains("<nodes>"));
  }

  /** Checks the XML attributes that the agents of replicated databases parse. */
  @Test
  void printsStatusXmlInTheFormatThatAgentsParse() throws Exception {
    for (String[] call :
        new String[][] {
          {"crm_mon", "-1", "--output-as=xml"}, {"crm_mon", "-1X"}, {"crm_mon", "-r", "--as-xml"}
        }) {
      ToolOutput status = run(call);
      assertEquals(0, status.exitCode(), status.output());
      assertTrue(
          status
              .output()
              .lines()
              .anyMatch(l -> l.matches(".*<node name=\"n1\" .* online=\"true\".*")));
      assertTrue(
          status
              .output()
              .lines()
              .anyMatch(
                  l ->
                      l.matches(
                          ".*resource.*id=\"db\".*role=\"(Promoted|Master)\".*active=\"true\""
                              + ".*orphaned=\"false\".*failed=\"false\".*")),
          status.output());
    }
    assertEquals(64, run("crm_mon", "--output-as=html").exitCode());
  }

  @Test
  void crmResourceReadsAndUpdatesResources() throws Exception {
    assertEquals(
        new ToolOutput(0, "true\n"),
        run("crm_resource", "--resource", "db:0", "--meta", "--get-parameter", "notify"));
    assertEquals(
        new ToolOutput(0, "resource db is running on: n1 Master\n"),
        run("crm_resource", "-r", "db", "-W"));
    assertTrue(run("crm_resource", "-O", "-N", "n1").output().endsWith("rc=0): complete\n"));
    assertEquals(105, run("crm_resource", "-Q", "-r", "db", "-z", "-g", "cpu").exitCode());
    assertEquals(0, run("crm_resource", "-r", "db", "-z", "-p", "cpu", "-v", "4").exitCode());
    assertTrue(lastConfiguration().contains("name=\"cpu\" value=\"4\""));
  }

  @Test
  void crmResourceCleansUpTheNodeGivenAsHost() throws Exception {
    assertEquals(new ToolOutput(0, ""), run("crm_resource", "-C", "-r", "db", "-H", "n2"));
    assertEquals(
        List.of(new Command.SubmitEvent(new Event.HistoryCleared("db", "n2", true))), commands);
  }

  @Test
  void changesClusterPropertiesAndUtilization() throws Exception {
    String[] option = {"crm_attribute", "-t", "crm_config", "-n", "db_REPL", "-s", "repl"};
    assertEquals(
        new ToolOutput(0, ""),
        run(Stream.concat(Stream.of(option), Stream.of("-v", "n1")).toArray(String[]::new)));
    assertTrue(lastConfiguration().contains("<cluster_property_set id=\"repl\">"));
    assertEquals(
        0,
        run("crm_attribute", "-t", "nodes", "-N", "n1", "-z", "-n", "cpu", "-v", "8").exitCode());
    assertTrue(lastConfiguration().contains("<utilization id=\"nodes-1-utilization\">"));
  }

  @Test
  void privateOptionCreatesPrivateAttribute() throws Exception {
    String[] set = {
      "attrd_updater", "--private", "--lifetime", "reboot", "--name", "lsn", "--update", "7"
    };
    assertEquals(new ToolOutput(0, ""), run(set));
    assertEquals(
        List.of(new Command.SubmitEvent(new Event.AttributeChanged("n1", "lsn", "7", true))),
        commands);
  }

  @Test
  void queriesCibByXpathAndScope() throws Exception {
    ToolOutput found = run("cibadmin", "-Q", "--xpath", "//node_state//nvpair[@name='master-db']");
    assertEquals("<nvpair id=\"s1\" name=\"master-db\" value=\"5\"/>", found.output().strip());
    assertEquals(
        2,
        run("cibadmin", "-Q", "-A", "//node")
            .output()
            .lines()
            .filter(l -> l.contains("<node "))
            .count());
    assertEquals(105, run("cibadmin", "-Q", "-A", "//nothing").exitCode());
    assertEquals(64, run("cibadmin", "-Q", "-A", "//[").exitCode());
    assertTrue(run("cibadmin", "-Q", "-o", "nodes").output().startsWith("<nodes>"));
  }

  @Test
  void createsConstraintThatBansOutdatedReplica() throws Exception {
    String ban =
        "<rsc_location rsc=\"dbs\" id=\"drbd-fence\"><rule role=\"Master\" score=\"-INFINITY\""
            + " id=\"r\"><expression attribute=\"#uname\" operation=\"ne\" value=\"n1\""
            + " id=\"e\"/></rule></rsc_location>";
    assertEquals(new ToolOutput(0, ""), run("cibadmin", "-C", "-o", "constraints", "-X", ban));
    assertTrue(lastConfiguration().contains("drbd-fence"));
    commands.clear();
    assertEquals(
        new ToolOutput(0, ""),
        run("cibadmin", "-D", "-X", ban)); // deleting a constraint that does not exist is a no-op
    assertEquals(List.of(), commands);
    assertEquals(64, run("cibadmin", "-C", "-X", "<primitive id=\"x\"/>").exitCode());
  }

  @Test
  void printsTransitionSummary() throws Exception {
    assertTrue(run("crm_simulate", "-Ls").output().startsWith("Transition Summary:\n"));
  }

  private String lastConfiguration() {
    Command.ChangeConfiguration last =
        (Command.ChangeConfiguration) commands.get(commands.size() - 1);
    return CibWriter.write(last.configuration());
  }

  @ParameterizedTest
  @CsvSource({
    "crm_attribute -l rebot -n rack -v 2, invalid --lifetime 'rebot'",
    "crm_standby -l rebot -v on, invalid --lifetime 'rebot'",
    "crm_attribute -t stauts -n rack -v 2, invalid --type 'stauts'",
    "crm_attribute -t crm_config -l reboot -n maintenance-mode -v true, always permanent",
    "crm_attribute -z -l reboot -n cpu -v 2, always permanent"
  })
  void makesNoPermanentChangeForInvalidLifetimeOrType(String call, String error) throws Exception {
    ToolOutput refused = run(call.split(" "));

    assertEquals(List.of(), commands);
    assertEquals(64, refused.exitCode());
    assertTrue(refused.output().contains(error), refused.output());
  }

  @Test
  void rejectsUnknownOption() throws Exception {
    ToolOutput refused = run("crm_attribute", "--frobnicate");
    assertEquals(64, refused.exitCode());
    assertEquals(1, refused.output().lines().count());
  }

  @Test
  void exitsWithNotConnectedWhenServiceIsDown() throws Exception {
    tools.close();
    assertEquals(102, run("crm_node", "-n").exitCode());
    open(); // Reopen the tools, because the teardown closes them.
  }
}
