package io.rulemaker.node.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.fixtures.RetainedSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that agent output is logged to files. */
class AgentLogTest {
  @TempDir Path directory;

  private OperationResult next;

  private AgentLog log() {
    Clock clock = Clock.fixed(Instant.parse("2026-12-18T03:00:00Z"), ZoneOffset.UTC);
    return new AgentLog(
        (request, whenDone) -> whenDone.accept(next), agents(), clock, Runnable::run);
  }

  private Path agents() {
    return directory.resolve("agents");
  }

  private void run(AgentLog log, String task, long intervalMs, int exitCode, String output) {
    next = new OperationResult(exitCode, ExecutionStatus.DONE, "", output, 12);
    AgentId agent = new AgentId("ocf", "heartbeat", "apache");
    log.perform(
        new OperationRequest("web", agent, task, intervalMs, "n1", Map.of(), Map.of(), 20_000, 0),
        answer -> assertEquals(next, answer));
  }

  @Test
  void logsAgentOutputPerResource() throws Exception {
    AgentLog log = log();
    run(log, "start", 0, 1, "AH00526: Syntax error\n");
    run(log, "monitor", 10_000, 0, "running\n");
    run(log, "monitor", 10_000, 0, "running\n");
    run(log, "monitor", 10_000, 7, "gone\n");
    run(log, "monitor", 10_000, 7, "gone\n");
    run(log, "stop", 0, 0, "");
    Path file = AgentLog.file(agents(), "web");
    assertEquals(
        """
        2026-12-18 03:00:00 start: exit code 1 after 12 ms
          AH00526: Syntax error
        2026-12-18 03:00:00 monitor: exit code 7 after 12 ms
          gone
        """,
        Files.readString(file),
        "an unchanged monitor result is not reported");
    assertEquals(
        "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(agents())));
  }

  @Test
  void rotatesLogToLimitItsSize() throws Exception {
    AgentLog log = log();
    for (int i = 0; i < 50; i++) {
      run(log, "start", 0, 0, "x".repeat(20_000));
    }
    Path file = AgentLog.file(agents(), "web");
    assertTrue(Files.size(file) < 300_000);
    assertTrue(Files.size(AgentLog.old(file)) < 300_000);
    assertEquals(agents(), AgentLog.file(agents(), "../../x").getParent());
  }

  @Test
  void retainsNothingForStoppedResource() {
    AgentLog log = log();
    long before = RetainedSize.of(log, AgentLogTest.class::equals);
    run(log, "monitor", 10_000, 0, "");
    run(log, "stop", 0, 0, "");
    assertEquals(before, RetainedSize.of(log, AgentLogTest.class::equals));
  }

  @Test
  void deletesLeastRecentlyWrittenLogsBeyondTheLimit() throws Exception {
    Files.createDirectories(agents());
    for (int i = 0; i < 2_000; i++) {
      Files.createFile(AgentLog.file(agents(), "deleted" + i));
    }
    Path oldest = AgentLog.file(agents(), "deleted77");
    Files.setLastModifiedTime(oldest, FileTime.fromMillis(0));
    Files.createFile(AgentLog.old(oldest));

    run(log(), "start", 0, 1, "failed");

    assertEquals(2_000, AgentLog.resources(agents()).size());
    assertTrue(Files.exists(AgentLog.file(agents(), "web")));
    assertTrue(Files.notExists(oldest) && Files.notExists(AgentLog.old(oldest)));
  }
}
