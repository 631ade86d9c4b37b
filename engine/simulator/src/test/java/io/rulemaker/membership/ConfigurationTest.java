package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.port.MemberDocument;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests configuration changes and their persistence (L-8 to L-11), and graceful node shutdown. */
class ConfigurationTest {

  private static String version(Element cib) {
    CibVersion version = CibVersion.of(cib);
    return version.adminEpoch() + "." + version.epoch();
  }

  /** Returns a change that adds a tag with the given id and has no other effect. */
  private static Command change(ScriptedCluster.Machine machine, String expected, String id) {
    Element configuration = machine.state().cib().child("configuration").copy();
    configuration
        .getOrCreateChild("tags")
        .add(new Element("tag").set("id", id))
        .add(new Element("obj_ref").set("id", "db"));
    return new Command.ChangeConfiguration(expected, configuration, id + " was added", "the test");
  }

  private static boolean has(MemberDocument disk, String id) {
    return ScriptedCluster.text(disk.cib()).contains("\"" + id + "\"");
  }

  @Test
  void acknowledgesChangeOnceQuorumHasPersistedIt() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine asked = cluster.machine("b");
    String before = version(asked.state().cib());
    long request = asked.ask(change(asked, before, "mine"));
    cluster.until(
        () -> {
          long stored =
              cluster.machines.values().stream().filter(m -> has(m.disk(), "mine")).count();
          assertTrue(asked.reply(request) == null || stored >= 2);
          return asked.reply(request) != null;
        });
    assertInstanceOf(Reply.Done.class, asked.reply(request));
    cluster.settle();
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertTrue(has(machine.disk(), "mine"));
      assertTrue(ScriptedCluster.text(machine.state().cib()).contains("\"mine\""));
      assertEquals(version(cluster.machine("a").state().cib()), version(machine.disk().cib()));
    }
  }

  @Test
  void rejectsOneOfTwoConcurrentChangesAsConflict() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine one = cluster.machine("b");
    ScriptedCluster.Machine other = cluster.machine("c");
    String before = version(one.state().cib());
    long first = one.ask(change(one, before, "first"));
    long second = other.ask(change(other, before, "second"));
    cluster.until(() -> one.reply(first) != null && other.reply(second) != null);
    boolean firstWon = one.reply(first) instanceof Reply.Done;
    Reply refused = firstWon ? other.reply(second) : one.reply(first);
    assertEquals(Reply.Kind.CONFLICT, ((Reply.Refused) refused).kind());
    cluster.settle();
    assertEquals(firstWon, has(cluster.machine("a").disk(), "first"));
    assertEquals(!firstWon, has(cluster.machine("a").disk(), "second"));
  }

  @Test
  void rejectsChangeWithoutQuorum() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    cluster.machine("b").kill();
    cluster.machine("c").kill();
    cluster.settle();
    ScriptedCluster.Machine alone = cluster.machine("a");
    Reply reply = alone.answer(change(alone, null, "mine"));
    assertEquals(Reply.Kind.NO_QUORUM, ((Reply.Refused) reply).kind());
    assertFalse(has(alone.disk(), "mine"));
  }

  @Test
  void keepsAcknowledgedChangeAfterLeaderFails() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    cluster.machine("c").powerOff();
    cluster.settle();
    ScriptedCluster.Machine leader = cluster.machine("a");
    assertInstanceOf(Reply.Done.class, leader.answer(change(leader, null, "mine")));
    leader.powerOff();
    cluster.machine("c").start();
    cluster.settle();
    assertTrue(cluster.machine("c").state().quorate());
    assertTrue(has(cluster.machine("c").disk(), "mine"), "c receives the change that it missed");
  }

  @Test
  void keepsUnconfirmedChangeAcrossFailover() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine leader = cluster.machine("a");
    String before = version(leader.state().cib());
    Element changed = ((Command.ChangeConfiguration) change(leader, null, "mine")).configuration();
    Command trialCommand =
        new Command.ChangeConfiguration(
            before,
            changed,
            "a trial",
            "the test",
            null,
            ChangePurpose.EDIT,
            600,
            null,
            false,
            0,
            null);
    assertInstanceOf(Reply.Done.class, leader.answer(trialCommand));
    assertInstanceOf(
        Reply.Refused.class, leader.answer(trialCommand), "only one change may be unconfirmed");
    leader.powerOff();
    cluster.settle();
    ScriptedCluster.Machine next = cluster.machine("b");
    UnconfirmedChange known = UnconfirmedChange.of(next.state().cib()).orElseThrow();
    assertEquals(before, known.before());
    assertTrue(has(next.disk(), "mine"));
    assertInstanceOf(Reply.Done.class, next.answer(new Command.ConfirmChange()));
    assertTrue(UnconfirmedChange.of(next.state().cib()).isEmpty());
    assertInstanceOf(Reply.Refused.class, next.answer(new Command.ConfirmChange()));
  }

  @Test
  void neverAcknowledgesChangeStoredOnlyByMinority() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine leader = cluster.machine("a");
    cluster.partition(List.of("a"), List.of("b", "c"));
    long request = leader.ask(change(leader, null, "lonely"));
    cluster.run(5_000);
    assertInstanceOf(Reply.Refused.class, leader.reply(request));
    ScriptedCluster.Machine other = cluster.machine("b");
    assertInstanceOf(Reply.Done.class, other.answer(change(other, null, "quorate")));
    cluster.heal();
    cluster.settle();
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertTrue(has(machine.disk(), "quorate"), machine.name);
      assertFalse(has(machine.disk(), "lonely"), machine.name);
    }
  }

  @Test
  void adoptsNewestCibFromAnyMemberAtStartup() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false), "a", "b", "c");
    Element newer = TestDocuments.parse(ScriptedCluster.cib(false)).set("epoch", "9");
    newer
        .child("configuration")
        .getOrCreateChild("tags")
        .add(new Element("tag").set("id", "newer"));
    cluster.machine("c").disk(new MemberDocument(0, 0, newer));
    cluster.startAll();
    cluster.settle();
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertTrue(has(machine.disk(), "newer"), machine.name);
    }
  }

  @Test
  void raisesAdminEpochWithoutOutrankingTheWritesOfLaterLeaders() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine asked = cluster.machine("b");
    MemberDocument before = asked.disk();
    long request =
        asked.ask(((Command.ChangeConfiguration) change(asked, null, "t")).withOverrides(false, 7));
    cluster.until(() -> asked.reply(request) != null);
    cluster.settle();

    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertEquals(7, CibVersion.of(machine.disk().cib()).adminEpoch());
      assertEquals(version(machine.disk().cib()), version(machine.state().cib()));
    }
    MemberDocument later = new MemberDocument(0, asked.disk().writtenIn() + 1, before.cib());
    assertTrue(ConfigurationVersion.of(later).compareTo(ConfigurationVersion.of(asked.disk())) > 0);
  }

  @Test
  void adoptsNewerCibFromMemberThatJoinsLater() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false), "a", "b", "c");
    Element newer = TestDocuments.parse(ScriptedCluster.cib(false)).set("admin_epoch", "1");
    newer
        .child("configuration")
        .getOrCreateChild("tags")
        .add(new Element("tag").set("id", "newer"));
    cluster.machine("c").disk(new MemberDocument(0, 0, newer));
    cluster.machine("a").start();
    cluster.machine("b").start();
    cluster.settle();
    cluster.machine("c").start();
    cluster.settle();
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertTrue(has(machine.disk(), "newer"), machine.name);
    }
  }

  @Test
  void commitsChangeDespiteFailingDiskOnOneMember() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    cluster.machine("c").diskWorks(false);
    ScriptedCluster.Machine asked = cluster.machine("c");
    assertInstanceOf(Reply.Done.class, asked.answer(change(asked, null, "mine")));
    assertFalse(has(asked.disk(), "mine"));
    assertTrue(has(cluster.machine("b").disk(), "mine"));
  }

  @Test
  void createsEmptyConfigurationWhenNoMemberHasOne() {
    ScriptedCluster cluster = ScriptedCluster.withoutConfiguration();
    cluster.startAll();
    cluster.settle();
    String text = ScriptedCluster.text(cluster.machine("c").disk().cib());
    for (String part : List.of("dc-version", "cluster-name", "uname=\"a\"", "uname=\"c\"")) {
      assertTrue(text.contains(part), text);
    }
  }

  @Test
  void shutsDownFollowerGracefullyWithoutFencing() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    ScriptedCluster.Machine leaver = cluster.machine("c");
    leaver.answer(new Command.SubmitEvent(new Event.ShutdownRequested("c")));
    cluster.until(() -> leaver.left != null);
    assertTrue(leaver.left.startsWith("clean"), leaver.left);
    cluster.settle();
    assertEquals(List.of(), cluster.fenced, "a node that shuts down gracefully is not fenced");
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void shutsDownLeaderGracefullyWithoutFencing() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    ScriptedCluster.Machine leader = cluster.machine("a");
    assertTrue(leader.running().contains("db") || leader.running().contains("power"));
    leader.ask(new Command.SubmitEvent(new Event.ShutdownRequested("a")));
    cluster.until(() -> leader.left != null);
    assertTrue(leader.left.startsWith("clean"), leader.left);
    assertEquals(Set.of(), leader.running());
    cluster.settle();
    assertEquals("b", cluster.machine("c").state().leader());
    assertEquals(List.of(), cluster.fenced);
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  @Test
  void shutsDownAllMembersGracefully() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      machine.ask(new Command.SubmitEvent(new Event.ShutdownRequested(machine.name)));
    }
    cluster.until(() -> cluster.machines.values().stream().noneMatch(ScriptedCluster.Machine::up));
    assertEquals(List.of(), cluster.fenced);
    cluster.machines.values().forEach(m -> assertEquals(Set.of(), m.running(), m.name + m.left));
  }

  @Test
  void appliesBothConcurrentAttributeIncrements() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    Event increment = new Event.AttributeChanged("b", "hits", "value++");
    cluster.machine("b").step(new MemberInput.LocalEvent(increment));
    cluster.machine("c").step(new MemberInput.LocalEvent(increment));
    cluster.settle();
    String status = ScriptedCluster.text(cluster.machine("a").state().cib().child("status"));
    assertTrue(status.contains("name=\"hits\" value=\"2\""), status);
  }

  /** Adds XML to a section of the configuration, as {@code cibadmin --create} does. */
  private static void create(ScriptedCluster cluster, String section, String xml)
      throws CibException {
    ScriptedCluster.Machine a = cluster.machine("a");
    Element configuration = a.state().cib().child("configuration").copy();
    configuration
        .child(section)
        .add(CibReader.parse("<cib>" + xml + "</cib>", "the test").children().get(0).copy());
    Command change = new Command.ChangeConfiguration(null, configuration, "created", "the test");
    assertInstanceOf(Reply.Done.class, a.answer(change));
    cluster.settle();
  }

  @Test
  void appliesEveryRuleOfLocationConstraint() throws CibException {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    create(
        cluster,
        "constraints",
        """
        <rsc_location id="l" rsc="db">
          <rule id="r1" score="100">
            <expression id="e1" attribute="#uname" operation="eq" value="a"/></rule>
          <rule id="r2" score="-INFINITY">
            <expression id="e2" attribute="#uname" operation="ne" value="c"/></rule>
        </rsc_location>
        """);
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @Test
  void olderSyntaxKeepsItsEffectAfterLeaderChange() throws CibException {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    String leader = cluster.machine("a").state().leader();
    String other = leader.equals("c") ? "b" : "c";
    String location = "<rsc_location id='%s' rsc='db' node='%s' score='%s'>%s</rsc_location>";
    String expired =
        """
        <lifetime><rule id="t" score="0">
          <date_expression id="d" operation="lt" end="2001-01-01"/></rule></lifetime>
        """;
    create(cluster, "constraints", location.formatted("prefer", other, "100", ""));
    create(cluster, "constraints", location.formatted("ban", other, "-INFINITY", expired));
    assertEquals(Set.of(other), cluster.nodesOf("db"));

    cluster.machine(leader).powerOff();
    cluster.run(3 * ScriptedCluster.LEASE_MS);
    cluster.settle();
    assertEquals(Set.of(other), cluster.nodesOf("db"));
  }
}
