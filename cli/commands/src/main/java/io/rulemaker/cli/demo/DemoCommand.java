package io.rulemaker.cli.demo;

import static io.rulemaker.admin.common.AdminException.Kind.DENIED;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.admin.Admin;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.config.NodeConfig;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a disposable cluster, prints what it does, and reads commands from the terminal. */
@Command(
    name = "demo",
    description =
        "Run a disposable three-node cluster on loopback, without root. It has a web service, a"
            + " promotable resource, a policy, fencing and the web console. Prints events and"
            + " decisions, and runs the commands that you type. Ctrl-C removes the cluster.",
    exitCodeList = {
      "0:stopped with 'quit' or Ctrl-D, or the output pipe was closed",
      "64:invalid option or argument",
      "69:the cluster did not start",
      "74:the temporary directory is unusable",
      "77:run as root on a cluster node",
      "102:cannot connect to the broker",
      "130:stopped with Ctrl-C"
    })
public final class DemoCommand implements Callable<Integer> {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  private static final long POLL_INTERVAL_MS = 400;
  private static final int CONNECT_TIMEOUT_MS = 10_000;
  private static final String PROMPT = "demo> ";
  private static final String ERASE_LINE = "\r\033[K";

  @Option(
      names = "--bootstrap",
      paramLabel = "HOST:PORT",
      description = "Connect the nodes through this Kafka broker instead of directly.")
  private String bootstrap;

  @Mixin private Output output;

  /** Held while a typed command runs, so that events do not overwrite an editor. */
  private final Lock terminal = new ReentrantLock();

  private final DemoEvents events = new DemoEvents();
  private final Queue<DemoEvents.Entry> pending = new ConcurrentLinkedQueue<>();
  private boolean interactive;

  /** Whether the saved policy could not be loaded for lack of a node with quorum. */
  private volatile boolean loadDeferred;

