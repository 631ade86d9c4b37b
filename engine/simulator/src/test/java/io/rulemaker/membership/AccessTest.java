package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.acl.AccessControl;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the leader checks ACLs in the same step that executes the command (L-37). */
class AccessTest {
  private static final String LISTS =
      """
      <acls>
        <acl_role id='see'><acl_permission id='p1' kind='read' xpath='/cib'/></acl_role>
        <acl_role id='web'>
          <acl_permission id='p2' kind='write' reference='db'/>
          <acl_permission id='p3' kind='write' xpath="//node_state[@uname='b']"/>
          <acl_permission id='p6' kind='deny' xpath="//nvpair[@name='password']"/>
        </acl_role>
        <acl_role id='all'><acl_permission id='p4' kind='write' xpath='/cib'/></acl_role>
        <acl_target id='reader'><role id='see'/></acl_target>
        <acl_target id='webmaster'><role id='see'/><role id='web'/></acl_target>
        <acl_group id='admins'><role id='all'/></acl_group>
      </acls>
      """;

  private static final String PARAMETERS =
      """
      <instance_attributes id='s'>
        <nvpair id='secret' name='password' value='sesame'/></instance_attributes>
      <operations>
      """;

  private static final String LARGE = "x".repeat(100_000);
  private static final List<String> USERS = List.of("nobody", "reader", "webmaster", "admin");

  static ScriptedCluster cluster() {
    return cluster(LISTS);
  }

  /** Returns a cluster that has the given ACLs enabled and a password in its configuration. */
  static ScriptedCluster cluster(String lists) {
    String cib =
        ScriptedCluster.cib(true)
            .replace("<nvpair id=\"o1\"", "<nvpair id='o2' name='enable-acl' value='true'/>$0")
            .replace("$0", "<nvpair id=\"o1\"")
            .replace("<operations>", PARAMETERS)
            .replace("</configuration>", lists + "</configuration>");
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    return cluster;
  }

  private static List<String> groups(String user) {
    return user.equals("admin") ? List.of("admins") : List.of("users");
  }

  static Command by(String user, Command command) {
    return new Command.OnBehalfOf(user, groups(user), command);
  }

  static String text(ScriptedCluster cluster) {
    return ScriptedCluster.text(configuration(cluster));
  }

  private static Element configuration(ScriptedCluster cluster) {
    return cluster.machine("a").state().cib().child("configuration").copy();
  }

  /** Returns the part of the CIB that a user can see. */
  static Element seen(ScriptedCluster cluster, String user) {
    Element cib = cluster.machine("a").state().cib();
    return AccessControl.of(cib, user, groups(user))
        .readable(cib)
        .orElse(cib)
        .child("configuration");
  }

  private static Element changed(
      ScriptedCluster cluster, String id, String attribute, String value) {
    return changed(configuration(cluster), id, attribute, value);
  }

  private static Element changed(Element shown, String id, String attribute, String value) {
    Element configuration = shown.copy();
    configuration.walk(
        element -> {
          if (id.equals(element.id())) {
            element.set(attribute, value);
          }
        });
    return configuration;
  }

  static Command change(Element configuration) {
    return new Command.ChangeConfiguration(null, configuration, "a change", "the test");
  }

  @Test
  void aclsNeverGrantWriteAccessToConsole() throws Exception {
    ScriptedCluster cluster = cluster();
    Element without = configuration(cluster);
    Element with = without.copy();
    new ConsoleSettings(7801, Map.of()).writeTo(with);
    assertInstanceOf(Reply.Refused.class, cluster.machine("a").answer(by("admin", change(with))));
    assertEquals(0, ConsoleSettings.of(configuration(cluster)).port());
    cluster.machine("a").answer(change(with));
    assertInstanceOf(Reply.Done.class, cluster.machine("a").answer(by("admin", change(without))));
    assertEquals(7801, ConsoleSettings.of(configuration(cluster)).port());
  }

  /** Returns one test case per command, in the form {@code description: permitted users}. */
  static Stream<String> commands() {
    return commandsByName(cluster(), "admin").keySet().stream();
  }

