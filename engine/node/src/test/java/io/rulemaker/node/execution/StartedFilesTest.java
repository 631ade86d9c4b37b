package io.rulemaker.node.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.OperationRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartedFilesTest {
  private static final AgentId DUMMY = AgentId.parse("ocf:heartbeat:Dummy");

  @TempDir Path directory;

  @Test
  void reloadsOnlyResourcesThatWereStartedAndNotStopped() throws IOException {
    StartedFiles files = new StartedFiles(directory.resolve("started"), "n1");
    OperationRequest web =
        new OperationRequest(
            "web:0", DUMMY, "start", 0, "n1", Map.of("state", "/x"), Map.of(), 20_000, 0);
    files.keep(web);
    files.keep(new OperationRequest("db", DUMMY, "start", 0, "n1", Map.of(), Map.of(), 20_000, 0));
    files.forget("db");
    assertEquals(List.of(web), new StartedFiles(directory.resolve("started"), "n1").load());
  }
}