  @Override
  public Integer call()
      throws IOException, CommandFailure, GeneralSecurityException, InterruptedException {
    output.rejectXml();
    if (Files.isWritable(NodeConfig.FILE)) {
      throw DENIED.exception(
          "This host is a cluster node. Run the demo as an unprivileged user, so that it cannot affect that node.");
    }
    HostPort broker = bootstrap == null ? null : broker();
    interactive = output.isText() && isTerminal(0) && isTerminal(1);
    output.progress("Starting the nodes n1, n2 and n3 on loopback. This can take a minute ...");
    try (DemoCluster cluster = new DemoCluster()) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "demo-shutdown"));
      DemoFiles.Access access = cluster.start(broker);
      long deadlineNs = System.nanoTime() + START_TIMEOUT.toNanos();
      while (!isReady(cluster, access)) {
        cluster.requireStarting(deadlineNs);
        Thread.sleep(POLL_INTERVAL_MS);
      }
      follow(cluster, access);
    }
    return ExitCodes.OK;
  }

  private HostPort broker() {
    try {
      HostPort broker = HostPort.parse(bootstrap);
      if (!isListening(broker)) {
        throw UNREACHABLE.exception(
            "Cannot connect to a Kafka broker at '%s'. Start it, or omit --bootstrap.", broker);
      }
      return broker;
    } catch (IllegalArgumentException e) {
      throw INVALID_ARGUMENT.exception(
          e, "Invalid --bootstrap '%s': expected HOST:PORT.", bootstrap);
    }
  }

  private static boolean isReady(DemoCluster cluster, DemoFiles.Access access) {
    return Stream.of(access.web(), access.console())
            .allMatch(url -> isListening(HostPort.parse(URI.create(url).getAuthority())))
        && cluster.ask(Admin::state).filter(Reply.State::settled).isPresent();
  }

  private static boolean isListening(HostPort address) {
    try (Socket socket = new Socket()) {
      socket.connect(address.resolve(), CONNECT_TIMEOUT_MS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean isTerminal(int descriptor) throws IOException {
    return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
        .toString()
        .matches("/dev/(pts|tty).*");
  }

  /** Prints the instructions. Then prints events and reloads the policy until the demo ends. */
  private void follow(DemoCluster cluster, DemoFiles.Access access)
      throws IOException, InterruptedException {
    File policy = cluster.files.file(DemoFiles.POLICY).toFile();
    long loadedMs = policy.lastModified();
    long previousMs = loadedMs;
    long readyMs = System.currentTimeMillis();
    output.show(access, Files.readAllLines(cluster.files.file("help.txt")));
    showIfInteractive(PROMPT);
    if (interactive) {
      DaemonThread.begin(() -> readCommands(cluster), "demo-prompt");
    }
    Thread loader = null;
    while (cluster.isOpen() && !output.console.out().checkError()) {
      cluster.bootRequested();
      long savedMs = policy.lastModified();
      // An editor empties or removes the file for a moment, so it must be the same in two polls.
      boolean saved = savedMs != loadedMs && savedMs == previousMs && policy.exists();
      previousMs = savedMs;
      if ((loader == null || !loader.isAlive())
          && (saved || (loadDeferred && hasQuorum(cluster)))) {
        loadedMs = savedMs;
        loadDeferred = false;
        loader = DaemonThread.begin(() -> load(cluster, policy), "demo-policy");
      }
      cluster
          .ask(admin -> admin.history().incidents(null).timeline())
          .ifPresent(timeline -> pending.addAll(events.next(timeline, System.currentTimeMillis())));
      // The events of the start would push the instructions off the screen.
      pending.removeIf(entry -> entry.atMs() < readyMs);
      printPending();
      Thread.sleep(POLL_INTERVAL_MS);
    }
  }

  private static boolean hasQuorum(DemoCluster cluster) {
    return cluster.ask(Admin::state).filter(Reply.State::quorate).isPresent();
  }

  private void load(DemoCluster cluster, File policy) {
    Consumer<String> report =
        text -> pending.add(new DemoEvents.Entry(System.currentTimeMillis(), "policy", text));
    report.accept("Loading policy.drl ...");
    try {
      Process command = cluster.command("policy load " + policy).redirectErrorStream(true).start();
      try (BufferedReader messages = command.inputReader(UTF_8)) {
        messages.lines().map(line -> line.replaceFirst("^rulemaker: ", "")).forEach(report);
      }
      int exitCode = command.onExit().join().exitValue();
      loadDeferred = exitCode == ExitCodes.NOT_CONNECTED || exitCode == ExitCodes.NO_QUORUM;
      if (loadDeferred) {
        report.accept("The policy will be loaded when the cluster has quorum.");
      } else if (exitCode != ExitCodes.OK) {
        report.accept("Save the file to try again.");
      }
    } catch (IOException e) {
      report.accept("Cannot run 'policy load': " + e.getMessage());
    }
  }

  private void printPending() {
    if (!pending.isEmpty() && terminal.tryLock()) {
      try {
        showIfInteractive(ERASE_LINE);
        for (DemoEvents.Entry entry = pending.poll(); entry != null; entry = pending.poll()) {
          output.show(entry, entry.line());
        }
        showIfInteractive(PROMPT);
      } finally {
        terminal.unlock();
      }
    }
  }

  private void showIfInteractive(String text) {
    output.console.out().print(interactive ? text : "");
    output.console.flush();
  }

  private void readCommands(DemoCluster cluster) {
    try (cluster;
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String line = input.readLine();
          line != null && !line.strip().matches("quit|exit");
          line = input.readLine()) {
        terminal.lock();
        try {
          if (!line.isBlank()) {
            // Accept a command that was copied with the program name.
            cluster
                .command(line.replaceFirst("^\\s*\\S*rulemaker ", ""))
                .inheritIO()
                .start()
                .onExit()
                .join();
          }
          showIfInteractive(PROMPT);
        } finally {
          terminal.unlock();
        }
      }
    } catch (IOException e) {
      output.console.warn("Cannot read or run a command: " + e.getMessage());
    }
  }
}
