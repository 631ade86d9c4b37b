package io.rulemaker.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.port.OperationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that an agent receives the secrets that its parameters refer to, and that the secrets
 * appear nowhere else.
 */
class SecretReferencesTest {
  @TempDir Path directory;

  private Path store(String name, String content) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  private Path received() {
    return directory.resolve("received");
  }

  private OperationResult run(String task, String login) {
    SecretStore store =
        SecretStore.in(List.of(directory.resolve("credentials"), directory.resolve("files")));
    try (AgentFixture agents = AgentFixture.ofTest(Map.of(), store)) {
      return agents.run(
          "ocf:test:Leak", task, Map.of("login", login, "file", received().toString()));
    }
  }

  @Test
  void passesSecretToAgentButNotToResult() throws IOException {
    store("files/db", "hun$1ter\\2\n");

    OperationResult result = run("start", "bob/{secret:db}/x");

    assertEquals("bob/hun$1ter\\2/x", Files.readString(received()));
    assertTrue(result.exitReason().endsWith("rejected bob/******/x"), result.exitReason());
    assertFalse(result.toString().contains("hun$"), result.toString());
  }

  @Test
  void prefersSystemdCredentialToFile() throws IOException {
    store("files/db", "from the file");
    store("credentials/db", "from systemd");
    run("start", "{secret:db}");
    assertEquals("from systemd", Files.readString(received()));
  }

  private void assertFailsWithoutRunningAgent(String login, String reason) {
    OperationResult result = run("start", login);
    assertEquals(ExitCode.ERROR, result.exitCode());
    assertTrue(result.exitReason().contains(reason), result.exitReason());
    assertFalse(Files.exists(received()));
  }

  @Test
  void missingSecretFailsStart() {
    assertFailsWithoutRunningAgent("{secret:db}", "cannot read the secret 'db' on this node");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop", "monitor"})
  void missingSecretDoesNotPreventStopOrProbe(String task) throws IOException {
    run(task, "{secret:db}");
    assertEquals("{secret:db}", Files.readString(received()));
  }

  @Test
  void rejectsMalformedReferenceOrPathOutsideSecretDirectory() throws IOException {
    Path other = store("other", "private");
    store("files/db", "x");
    for (String login : List.of("{secret:../other}", "{secret:" + other + "}", "{secret:db")) {
      assertFailsWithoutRunningAgent(login, "invalid secret reference");
    }
  }

  @Test
  void rejectsUnsafeOrOversizedFile() throws IOException {
    Files.setPosixFilePermissions(
        store("files/open", "x"), PosixFilePermissions.fromString("rw-r--r--"));
    store("files/large", "x".repeat(SecretStore.MAX_BYTES + 1));
    assertFailsWithoutRunningAgent("{secret:open}", "world-readable");
    assertFailsWithoutRunningAgent("{secret:large}", "65536 bytes");
  }
}
