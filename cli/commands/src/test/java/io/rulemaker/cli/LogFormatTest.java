package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.integration.Integration;
import io.rulemaker.cib.integration.Integration.Kind;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.transport.integration.DeliveryResult;
import io.rulemaker.transport.integration.OutgoingEvent;
import io.rulemaker.transport.integration.Receiver;
import io.rulemaker.transport.integration.Sender;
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
    public static void main(String[] arguments) {
      try (Sender sender = new Sender(() -> integration(false))) {
        DeliveryResult result =
            sender.send(new OutgoingEvent("", OutgoingEvent.Severity.NOTICE, "{}"));
        LoggerFactory.getLogger("test").warn("Cannot send: {}", result.reason());
      }
      try {
        Receiver.of(integration(true), "demo").run(null);
      } catch (Exception e) {
        LoggerFactory.getLogger("test")
            .warn("Cannot receive: {}", DeliveryResult.retry(e).reason());
      }
      LoggerFactory.getLogger("org.apache.camel.component.kafka.KafkaProducer").warn("hunter2");
    }

    private static Integration integration(boolean receives) {
      Map<String, String> parameters =
          Map.of("brokers", "127.0.0.1:9", "topic", "t", "security.protocol", "hunter2");
      return new Integration("one", Kind.KAFKA, receives, parameters);
    }
  }

  @Test
  void librariesDoNotLogParametersOfIntegrations() throws IOException {
    Process process = start(InvalidIntegration.class, Map.of());
    StringBuilder lines = new StringBuilder();
    try (BufferedReader output = process.inputReader(UTF_8)) {
      String line;
      while (lines.indexOf("WARN  KafkaProducer") < 0 && (line = output.readLine()) != null) {
        lines.append(line).append('\n');
      }
    } finally {
      process.destroyForcibly();
    }

    String log = lines.toString();
    assertFalse(log.contains("hunter2"), log);
    assertTrue(log.contains("Cannot send: the client failed with ConfigException"), log);
    assertTrue(log.contains("Cannot receive: the client failed with ConfigException"), log);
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
