package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumCounter.Settings;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that all members count votes by the committed settings, whatever their files contain. */
class QuorumSettingsTest {
  private final ScriptedCluster cluster =
      new ScriptedCluster(ScriptedCluster.cib(true, "a"), "a", "b", "c");

  private void giveVotesInFile(String host, int votesOfA) {
    Map<String, Integer> votes = Map.of("a", votesOfA, "b", 1, "c", 1);
    cluster
        .virtual
        .machine(host)
        .setQuorum(new Settings(votes, false, false, false, null, 0, false));
  }

  private void start() {
    cluster.startAll();
    cluster.settle();
  }

  private static Set<String> quorate(ScriptedCluster cluster) {
    Set<String> names = new TreeSet<>(cluster.machines.keySet());
    names.removeIf(name -> !cluster.machine(name).up() || !cluster.machine(name).state().quorate());
    return names;
  }

  /** Isolates member a, and returns the members that have quorum afterwards. */
  private Set<String> quorateAfterIsolatingA() {
    cluster.fencingWorks(false);
    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.run(45_000);
    return quorate(cluster);
  }

  private static Reply change(ScriptedCluster cluster, String name, String value) {
    Reply reply = cluster.machine("a").answer(new Command.ChangeQuorum(Map.of(name, value)));
    cluster.run(3_000);
    return reply;
  }

  private static void assertRefused(Reply reply, String reason) {
    String text = assertInstanceOf(Reply.Refused.class, reply).text();
    assertTrue(text.contains(reason), text);
  }

  @Test
  void ignoresAndReportsVotesThatOnlyOneFileHas() {
    giveVotesInFile("a", 3);
    start();

    String notes = cluster.machine("b").state().notes().toString();
    assertTrue(notes.contains("node.yaml of 'a' (quorum_votes=a:3) differ"), notes);
    assertEquals(Set.of("b", "c"), quorateAfterIsolatingA());
  }

  @Test
  void fileAloneGivesNoQuorumBeforeFirstCommit() {
    giveVotesInFile("a", 3);
    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.startAll();

    assertEquals(Set.of("b", "c"), quorateAfterIsolatingA());
  }

  @Test
  void ignoresLaterEditOfFile() {
    start();
    giveVotesInFile("a", 3);
    cluster.machine("a").kill();
    start();

    assertEquals(Set.of("b", "c"), quorateAfterIsolatingA());
  }

  @Test
  void adoptsVotesOnWhichAllFilesAgree() {
    List.of("a", "b", "c").forEach(host -> giveVotesInFile(host, 3));
    start();
    assertEquals(List.of(), cluster.machine("b").state().notes());
    List.of("a", "b", "c").forEach(host -> giveVotesInFile(host, 1));
    cluster.machines.values().forEach(ScriptedCluster.Machine::powerOff);
    start();

    assertEquals(Set.of("a"), quorateAfterIsolatingA());
  }

  @Test
  void commandChangesVotesOnAllMembers() {
    start();

    assertInstanceOf(Reply.Done.class, change(cluster, "quorum_votes", "a:3"));

    assertEquals(Set.of("a"), quorateAfterIsolatingA());
  }

  @Test
  void noTwoPartitionsHaveQuorumAtAnyMomentOfAChange() {
    for (long delayMs = 0; delayMs < 16; delayMs++) {
      QuorumSettingsTest run = new QuorumSettingsTest();
      run.start();
      run.cluster.machine("a").ask(new Command.ChangeQuorum(Map.of("quorum_votes", "a:3")));
      run.cluster.run(delayMs);

      Set<String> quorate = run.quorateAfterIsolatingA();

      assertFalse(quorate.contains("a") && quorate.size() > 1, delayMs + " ms: " + quorate);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "quorum_votes          | x:2         | can name only the members [a, b, c]",
        "quorum_votes          | a:0,b:0,c:0 | would have no quorum",
        "quorum_votes          | a=2         | expected NODE:VOTES",
        "auto_tie_breaker_node | a           | requires auto_tie_breaker=true",
        "wait_for_all          | maybe       | expected true or false",
        "expected_votes        | 1           | unknown quorum option",
        "two_node              | true        | requires two members"
      })
  void rejectsInvalidSettings(String name, String value, String reason) {
    start();

    assertRefused(change(cluster, name, value), reason);
  }

  @Test
  void rejectsSettingsThatWouldEndQuorum() {
    start();
    cluster.machine("c").powerOff();
    cluster.settle();

    assertRefused(change(cluster, "quorum_votes", "c:5"), "would have no quorum");
    assertEquals(Set.of("a", "b"), quorate(cluster));
  }

  @Test
  void removedMemberLeavesNoVotesBehind() {
    start();
    change(cluster, "quorum_votes", "c:2");

    cluster.machine("a").answer(new Command.RemoveMember("c"));
    cluster.settle();

    assertEquals(
        QuorumOptions.DEFAULT, Voters.of(cluster.machine("a").disk().cib(), Set.of()).options());
  }

  @Test
  void twoNodeOfOneFileIsReportedAndCanBeEnabled() {
    ScriptedCluster pair = new ScriptedCluster(ScriptedCluster.cib(true, "a"), "a", "b");
    pair.virtual.machine("a").setQuorum(new Settings(Set.of("a", "b"), true, false, false, null));
    pair.startAll();
    pair.settle();
    assertFalse(Members.of(pair.machine("a").disk().cib()).orElseThrow().twoNode());
    assertTrue(pair.machine("b").state().notes().toString().contains("two_node is set"));

    assertInstanceOf(Reply.Done.class, change(pair, "two_node", "true"));
    assertRefused(change(pair, "quorum_votes", "a:2"), "cannot be used with two_node");
    pair.machine("a").powerOff();
    pair.settle();

    assertEquals(Set.of("b"), pair.nodesOf("db"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void lastHostContinuesWithoutLostOnesAndLeavesNothingBehind(String survivor) {
    start();
    List<String> lost =
        cluster.machines.keySet().stream().filter(name -> !name.equals(survivor)).toList();
    lost.forEach(name -> cluster.machine(name).powerOff());
    cluster.run(30_000);
    ScriptedCluster.Machine last = cluster.machine(survivor);
    assertRefused(last.answer(new Command.Recover(lost.subList(0, 1))), "too few for a quorum");

    assertInstanceOf(Reply.Done.class, last.answer(new Command.Recover(lost)));
    cluster.run(30_000);

    assertEquals(Set.of(survivor), cluster.nodesOf("db"));
    assertEquals(List.of(), cluster.fenced, "a reboot would start the lost hosts");
    Members members = Members.of(last.disk().cib()).orElseThrow();
    assertEquals(Set.of(survivor), members.names());
    assertEquals(
        Voters.of(Set.of(survivor), QuorumOptions.DEFAULT),
        Voters.of(last.disk().cib(), members.names()));
  }

  @Test
  void connectedMemberIsNotLost() {
    ScriptedCluster five =
        new ScriptedCluster(ScriptedCluster.cib(true, "e"), "a", "b", "c", "d", "e");
    five.startAll();
    five.settle();
    List.of("c", "d", "e").forEach(name -> five.machine(name).powerOff());
    five.run(30_000);

    assertRefused(
        five.machine("a").answer(new Command.Recover(List.of("b", "c"))), "'b' is connected");
    assertInstanceOf(
        Reply.Done.class, five.machine("a").answer(new Command.Recover(List.of("c", "d", "e"))));
    five.run(30_000);

    assertEquals(Set.of("a", "b"), quorate(five));
    assertEquals(1, five.nodesOf("db").size());
  }
}
