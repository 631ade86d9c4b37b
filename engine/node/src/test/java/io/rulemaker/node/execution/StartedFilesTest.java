package io.rulemaker.node.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.HeldResource;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.fixtures.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StartedFilesTest {
  private static final AgentId DUMMY = AgentId.parse("ocf:heartbeat:Dummy");

  @TempDir Path directory;

  @Test
  void reloadsOnlyResourcesThatWereStartedAndNotStopped() throws IOException {
    StartedFiles files = new StartedFiles(directory.resolve("started"));
    OperationRequest web =
        new OperationRequest(
            "web:0", DUMMY, "start", 0, "n1", Map.of("state", "/x"), Map.of(), 20_000, 0);
    HeldResource entry = new HeldResource(Hold.of(web, null), web);
    files.keep(entry);
    files.keep(new HeldResource(Hold.possible("db", DUMMY, false), web));
    files.forget("db");
    new GoldenFile("started.json")
        .assertMatches(Files.readAllBytes(directory.resolve("started/web%3A0.json")));
    assertEquals(List.of(entry), new StartedFiles(directory.resolve("started")).load());
  }

  /** A node that ignored the record would disarm its watchdog while the resource is running. */
  @ParameterizedTest
  @ValueSource(strings = {"{\"format\":2}", "{\"format\":1,\"body\":{\"is\":\"Future\"}}", "{"})
  void rejectsUnreadableRecord(String content) throws IOException {
    Path file = Files.writeString(directory.resolve("web.json"), content);

    IOException failure = assertThrows(IOException.class, () -> new StartedFiles(directory));

    assertTrue(failure.getMessage().contains(file.toString()), failure.getMessage());
  }
}
