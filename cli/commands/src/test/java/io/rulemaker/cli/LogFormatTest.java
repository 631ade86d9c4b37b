package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.integration.Integration;
import io.rulemaker.cib.integration.Integration.Kind;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.transport.integration.CamelComponentLoader;
import io.rulemaker.transport.integration.IntegrationLink;
import java.io.BufferedReader;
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

  /** Opens a Kafka integration in each direction, with a value that the client rejects. */
  public static final class InvalidIntegration {
    public static void main(String[] arguments) throws IOException, InterruptedException {
      try {
        link(false).open();
      } catch (IOException e) {
        LoggerFactory.getLogger("test").warn("Cannot open: {}", e.getMessage());
      }
      link(true).open(message -> {});
      Thread.sleep(60_000); // The consumer fails in the background.
      System.exit(1);
    }

    private static IntegrationLink link(boolean receives) {
      Map<String, String> parameters =
          Map.of("brokers", "127.0.0.1:9", "topic", "t", "security.protocol", "hunter2");
      Integration integration = new Integration("one", Kind.KAFKA, receives, parameters);
      return new IntegrationLink(integration, CamelComponentLoader.loader());
    }
  }

  @Test
  void librariesDoNotLogParametersOfIntegrations() throws IOException {
    Process process = start(InvalidIntegration.class, Map.of());
    StringBuilder lines = new StringBuilder();
    try (BufferedReader output = process.inputReader(UTF_8)) {
      String line;
      while (lines.indexOf("WARN  KafkaFetchRecords") < 0 && (line = output.readLine()) != null) {
        lines.append(line).append('\n');
      }
    } finally {
      process.destroyForcibly();
    }

    String log = lines.toString();
    assertFalse(log.contains("hunter2"), log);
    assertTrue(log.contains("Cannot open: the client failed with ConfigException"), log);
    assertTrue(log.contains("The client of an integration failed"), log);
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
    return new String(start(Writer.class, environment).getInputStream().readAllBytes(), UTF_8);
  }

  private static Process start(Class<?> main, Map<String, String> environment) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            ChildJvm.command(
                "-Dlogback.configurationFile=logback.xml",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    builder.environment().putAll(environment);
    return builder.redirectErrorStream(true).start();
  }
}