  private static Map<String, Command> commandsByName(ScriptedCluster cluster, String user) {
    Element shown = seen(cluster, user);
    Map<String, Command> commands = new LinkedHashMap<>();
    commands.put(
        "change a writable resource: webmaster admin",
        change(changed(shown, "db", "description", "new")));
    commands.put(
        "change another resource: admin", change(changed(shown, "power", "description", "new")));
    commands.put("change the ACLs: admin", change(changed(shown, "p1", "kind", "write")));
    commands.put(
        "attribute of a writable node: webmaster admin",
        new Command.SubmitEvent(new Event.AttributeChanged("b", "k", "v")));
    commands.put(
        "attribute of another node: admin",
        new Command.SubmitEvent(new Event.AttributeChanged("c", "k", "v")));
    commands.put(
        "dampened attribute: webmaster admin",
        new Command.Dampen(new Event.AttributeChanged("b", "d", "v"), 100));
    commands.put(
        "dampened attribute elsewhere: admin",
        new Command.Dampen(new Event.AttributeChanged("c", "d", "v"), 100));
    commands.put(
        "clean up: admin",
        new Command.SubmitEvent(new Event.HistoryCleared("nothing", null, true)));
    commands.put(
        "ticket: admin", new Command.SubmitEvent(new Event.TicketChanged("t", true, null)));
    commands.put("leave: ", new Command.SubmitEvent(new Event.ShutdownRequested("c")));
    commands.put("fence: ", new Command.FenceNow("c", "off"));
    commands.put("confirm: ", new Command.ConfirmDown("c"));
    commands.put("release: ", new Command.ReleaseResource("db", "c"));
    commands.put("clear the fencing history: ", new Command.ClearFencingHistory(null));
    commands.put(
        "report a failure: ", new Command.SubmitEvent(new Event.FailureReported("db", "a")));
    commands.put(
        "add a member: ",
        new Command.AddMembers(List.of(new Command.MemberAddress("d", List.of("10.0.0.4:7800")))));
    commands.put("remove a member: ", new Command.RemoveMember("c"));
    commands.put(
        "change the quorum settings: ", new Command.ChangeQuorum(Map.of("wait_for_all", "true")));
    commands.put("recover: ", new Command.Recover(List.of()));
    commands.put("leave: ", new Command.Leave("c"));
    commands.put("stop the cluster: ", new Command.StopCluster());
    commands.put("confirm a change: ", new Command.ConfirmChange());
    commands.put("enable a policy: ", new Command.EnablePolicy("site.drl"));
    commands.put("collect diagnostics: ", new Command.GetDiagnostics("c", 0, 1, 0));
    commands.put("check a watchdog: ", new Command.GetWatchdog("c"));
    commands.put("find missing agents: ", new Command.FindMissing("c", List.of(), List.of()));
    commands.put("record: ", new Command.GetRecording(0, 0, false));
    commands.put("history: ", new Command.GetVersions(null));
    commands.put("list incidents: ", new Command.GetIncidents(null));
    commands.put("query the state: ", new Command.Query());
    return commands;
  }

