package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the launcher script of a checkout. */
class LauncherTest {
  @ParameterizedTest
  @ValueSource(strings = {"verify", "explore"})
  void namesJarThatCannotBeRead(String command, @TempDir Path directory) throws Exception {
    Path home = directory.toRealPath();
    Path launcher = Files.copy(Path.of("../../rulemaker"), home.resolve("rulemaker"));
    Path jar = home.resolve("repository/library.jar");
    Files.writeString(
        Files.createDirectories(home.resolve("cli/dist/target")).resolve("classpath"),
        jar.toString());
    Process process = new ProcessBuilder("bash", launcher.toString(), command).start();
    String error = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(error.contains("rulemaker: cannot read " + jar), error);
    assertEquals(70, process.waitFor());
  }
}
