package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.ChildJvm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Tests the log of a service whose standard error is a pipe that nobody reads. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServiceLogTest {
  private static final int LINES = 30_000;

  private Process process;

  /** Logs many lines, and exits like a command when its standard input is closed. */
  public static final class Service {
    public static void main(String[] arguments) throws IOException {
      ServiceLog.install();
      for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
        LoggerFactory.getLogger("test").error("line {}", i);
      }
      System.out.println("logged");
      System.in.readAllBytes();
      System.err.flush();
      System.exit(0);
    }
  }

  private void start(int lines) throws IOException {
    List<String> command =
        ChildJvm.command(
            "-Dlogback.configurationFile=logback.xml",
            "-cp",
            ChildJvm.testClassPath(),
            Service.class.getName(),
            Integer.toString(lines));
    process = new ProcessBuilder(command).start();
  }

  @AfterEach
  void stop() {
    process.destroyForcibly();
  }

  @Test
  void everyLineIsWrittenOrReportedAsDropped() throws IOException {
    start(LINES);
    assertEquals("logged", process.inputReader().readLine());

    int written = 0;
    int dropped = 0;
    while (written + dropped < LINES) {
      String line = process.errorReader().readLine();
      if (line.contains("Dropped")) {
        dropped += Integer.parseInt(line.replaceAll(".*Dropped (\\d+) log lines.*", "$1"));
      } else {
        written++;
      }
    }

    assertEquals(LINES, written + dropped);
    assertTrue(dropped > 0);
  }

  @Test
  void exitsWhileLogIsBlocked() throws IOException, InterruptedException {
    start(LINES);
    process.getOutputStream().close();

    assertEquals(0, process.waitFor());
  }

  @Test
  void writesLastLinesBeforeExiting() throws IOException {
    start(200);
    process.getOutputStream().close();

    assertEquals(200, process.errorReader().lines().count());
  }
}