  @Test
  void testCasesCoverEveryCommandType() {
    Set<Class<?>> tried = new TreeSet<>((a, b) -> a.getName().compareTo(b.getName()));
    commandsByName(cluster(), "admin").values().forEach(command -> tried.add(command.getClass()));
    tried.add(Command.OnBehalfOf.class);
    Set<Class<?>> all = new TreeSet<>((a, b) -> a.getName().compareTo(b.getName()));
    all.addAll(List.of(Command.class.getPermittedSubclasses()));
    assertEquals(all, tried);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void authorizesEachCommandAccordingToAcls(String commandName) {
    List<String> allowed = new ArrayList<>();
    for (String user : USERS) {
      // Send the command to the leader, and to a follower that forwards it.
      for (String asked : List.of("a", "b")) {
        ScriptedCluster cluster = cluster();
        Command command = commandsByName(cluster, user).get(commandName);
        Reply reply = cluster.machine(asked).answer(by(user, command));
        cluster.run(10_000);
        assertTrue(cluster.machine("c").up());
        if (reply instanceof Reply.Done) {
          allowed.add(user);
        } else {
          assertEquals(Reply.Kind.DENIED, ((Reply.Refused) reply).kind(), reply.toString());
        }
      }
    }
    String names = commandName.substring(commandName.indexOf(": ") + 2);
    List<String> expected = new ArrayList<>();
    for (String user : names.isEmpty() ? new String[0] : names.split(" ")) {
      expected.addAll(List.of(user, user));
    }
    assertEquals(expected, allowed);
  }

  @Test
  void deniesRaisingAdminEpochToRestrictedUser() {
    ScriptedCluster cluster = cluster();
    ScriptedCluster.Machine leader = cluster.machine("a");
    Command raise =
        new Command.ChangeConfiguration(null, configuration(cluster).copy(), "raise", "reader")
            .withOverrides(false, 9);
    long request = leader.ask(by("reader", raise));
    cluster.until(() -> leader.reply(request) != null);
    assertTrue(((Reply.Refused) leader.reply(request)).text().contains("raise admin_epoch"));
  }

  /** The user guesses the version that another client's concurrent change will produce. */
  @Test
  void deniesUnauthorizedChangeWithGuessedVersion() {
    ScriptedCluster cluster = cluster();
    ScriptedCluster.Machine leader = cluster.machine("a");
    CibVersion now = CibVersion.of(leader.state().cib());
    String next = now.adminEpoch() + "." + (now.epoch() + 1);
    Element evil = changed(cluster, "power", "type", "Evil");
    long first = leader.ask(change(changed(cluster, "db", "description", "by root")));
    long second =
        leader.ask(by("reader", new Command.ChangeConfiguration(next, evil, "evil", "reader")));
    cluster.until(() -> leader.reply(first) != null && leader.reply(second) != null);
    assertInstanceOf(Reply.Done.class, leader.reply(first));
    assertEquals(Reply.Kind.DENIED, ((Reply.Refused) leader.reply(second)).kind());
    assertFalse(ScriptedCluster.text(configuration(cluster)).contains("Evil"));
  }

  @Test
  void doesNotRevealWhetherGuessOfHiddenValueIsCorrect() {
    ScriptedCluster cluster = cluster();
    List<Reply> answers = new ArrayList<>();
    for (String guess : List.of("sesame", "wrong")) {
      Element configuration = changed(cluster, "secret", "value", guess);
      answers.add(cluster.machine("a").answer(by("webmaster", change(configuration))));
    }
    assertEquals(answers.get(0), answers.get(1));
    assertEquals(Reply.Kind.DENIED, ((Reply.Refused) answers.get(0)).kind());
  }

  @Test
  void acceptsPolicyFromUserWhoCannotSeeTheWholeConfiguration() {
    ScriptedCluster cluster =
        cluster(
            LISTS
                .replace("reference='db'", "xpath='/cib'")
                .replace("<role id='see'/><role id='web'/>", "<role id='web'/>"));
    Element seen = seen(cluster, "webmaster");
    ConfiguredPolicies.put(seen, new PolicySource("empty.drl", "package site;"));
    Reply reply = cluster.machine("a").answer(by("webmaster", change(seen)));
    assertInstanceOf(Reply.Done.class, reply, reply::toString);
    assertTrue(text(cluster).contains("sesame") && text(cluster).contains("empty.drl"));
  }

  @Test
  void preservesHiddenElementsOnUpdate() {
    ScriptedCluster cluster = cluster();
    Element seen = changed(cluster, "db", "description", "new");
    seen.walk(
        element -> {
          if ("secret".equals(element.id())) {
            element.detach();
          }
        });
    assertInstanceOf(Reply.Done.class, cluster.machine("a").answer(by("webmaster", change(seen))));
    String text = ScriptedCluster.text(configuration(cluster));
    assertTrue(text.contains("sesame") && text.contains("description=\"new\""), text);
  }

  @Test
  void limitsAttributesOfUsersButNotOfRoot() {
    ScriptedCluster cluster = cluster();
    List<Reply> replies = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      replies.add(cluster.machine("a").answer(by("webmaster", setAttribute("a" + i, LARGE))));
    }
    assertInstanceOf(Reply.Done.class, replies.get(9));
    assertTrue(replies.get(11).toString().contains("quota"), replies.get(11).toString());

    assertInstanceOf(Reply.Done.class, cluster.machine("a").answer(setAttribute("root", LARGE)));
    assertInstanceOf(
        Reply.Done.class, cluster.machine("a").answer(by("webmaster", setAttribute("a0", null))));
  }

  private static Command setAttribute(String name, String value) {
    return new Command.SubmitEvent(new Event.AttributeChanged("b", name, value));
  }

  @Test
  void onlyAdministratorCanReferToSecret() {
    ScriptedCluster cluster = cluster();
    Element own = seen(cluster, "webmaster");
    own.findAll(each -> "s".equals(each.id())).get(0).addPair("mine", "url", "x/{secret:bmc}");
    Reply refused = cluster.machine("a").answer(by("webmaster", change(own)));
    assertTrue(refused.isRefused(Reply.Kind.DENIED), refused.toString());

    Element all = configuration(cluster);
    all.findAll(each -> "s".equals(each.id())).get(0).addPair("mine", "url", "x/{secret:bmc}");
    assertInstanceOf(Reply.Done.class, cluster.machine("a").answer(by("admin", change(all))));

    Element unrelated = changed(seen(cluster, "webmaster"), "db", "description", "new");
    assertInstanceOf(
        Reply.Done.class, cluster.machine("a").answer(by("webmaster", change(unrelated))));
  }
}
