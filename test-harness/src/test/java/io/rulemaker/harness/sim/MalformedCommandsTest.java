package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.controller.port.Message;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that every client command, however malformed, gets a response and crashes no member. */
class MalformedCommandsTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static VirtualCluster cluster;

  @BeforeAll
  static void startCluster() {
    cluster =
        new VirtualCluster(
            RandomSettings.quorum(NODES, new RandomChoices(3)),
            PolicySet.builtIn(),
            SmallClusters.cib(3, NODES, true),
            0,
            new RandomChoices(3),
            line -> {});
    cluster.all().forEach(cluster::boot);
    cluster.pass(120_000);
  }

  static Stream<String> commands() throws IOException {
    try (InputStream in =
        MalformedCommandsTest.class.getResourceAsStream("malformed-commands.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines().filter(line -> !line.startsWith("#")).toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void respondsWithoutCrashingOrChangingConfiguration(String line) {
    String[] parts = line.split(" \\| ", 2);
    String before = configuration();
    for (SimulatedMachine machine : cluster.machines()) {
      String answer = answer(machine, parts[1]);
      assertTrue(answer.contains(parts[0]), answer);
      assertEquals(1, answer.lines().count(), answer);
    }
    cluster.pass(5_000);
    assertTrue(cluster.machines().stream().allMatch(SimulatedMachine::serves));
    assertEquals(before, configuration());
  }

  private static String configuration() {
    return CibWriter.write(cluster.leader().disk().durable().cib().child("configuration"));
  }

  private static String answer(SimulatedMachine machine, String body) {
    String envelope = "{\"schema\": 1, \"sender\": \"x\", \"number\": 7, \"body\": " + body + "}";
    Optional<Message> message;
    try {
      message =
          new WireFormat().read(envelope.getBytes(StandardCharsets.UTF_8)).map(Envelope::message);
    } catch (WireFormat.WireException e) {
      assertEquals(7, e.number());
      return e.getMessage();
    }
    if (message.isEmpty()) {
      return "unknown";
    }
    if (!(message.get() instanceof Command command)) {
      return "no command";
    }
    Reply[] reply = new Reply[1];
    machine.service().ask(command, answer -> reply[0] = answer);
    cluster.pass(5_000);
    return reply[0] instanceof Reply.Refused refused
        ? refused.text()
        : reply[0] instanceof Reply.Recorded
            ? "recorded"
            : reply[0] instanceof Reply.State
                ? "state"
                : reply[0] instanceof Reply.Done ? "done" : "no answer";
  }
}
