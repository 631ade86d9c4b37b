package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.PolicyRecord;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests user policies in a running service, using a rule that fails on some attribute values. */
@Timeout(180)
class FailingPolicyTest {
  private static final String POLICY =
      """
      import io.rulemaker.rules.fact.NodeAttribute;
      import io.rulemaker.rules.place.LocationScore;
      rule "prefer free memory"
      when
          NodeAttribute( $n : node, name == "free-memory", $mb : value )
      then
          insertLogical( new LocationScore( "web", $n, Integer.parseInt( $mb ), "free memory" ) );
      end
      """;

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode("p1", directory);
    Files.writeString(node.initAlone().resolve("memory.drl"), POLICY);
    node.start();
  }

  @AfterEach
  void tearDown() throws InterruptedException {
    if (node.runs()) {
      node.kill();
    }
  }

  private PolicyRecord await(String what, Predicate<PolicyRecord> condition) throws Exception {
    for (int i = 0; i < 1_200; i++) {
      assertTrue(node.runs(), node::logged);
      Reply.State state = node.state();
      if (state != null && state.leader() != null && condition.test(PolicyRecord.of(state.cib()))) {
        return PolicyRecord.of(state.cib());
      }
      Thread.sleep(50);
    }
    throw new AssertionError("Timed out waiting until " + what + "\n" + node.logged());
  }

  private void inject(Event event) throws IOException {
    assertEquals(Reply.Done.class, node.ask(new Command.SubmitEvent(event)).getClass());
  }

  @Test
  void disablesFailingPolicyAndReportsOffendingValue() throws Exception {
    String good = await("the policies are active", known -> known.good() != null).good();
    inject(new Event.AttributeChanged("p1", "free-memory", "7.5G"));
    PolicyRecord failed = await("the policies are disabled", known -> !known.setAside().isEmpty());
    String reason = failed.setAside(good).why();
    String file = node.config().resolveSibling("policies").resolve("memory.drl").toString();
    assertTrue(reason.startsWith(file + ":7: rule 'prefer free memory'"), reason);
    assertTrue(reason.contains("p1 free-memory=7.5G"), reason);
    assertTrue(node.logged().contains(reason), node::logged);

    node.terminate();
    assertEquals(0, node.awaitShutdown(), node::logged);
    node.start();
    assertEquals(
        List.of(reason),
        await("the node has restarted", known -> true).setAside().stream()
            .map(PolicyRecord.SetAside::why)
            .toList());

    inject(new Event.AttributeChanged("p1", "free-memory", "7500"));
    inject(new Event.HistoryCleared(null, null, true));
    await(
        "the policies are active again",
        known -> known.setAside().isEmpty() && good.equals(known.good()));
  }

  private List<String> activePolicies() {
    Reply.State state = node.state();
    return state == null
        ? List.of()
        : state.policies().stream()
            .map(policy -> Path.of(policy.file()).getFileName().toString())
            .toList();
  }

  @Test
  void policiesFromCibAndLocalFilesStayActiveAcrossRestart() throws Exception {
    String files = await("the policies are active", known -> known.good() != null).good();
    Path loaded = directory.resolve("disk.drl");
    Files.writeString(loaded, POLICY.replace("memory", "disk"));
    node.run("policy", "load", loaded.toString(), "--socket", node.socket().toString());
    String both = await("the loaded policy is active", known -> !files.equals(known.good())).good();
    assertEquals(List.of("disk.drl", "memory.drl"), activePolicies());

    node.terminate();
    assertEquals(0, node.awaitShutdown(), node::logged);
    node.start();
    await("the node has restarted", known -> both.equals(known.good()));
    assertEquals(List.of("disk.drl", "memory.drl"), activePolicies());

    node.run("policy", "remove", "disk.drl", "--socket", node.socket().toString());
    await("the removed policy is inactive", known -> files.equals(known.good()));
    assertEquals(List.of("memory.drl"), activePolicies());
  }

  @Test
  void rejectsWorldWritablePolicyFileAndKeepsActivePolicies() throws Exception {
    String good = await("the policies are active", known -> known.good() != null).good();
    Path file = node.config().resolveSibling("policies").resolve("memory.drl");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
    for (int i = 0; i < 400 && !node.logged().contains("writable by other users"); i++) {
      Thread.sleep(50);
    }
    assertTrue(node.logged().contains("'" + file + "' is owned by '"), node::logged);
    assertEquals(good, PolicyRecord.of(node.state().cib()).good());
    assertEquals(List.of("memory.drl"), activePolicies());
  }
}
