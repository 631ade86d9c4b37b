package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends every message type between nodes of all roles. No message may crash a node, and no message
 * from an executor may cause a node to be fenced, to leave or to be elected.
 */
class EveryMessageTest {

  static Stream<Class<?>> kinds() {
    return SampleMessages.kinds().stream();
  }

  private static Message sample(Class<?> kind, ScriptedCluster cluster, String about) {
    Reply.State state = cluster.machine("b").state();
    return new SampleMessages(about, state.term(), state.cib()).of(kind);
  }

  private static void send(ScriptedCluster cluster, String sender, Message message) {
    for (String to : List.of("a", "b", "x")) {
      if (!to.equals(sender)) {
        cluster.machine(to).step(new MemberInput.MessageReceived(sender, message));
      }
    }
  }

  private static void assertConverges(ScriptedCluster cluster) {
    cluster.run(5 * ScriptedCluster.LEASE_MS);
    cluster.machines.values().stream().filter(machine -> !machine.up()).forEach(m -> m.start());
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  /** An executor and an unknown node each send a message that refers to member c. */
  @ParameterizedTest
  @MethodSource("kinds")
  void ignoresMessagesFromNonVoters(Class<?> kind) {
    ScriptedCluster cluster = ExecutorNodeTest.cluster(true);
    long term = cluster.machine("b").state().term();
    // Skip forwarded commands, which executors may send subject to the ACLs.
    if (kind != MemberMessage.ForwardRequest.class) {
      send(cluster, "y", sample(kind, cluster, "c"));
    }
    send(cluster, "stranger", sample(kind, cluster, "c"));
    cluster.run(5 * ScriptedCluster.LEASE_MS);
    assertTrue(cluster.machines.values().stream().allMatch(ScriptedCluster.Machine::up));
    assertEquals(List.of(), cluster.fenced);
    assertEquals(term, cluster.machine("b").state().term());
    assertConverges(cluster);
  }

  /**
   * Members are trusted, so their messages may make other nodes exit. No node may crash, and the
   * cluster must converge.
   */
  @ParameterizedTest
  @MethodSource("kinds")
  void convergesAfterAnyMessageFromMembers(Class<?> kind) {
    ScriptedCluster cluster = ExecutorNodeTest.cluster(true);
    for (String sender : List.of("a", "b", "c")) {
      send(cluster, sender, sample(kind, cluster, "c"));
    }
    assertConverges(cluster);
    Message message = sample(kind, cluster, "c");
    cluster.machine(cluster.machine("b").state().leader()).kill();
    // Send the message again before a new leader has been elected.
    cluster.run(ScriptedCluster.LEASE_MS / 2);
    send(cluster, "c", message);
    assertConverges(cluster);
  }

  @Test
  void protocolReferenceListsEveryMessage() throws IOException {
    String document = Files.readString(Path.of("../../docs/design/messages.md"));
    for (Class<?> type : MemberMessage.class.getPermittedSubclasses()) {
      String name = "`" + type.getSimpleName() + "`";
      assertTrue(document.contains(name), "Add " + name + " to docs/design/messages.md.");
    }
  }
}
