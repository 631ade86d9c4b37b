package io.rulemaker.agents;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.AgentId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the detection of installed agents. */
class AgentSettingsTest {
  @TempDir Path directory;
  private Path scripts;
  private AgentSettings settings;

  @BeforeEach
  void createAgentDirectory() throws Exception {
    settings =
        new AgentSettings(
            directory, directory.resolve("init.d"), SystemdSettings.standard(), Map.of(), "1");
    scripts = Files.createDirectories(directory.resolve("resource.d").resolve("test"));
  }

  private boolean has(String type) {
    return settings.has(new AgentId("ocf", "test", type));
  }

  private void file(String name, String permissions) throws Exception {
    Path file = Files.createFile(scripts.resolve(name));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }

  @Test
  void findsExecutableScript() throws Exception {
    file("web", "rwxr-xr-x");
    assertTrue(has("web"));
  }

  @Test
  void ignoresAnythingButExecutableFiles() throws Exception {
    file("notes", "rw-r--r--");
    Files.createDirectory(scripts.resolve("lib"));
    assertFalse(has("notes"));
    assertFalse(has("lib"), "a directory is executable, too");
    assertFalse(has("missing"));
  }

  @Test
  void rejectsPathOutsideAgentDirectory() throws Exception {
    file("web", "rwxr-xr-x");
    assertFalse(has("../test/web"));
  }

  @Test
  void reportsThatSystemdUnitHasNoAgentScript() {
    assertFalse(settings.has(new AgentId("systemd", null, "ssh")));
  }
}
