package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A member that runs in its own process; see {@link PeerMain}. */
final class PeerProcess implements AutoCloseable {
  private static final long TIMEOUT_MS = 120_000;

  /** The number of output lines shown when a member does not behave as expected. */
  private static final int MAX_LINES_IN_ERROR = 50;

  /** Matches a line of a member's output: timestamp and text. */
  private static final Pattern OUTPUT_LINE = Pattern.compile("(\\d+) (.*)");

  /**
   * A line of a member's output.
   *
   * @param atMs the timestamp, in ms since the epoch
   */
  record Line(long atMs, String text) {}

  final String name;
  private final Process process;
  private final Writer in;
  private final List<Line> lines = new ArrayList<>();
  private boolean ended;

  PeerProcess(String name, String bus, int lossDetectionMs, Map<String, String> members)
      throws IOException {
    this.name = name;
    List<String> command =
        ChildJvm.command(
            "-cp",
            System.getProperty("java.class.path"),
            PeerMain.class.getName(),
            name,
            bus,
            String.valueOf(lossDetectionMs));
    members.forEach((member, address) -> command.add(member + "=" + address));
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    in = process.outputWriter(StandardCharsets.UTF_8);
    Thread reader = new Thread(this::read, "reader of " + name);
    reader.setDaemon(true);
    reader.start();
  }

  private void read() {
    try (BufferedReader out =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        Matcher matcher = OUTPUT_LINE.matcher(line);
        if (!matcher.matches()) {
          System.err.println(name + ": " + line); // Pass through log output from libraries.
          continue;
        }
        synchronized (lines) {
          lines.add(new Line(Long.parseLong(matcher.group(1)), matcher.group(2)));
          lines.notifyAll();
        }
      }
    } catch (IOException e) {
      System.err.println("member " + name + " cannot be read: " + e.getMessage());
    }
    synchronized (lines) {
      ended = true;
      lines.notifyAll();
    }
  }

  /** Returns the number of output lines so far, for use as a mark. */
  int mark() {
    synchronized (lines) {
      return lines.size();
    }
  }

  /** Returns the output lines after a mark. */
  List<Line> since(int mark) {
    synchronized (lines) {
      return List.copyOf(lines.subList(mark, lines.size()));
    }
  }

  /**
   * Waits for the first matching line after a mark.
   *
   * @param what a description of the expected line, for the error message
   */
  Line await(int mark, Predicate<String> condition, String what) throws InterruptedException {
    long deadline = System.currentTimeMillis() + TIMEOUT_MS;
    synchronized (lines) {
      int next = mark;
      while (true) {
        for (; next < lines.size(); next++) {
          if (condition.test(lines.get(next).text())) {
            return lines.get(next);
          }
        }
        long left = deadline - System.currentTimeMillis();
        assertTrue(left > 0 && !ended, () -> name + " never saw " + what + ": " + lastLines());
        lines.wait(left);
      }
    }
  }

  private List<Line> lastLines() {
    return lines.subList(Math.max(0, lines.size() - MAX_LINES_IN_ERROR), lines.size());
  }

  /** Waits for a view of exactly these members, in any order. */
  Line awaitView(int mark, String... members) throws InterruptedException {
    List<String> wanted = List.of(members).stream().sorted().toList();
    return await(
        mark,
        line ->
            line.startsWith("VIEW ")
                && List.of(line.substring(5).split(",")).stream().sorted().toList().equals(wanted),
        "a view of " + wanted);
  }

  /** Writes a command to the member's standard input. */
  void sendCommand(String line) throws IOException {
    in.write(line + "\n");
    in.flush();
  }

  /** Sends a signal, such as {@code STOP}. */
  void signal(String signal) throws IOException, InterruptedException {
    new ProcessBuilder("kill", "-" + signal, String.valueOf(process.pid()))
        .inheritIO()
        .start()
        .waitFor();
  }

  @Override
  public void close() {
    process.destroyForcibly();
    try {
      process.waitFor(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
