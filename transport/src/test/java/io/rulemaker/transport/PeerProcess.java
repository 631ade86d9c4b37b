package io.rulemaker.transport;

import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.fixtures.Signals;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A member that runs in its own process, so that a test can freeze or kill it. */
final class PeerProcess extends Peer {
  /** Matches a line of a member's output: timestamp and text. */
  private static final Pattern OUTPUT_LINE = Pattern.compile("(\\d+) (.*)");

  private final Process process;
  private final Writer in;

  PeerProcess(String name, String bus, int lossDetectionMs, Map<String, String> members)
      throws IOException {
    super(name);
    List<String> command =
        ChildJvm.command("-cp", System.getProperty("java.class.path"), PeerMain.class.getName());
    command.addAll(arguments(name, bus, lossDetectionMs, members));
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
        addLine(Long.parseLong(matcher.group(1)), matcher.group(2));
      }
    } catch (IOException e) {
      System.err.println("member " + name + " cannot be read: " + e.getMessage());
    }
    endOutput();
  }

  @Override
  void sendCommand(String line) throws IOException {
    in.write(line + "\n");
    in.flush();
  }

  @Override
  void signal(String signal) throws IOException, InterruptedException {
    Signals.send(signal, process.pid());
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
