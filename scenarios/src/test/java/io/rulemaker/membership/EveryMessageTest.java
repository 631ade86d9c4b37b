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
 * Sends every message type from senders of every role to nodes of every role. No message from an
 * executor may cause a node to be fenced, leave or be elected, and no message may crash a node.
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

  /** Covers messages about a member sent by an executor and by an unknown node. */
  @ParameterizedTest
  @MethodSource("kinds")
  void ignoresMessagesFromNonVoters(Class<?> kind) {
    ScriptedCluster cluster = ExecutorNodeTest.cluster(true);
    long term = cluster.machine("b").state().term();
    // Commands from executors are authorized by ACLs instead.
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
   * Members are trusted and may make others leave, but no node may crash and the cluster must keep
   * working.
   */
  @ParameterizedTest
  @MethodSource("kinds")
  void handlesMemberMessagesInEveryRole(Class<?> kind) {
    ScriptedCluster cluster = ExecutorNodeTest.cluster(true);
    for (String sender : List.of("a", "b", "c")) {
      send(cluster, sender, sample(kind, cluster, "c"));
    }
    assertConverges(cluster);
    Message message = sample(kind, cluster, "c");
    cluster.machine(cluster.machine("b").state().leader()).kill();
    cluster.run(ScriptedCluster.LEASE_MS / 2); // no leader has been elected yet
    send(cluster, "c", message);
    assertConverges(cluster);
  }

  @Test
  void documentsEveryMessageInProtocolReference() throws IOException {
    String document = Files.readString(Path.of("../docs/design/protocol.md"));
    for (Class<?> type : MemberMessage.class.getPermittedSubclasses()) {
      if (type != MemberMessage.class) {
        assertTrue(document.contains("`" + type.getSimpleName() + "`"), type.getSimpleName());
      }
    }
  }
}
