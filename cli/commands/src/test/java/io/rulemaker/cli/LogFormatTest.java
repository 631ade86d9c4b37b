package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.ChildJvm;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the log configuration that is shipped, in a process of its own. */
class LogFormatTest {
  private static final String VALUE = "value\nFORGED \u001b[2J";

  /** Logs a hostile value as an argument and as the message of an exception. */
  public static final class Writer {
    public static void main(String[] arguments) {
      LoggerFactory.getLogger("test").warn("Set {}", VALUE, new IOException(VALUE));
    }
  }

  @Test
  void valueCannotForgeLineOrControlTerminal() throws IOException {
    String log = log(Map.of());

    assertTrue(log.contains(" WARN  test: Set value?FORGED ?[2J"), log);
    assertTrue(log.contains("java.io.IOException: value"), log);
    assertFalse(log.contains("\nFORGED") || log.contains("\u001b"), log);
  }

  @Test
  void journalFormatStartsWithThePriority() throws IOException {
    String log = log(Map.of("RULEMAKER_LOG", "journal"));

    assertTrue(log.startsWith("<4>test: Set value"), log);
  }

  private static String log(Map<String, String> environment) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            ChildJvm.command(
                "-Dlogback.configurationFile=logback.xml",
                "-cp",
                System.getProperty("java.class.path"),
                Writer.class.getName()));
    builder.environment().putAll(environment);
    return new String(
        builder.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);
  }
}
