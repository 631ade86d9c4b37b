package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.agents.AgentDispatcher;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.node.runtime.NodeTimers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Tests the result of each unit state and job result against a real systemd. */
@Tag("long")
class UnitStatesLabTest {
  private static final String HOST = "node1";
  private static final String FUNCTIONS =
      """
      disconnect() {
        mv /run/systemd/private{,.off}
        setsid sh -c 'sleep 3; mv /run/systemd/private.off /run/systemd/private' &> /dev/null &
      }
      """;
  private static LiveCluster cluster;
  private static int units;

  @BeforeAll
  static void boot() throws LabException {
    cluster = LiveCluster.bare("units", LabPlan.numbered(1), "systemctl");
    cluster.lab().useSystemd(HOST);
    cluster
        .lab()
        .write(
            HOST,
            "/etc/systemd/system/slow.service",
            "644",
            "[Service]\nType=oneshot\nExecStart=sleep infinity\n");
    // Without its private socket, systemctl would use the bus.
    cluster.lab().script(HOST, "systemctl mask --now dbus.socket dbus.service");
  }

  @AfterAll
  static void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @ParameterizedTest(name = "{3}: {0}")
  @CsvFileSource(resources = "/hosts/units.csv", delimiter = '|')
  void stateDecidesResult(
      String name, String lines, String preparation, String task, String expected)
      throws LabException {
    Lab lab = cluster.lab();
    String unit = "case" + ++units;
    String file = "/etc/systemd/system/" + unit + ".service";
    lab.write(HOST, file, "644", "[Service]\n" + lines.replace(',', '\n') + "\n");
    lab.script(HOST, FUNCTIONS + "u=%s file=%s; %s".formatted(unit, file, preparation));
    String timeoutMs = expected.endsWith("TIMEOUT") ? "3000" : "30000";
    List<String> command =
        ChildJvm.command(
            "-cp", ChildJvm.testClassPath(), Operation.class.getName(), unit, task, timeoutMs);
    String output = lab.run(HOST, command.toArray(String[]::new));
    assertTrue(output.contains("result: " + expected), name + ": " + output);
  }

  /** Runs one operation on the lab host, given the unit, the task and the timeout. */
  static final class Operation {
    private Operation() {}

    public static void main(String[] arguments) {
      OperationRequest request =
          new OperationRequest(
              "unit",
              AgentId.parse("systemd:" + arguments[0]),
              arguments[1],
              0,
              HOST,
              Map.of(),
              Map.of(),
              Long.parseLong(arguments[2]),
              0);
      try (ProcessRunner processes = new ProcessRunner(1_000, 1);
          NodeTimers timers = new NodeTimers(1, "timer")) {
        CompletableFuture<OperationResult> answer = new CompletableFuture<>();
        new AgentDispatcher(AgentSettings.standard(), processes, timers)
            .perform(request, answer::complete);
        OperationResult result = answer.join();
        System.out.printf(
            "result: %d %s %s%n", result.exitCode(), result.status(), result.exitReason());
      }
    }
  }
}
