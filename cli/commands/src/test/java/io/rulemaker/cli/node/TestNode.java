package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.Main;
import io.rulemaker.cli.TestInvitation;
import io.rulemaker.cli.console.Console;
import io.rulemaker.fixtures.ClassArchive;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.Signals;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.LiveClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A node service running in a separate process. */
final class TestNode {
  final String name;
  private final Path directory;
  private Process process;

  TestNode(String name, Path directory) {
    this.name = name;
    this.directory = directory;
  }

  /**
   * Makes this node the only member of a new cluster.
   *
   * @return the custom policy directory, which is empty
   */
  Path initAlone() throws IOException {
    run(
        "cluster",
        "init",
        "demo",
        name + "=127.0.0.1:" + FreePorts.one(),
        "--node",
        name,
        "--config",
        config().toString(),
        "--data",
        data().toString());
    Path policies = Files.createDirectories(config().resolveSibling("policies"));
    String yaml = Files.readString(config()).replaceAll("(?m)^(socket|policies):.*\n", "");
    Files.writeString(config(), yaml + "socket: " + socket() + "\npolicies: [" + policies + "]\n");
    return policies;
  }

  Path socket() {
    return directory.resolve("node.sock");
  }

  Path config() {
    return directory.resolve("etc").resolve("node.yaml");
  }

  Path data() {
    return directory.resolve("data");
  }

  private static List<String> program(String... arguments) {
    List<String> command = ClassArchive.program();
    command.addAll(List.of(arguments));
    return command;
  }

  /** Runs a command in this process, which is faster than a new one, and returns its output. */
  String run(String... arguments) throws IOException {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    int exitCode = Main.run(arguments, new Console(out, out));
    Files.writeString(
        log(), output.toString(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    assertEquals(0, exitCode, () -> String.join(" ", arguments) + "\n" + logged());
    return output.toString();
  }

  /** Starts a CLI command against this node in a separate process. */
  Process startCommand(String... arguments) throws IOException {
    List<String> words = new ArrayList<>(List.of(arguments));
    words.addAll(List.of("--socket", socket().toString()));
    return new ProcessBuilder(program(words.toArray(String[]::new)))
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
        .start();
  }

  void start() throws IOException {
    start(Map.of());
  }

  void start(Map<String, String> environment) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(program("node", "run", "--config", config().toString()))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    builder.environment().putAll(environment);
    process = builder.start();
  }

  void kill() throws InterruptedException {
    process.destroyForcibly();
    assertTrue(process.waitFor(60, TimeUnit.SECONDS));
  }

  /** Sends a signal, such as {@code STOP}. */
  void signal(String signal) throws IOException, InterruptedException {
    Signals.send(signal, process.pid());
  }

  /** Sends SIGTERM. */
  void terminate() {
    process.destroy();
  }

  int awaitShutdown() throws InterruptedException {
    assertTrue(
        process.waitFor(120, TimeUnit.SECONDS), () -> "the service did not exit:\n" + logged());
    return process.exitValue();
  }

  /** Returns the PID of the worker process that computes decisions, or 0 if there is none. */
  long decisionWorker() {
    return process
        .children()
        .mapToLong(ProcessHandle::pid)
        .filter(TestNode::isDecisionWorker)
        .findFirst()
        .orElse(0);
  }

  /** Reads {@code /proc} directly, because the JDK truncates long command lines. */
  private static boolean isDecisionWorker(long pid) {
    try {
      String command = Files.readString(Path.of("/proc/" + pid + "/cmdline"));
      return command.endsWith("WorkerMain\0decisions\0") && !command.contains("Confinement");
    } catch (IOException e) {
      return false; // The process has exited.
    }
  }

  boolean runs() {
    return process != null && process.isAlive();
  }

  Reply ask(Command command) throws IOException {
    try (LiveClient client = LiveClient.connect(socket())) {
      return client.ask(command);
    } catch (IOException e) {
      throw new IOException(e.getMessage() + "\n" + logged(), e);
    }
  }

  /** Returns this node's view of the cluster state, or null if it does not respond. */
  Reply.State state() {
    try {
      return ask(new Command.Query()) instanceof Reply.State state ? state : null;
    } catch (IOException e) {
      return null;
    }
  }

  private Path log() {
    return directory.resolve("log");
  }

  /** Returns the node's log and state, for the message of a failed test. */
  String diagnostics() {
    Reply.State state = runs() ? state() : null;
    return logged()
        + "\nnow: "
        + (state == null
            ? "no response"
            : "leader "
                + state.leader()
                + ", term "
                + state.term()
                + ", quorate "
                + state.quorate()
                + ", settled "
                + state.settled()
                + ", members "
                + state.members()
                + ", notes "
                + state.notes()
                + ", CIB "
                + state.cib());
  }

  String logged() {
    try {
      return name + ":\n" + Files.readString(log());
    } catch (IOException e) {
      return name + " has no log: " + e;
    }
  }

  /** Invites another node, and joins it with the given options. */
  void admit(TestNode other, String... options) throws IOException {
    TestInvitation invitation = new TestInvitation(config(), other.name);
    List<String> words = new ArrayList<>(List.of("cluster", "join", "--config=" + other.config()));
    words.addAll(List.of(invitation.arguments(options)));
    other.run(words.toArray(String[]::new));
    invitation.awaitJoined();
  }
}
