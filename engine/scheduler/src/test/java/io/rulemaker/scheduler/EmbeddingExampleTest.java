package io.rulemaker.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles and runs the example of the embedding guide on this module's class path. */
class EmbeddingExampleTest {
  private static final Path GUIDE = Path.of("../../docs/how-to/embed-the-scheduler.md");

  @Test
  void printsTheDocumentedOutput(@TempDir Path directory) throws Exception {
    Path source = Files.writeString(directory.resolve("Example.java"), codeBlock("java"));
    Path errors = directory.resolve("errors");
    Process example =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-cp",
                System.getProperty("java.class.path"),
                source.toString())
            .redirectError(errors.toFile())
            .start();

    String output = new String(example.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(0, example.waitFor(), Files.readString(errors));
    assertEquals(codeBlock("text"), output);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.apache.camel.CamelContext",
        "org.apache.kafka.clients.producer.Producer",
        "org.jgroups.JChannel",
        "picocli.CommandLine"
      })
  void classPathHasNoMessagingOrCommandLineLibrary(String className) {
    assertThrows(ClassNotFoundException.class, () -> Class.forName(className));
  }

  private static String codeBlock(String language) throws Exception {
    return Files.readString(GUIDE).split("```" + language + "\n")[1].split("```")[0];
  }
}
