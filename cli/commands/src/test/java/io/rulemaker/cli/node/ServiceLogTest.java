package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests the log of a service whose standard error is blocked or full. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServiceLogTest {
  private static final int LINES = 30_000;

  private Process process;

  /**
   * Logs many lines, and one per input byte. Exits like a command when its standard input is
   * closed.
   */
  public static final class Service {
    public static void main(String[] arguments) throws IOException {
      ServiceLog.install();
      for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
        LoggerFactory.getLogger("test").error("line {}", i);
      }
      ServiceLog.flush();
      System.out.println("logged");
      while (System.in.read() >= 0) {
        LoggerFactory.getLogger("test").error("requested");
      }
      System.err.flush();
      System.exit(0);
    }
  }

  private void start(int lines) throws IOException {
    process = new ProcessBuilder(command(lines)).start();
  }

  private static List<String> command(int lines) {
    return ChildJvm.command(
        "-Dlogback.configurationFile=logback.xml",
        "-cp",
        ChildJvm.testClassPath(),
        Service.class.getName(),
        Integer.toString(lines));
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
  void resumesAfterFailedWritesAndCountsThem(@TempDir Path directory) throws Exception {
    // Writes fail as on a full disk while the file exceeds the size limit of the process.
    Path log = Files.write(directory.resolve("log"), new byte[4 << 20]);
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "ulimit -f 2048; exec \"$@\"", "sh"));
    command.addAll(command(3));
    process =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    assertEquals("logged", process.inputReader().readLine());

    Files.write(log, new byte[0]);
    process.getOutputStream().write('\n');
    process.getOutputStream().close();

    assertEquals(0, process.waitFor());
    String text = Files.readString(log);
    assertTrue(text.contains("requested"), text);
    assertTrue(text.contains("Dropped 3 log lines because the log could not be written"), text);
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
