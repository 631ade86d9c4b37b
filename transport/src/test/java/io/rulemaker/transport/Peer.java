package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Controls a member that runs {@link PeerMain}, and records its output. */
abstract class Peer implements AutoCloseable {
  private static final long TIMEOUT_MS = 120_000;

  /** The number of output lines shown when a member does not behave as expected. */
  private static final int MAX_LINES_IN_ERROR = 50;

  /**
   * A line of a member's output.
   *
   * @param atMs the timestamp, in ms since the epoch
   */
  record Line(long atMs, String text) {}

  final String name;
  private final List<Line> lines = new ArrayList<>();
  private boolean ended;

  Peer(String name) {
    this.name = name;
  }

  /** Returns the arguments of {@link PeerMain}. */
  static List<String> arguments(
      String name, String bus, int lossDetectionMs, Map<String, String> members) {
    List<String> arguments = new ArrayList<>(List.of(name, bus, String.valueOf(lossDetectionMs)));
    members.forEach((member, address) -> arguments.add(member + "=" + address));
    return arguments;
  }

  /** Passes a command to the member. */
  abstract void sendCommand(String line) throws IOException;

  /** Sends a signal, such as {@code STOP}. */
  abstract void signal(String signal) throws IOException, InterruptedException;

  @Override
  public abstract void close();

  final void addLine(long atMs, String text) {
    synchronized (lines) {
      lines.add(new Line(atMs, text));
      lines.notifyAll();
    }
  }

  final void endOutput() {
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

  List<Line> lastLines() {
    return since(Math.max(0, mark() - MAX_LINES_IN_ERROR));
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
}
