package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cli.console.Console;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.tools.ServiceTools;
import io.rulemaker.node.tools.ToolServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Runs commands through the real launcher and client, in the layout of a package. A script that
 * prints its arguments stands in for the JVM.
 */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
@Tag("system")
class ServiceCommandsTest {
  private static final Path ROOT = Path.of("../..");
  private static final String CLIENT =
      "engine/node/src/main/resources/io/rulemaker/node/tools/tool-client";

  @TempDir Path home;
  private final FakeCluster cluster = new FakeCluster();
  private final List<String> users = new CopyOnWriteArrayList<>();
  private Analyzer analyzer = Analyzer.IN_PROCESS;
  private Duration timeout = ToolServer.CALL_TIMEOUT;
  private ToolServer server;
  private volatile boolean killed;

  @BeforeEach
  void installPackage() throws IOException {
    Launchers.install(home, "all=$*; echo \"JVM${all##*.Main}\"");
    installClient(100); // so that the result does not depend on the load
  }

  @AfterEach
  void stop() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status",
        "status -Afo --notes",
        "status --by-node",
        "status --json",
        "status --output-as JSON",
        "status --output-as=xml",
        "status --simple",
        "status -s --json",
        "status --json -A",
        "resource",
        "resource where vip",
        "resource move missing",
        "resource ban web n2 --dry-run",
        "node list",
        "configure show"
      })
  void printsTheSameAsTheJvm(String line) throws IOException {
    cluster.fencings.add(new Reply.Fencing("n3", "off", "n2", 1, "failed", "délai", 0));
    serve(cluster);
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int exitCode = Main.run(line.split(" "), new Console(writer, writer), options -> cluster);

    ChildCommand hosted = shell("./rulemaker " + line);

    assertEquals(withoutTime(output.toString()), withoutTime(hosted.output()));
    assertEquals(exitCode, hosted.exitCode());
  }

  @Test
  void queriesAsTheCallerOnTheSelectedSocket() throws IOException {
    serve(cluster);
    ChildCommand warning =
        new ChildCommand(
            1,
            "CLUSTER WARN: service down: db, failed: db_start_0 on n2 (no space left), offline node: n3, FENCING DISABLED\n");

    assertEquals(warning, shell("USER=other RULEMAKER_SOCKET=x ./rulemaker status --socket s -s"));
    assertEquals(List.of(System.getProperty("user.name")), users);
    assertEquals(warning, shell("RULEMAKER_SOCKET=x ./rulemaker status -s --socket=s"));
    assertStartsJvm("status --socket x");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--watch",
        "-Aw 1",
        "--help",
        "--server https://n1",
        "--token-file file",
        "--unknown",
        "--socket s --socket s"
      })
  void leavesOtherOptionsAndUsageErrorsToTheJvm(String options) throws IOException {
    serve(cluster);
    assertStartsJvm("status " + options);
  }

  @ParameterizedTest
  @ValueSource(strings = {"CIB_file", "RULEMAKER_SERVER", "RULEMAKER_DEBUG", "RULEMAKER_JAVA_OPTS"})
  void startsJvmIfTheEnvironmentAffectsIt(String variable) throws IOException {
    serve(cluster);
    assertEquals(new ChildCommand(0, "JVM status\n"), shell(variable + "=1 ./rulemaker status"));
  }

  @Test
  void serviceRunsNoOtherCommandAndReadsNoArgumentFile() throws IOException {
    serve(cluster);
    Path file = Files.writeString(home.resolve("arguments"), "--json");

    assertEquals(new ChildCommand(0, "JVM survive\n"), shell("commands/tool-client survive"));
    assertStartsJvm("configure load file");
    assertStartsJvm("configure edit");
    assertStartsJvm("node output vip");
    assertStartsJvm("resource --help");
    assertStartsJvm("status @" + file);
  }

  @Test
  void launcherSendsOnlyListedCommandsToTheClient() throws IOException {
    ChildCommand.script(home.resolve("commands/tool-client"), "echo client");

    for (String line :
        List.of(
            "status", "property unset a", "cluster watchdog enable", "quorum", "fence history")) {
      assertEquals("client\n", shell("./rulemaker " + line).output(), line);
    }
    for (String line :
        List.of("node run", "cluster stop", "statuses", "survive", "fence confirm n1")) {
      assertStartsJvm(line);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"quorum", "ticket list", "fence history", "integration list"})
  void answersAQueryWithoutAJvm(String line) throws IOException {
    serve(cluster);

    ChildCommand result = shell("./rulemaker " + line);

    assertEquals(0, result.exitCode(), result.output());
    assertFalse(result.output().contains("JVM"), result.output());
  }

  @Test
  void listsOnlyExistingCommands() {
    Map<String, CommandLine> commands = Main.allCommands(Console.standard()).getSubcommands();
    ServiceCommands.SUBCOMMANDS.forEach(
        (command, names) ->
            names.forEach(
                name ->
                    assertEquals(
                        name, commands.get(command).getSubcommands().get(name).getCommandName())));
  }

  @Test
  void appliesChangeOnce() throws IOException {
    List<Command> changes = serveAndRecordChanges(() -> {});

    ChildCommand result = shell("./rulemaker configure location prefer web 50: n2");

    assertEquals(0, result.exitCode(), result.output());
    assertEquals(1, changes.size());
    assertTrue(CibWriter.write(cluster.cib).contains("id=\"prefer\""));
  }

  @Test
  void doesNotRepeatChangeWhoseResultIsUnknown() throws IOException {
    List<Command> changes = serveAndRecordChanges(this::disconnect);

    ChildCommand result = shell("./rulemaker resource move web n2");

    assertEquals(102, result.exitCode(), result.output());
    assertTrue(result.output().contains("the result is unknown"), result.output());
    assertEquals(1, changes.size());
  }

  /** The cases cover each request from the stop to the one that starts the resource again. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void interruptedRestartDoesNotLeaveResourceStopped(int requestsWhileStopped) throws IOException {
    cluster.carriesOut = true;
    AtomicInteger requests = new AtomicInteger();
    ToolServer.Handler tools =
        new ServiceTools(
            "n1",
            user ->
                (command, callback) -> {
                  Reply reply = cluster.ask(command);
                  if (isStopped() && requests.incrementAndGet() == requestsWhileStopped) {
                    killClient();
                  }
                  callback.accept(reply);
                },
            analyzer,
            new ServiceCommands());
    CompletableFuture<Void> ended = listenUntilEnded(tools);

    shell("echo $$ > pid; exec ./rulemaker resource restart web");
    ended.join();

    assertTrue(killed, "the restart never stopped the resource");
    assertFalse(isStopped());
  }

  @Test
  void writeErrorDoesNotAbandonRestart() throws IOException {
    cluster.carriesOut = true;
    List<Command> changes = serveAndRecordChanges(() -> {});

    ChildCommand result = shell("./rulemaker resource restart vip > /dev/full");

    assertEquals(74, result.exitCode(), result.output());
    assertEquals(2, changes.size());
    assertFalse(isStopped());
  }

  private boolean isStopped() {
    return CibWriter.write(cluster.cib.child("configuration")).contains("Stopped");
  }

  private void killClient() {
    try {
      long pid = Long.parseLong(Files.readString(home.resolve("pid")).strip());
      killed = true;
      ProcessHandle client = ProcessHandle.of(pid).orElseThrow();
      client.destroy();
      client.onExit().join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts the server, and returns a future that completes when its first call ends. */
  private CompletableFuture<Void> listenUntilEnded(ToolServer.Handler tools) throws IOException {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    listen(
        (user, words, process) -> {
          try {
            return tools.run(user, words, process);
          } finally {
            ended.complete(null);
          }
        });
    server.start();
    return ended;
  }

  /** The JVM applies the change, so a service that resumes must not apply it too. */
  @Test
  void dropsChangeOfCallerThatHasStartedOver() throws Exception {
    installClient(1);
    CompletableFuture<Void> resume = new CompletableFuture<>();
    List<Command> commands = new CopyOnWriteArrayList<>();
    MemberAccess access =
        user ->
            (command, callback) -> {
              resume.join();
              commands.add(command);
              callback.accept(cluster.ask(command));
            };
    CompletableFuture<Void> ended =
        listenUntilEnded(new ServiceTools("n1", access, analyzer, new ServiceCommands()));

    assertStartsJvm("resource move web n2");
    resume.complete(null);
    ended.join();

    assertEquals(List.of(new Command.Query()), commands.stream().distinct().toList());
  }

  @Test
  void startsJvmIfTheWorkerIsUnavailable() throws IOException {
    analyzer =
        new Analyzer() {
          @Override
          public <R> R run(Analysis<R> analysis) {
            throw AdminException.Kind.TRY_AGAIN.exception("cannot start a worker process");
          }
        };
    List<Command> changes = serveAndRecordChanges(() -> {});

    assertStartsJvm("resource move web n2");
    assertEquals(List.of(), changes);
  }

  @Test
  void confirmationRenewsTheTimeLimit() throws IOException {
    timeout = Duration.ofSeconds(3);
    listen(
        (user, words, process) -> {
          long end = System.nanoTime() + timeout.plusSeconds(1).toNanos();
          while (System.nanoTime() < end) {
            process.confirmWaiting();
            LockSupport.parkNanos(50_000_000);
          }
          return 3;
        });
    server.start();
    assertEquals(new ChildCommand(3, ""), shell("./rulemaker status"));
  }

  @Test
  void runsOnlyStatusForOtherUsers() throws IOException {
    ServiceTools tools =
        new ServiceTools(
            "n1",
            user -> (command, callback) -> callback.accept(cluster.ask(command)),
            analyzer,
            new ServiceCommands());
    listen((user, words, process) -> tools.run("nobody", words, process));
    server.start();

    assertEquals(1, shell("./rulemaker status -s").exitCode());
    assertStartsJvm("configure show");
  }

  @Test
  void startsJvmWithoutServiceOrClient() throws IOException {
    assertStartsJvm("status");
    serve(cluster);
    Files.delete(home.resolve("commands/tool-client"));
    assertStartsJvm("status");
  }

  @Test
  void ignoresPerlOptionsOfTheCaller() throws IOException {
    assertEquals(
        new ChildCommand(0, "JVM status\n"), shell("PERL5OPT=-MMissing ./rulemaker status"));
  }

  @Test
  void startsJvmIfServiceIsFrozen() throws IOException {
    installClient(1);
    listen((user, words, process) -> 0); // accepts no connection
    assertStartsJvm("status");
  }

  @Test
  void discardsOutputOfIncompleteCall() throws IOException {
    listen(
        (user, words, process) -> {
          process.print("x".repeat(100_000)); // exceeds the buffer, so it is sent
          process.print("x".repeat(100_000));
          throw new UncheckedIOException(new IOException("disconnected"));
        });
    server.start();
    assertStartsJvm("status");
  }

  @Test
  void serviceReceivesNoEnvironmentAndCannotWriteFiles() throws IOException {
    List<String> received = new CopyOnWriteArrayList<>();
    listen(
        (user, words, process) -> {
          process.variable("PATH").ifPresent(received::add);
          try {
            process.writeFile("planted", new byte[1]);
            return 0;
          } catch (IOException e) {
            throw new IllegalStateException(e);
          }
        });
    server.start();

    assertStartsJvm("status");
    assertFalse(Files.exists(home.resolve("planted")));
    assertEquals(List.of(), received);
  }

  @Test
  void readerThatStopsEarlyDoesNotChangeExitCode() throws IOException {
    listen(
        (user, words, process) -> {
          process.print("x".repeat(1 << 20));
          return 1;
        });
    server.start();
    assertEquals(new ChildCommand(1, "x"), shell("set -o pipefail; ./rulemaker status | head -c1"));
  }

  @Test
  void reportsWriteError() throws IOException {
    serve(cluster);
    ChildCommand result = shell("./rulemaker status > /dev/full");
    assertEquals(74, result.exitCode());
    assertTrue(result.output().contains("Cannot write the output"), result.output());
  }

  private List<Command> serveAndRecordChanges(Runnable beforeReply) throws IOException {
    List<Command> changes = new CopyOnWriteArrayList<>();
    serve(
        command -> {
          if (!(command instanceof Command.Query)) {
            changes.add(command);
            beforeReply.run();
          }
          return cluster.ask(command);
        });
    return changes;
  }

  private void disconnect() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void installClient(int timeoutSeconds) throws IOException {
    String text =
        Files.readString(ROOT.resolve(CLIENT))
            .replaceFirst("(COMMAND_TIMEOUT_SECONDS = )\\d+", "$1" + timeoutSeconds);
    Path client = Files.writeString(home.resolve("commands/tool-client"), text);
    Files.setPosixFilePermissions(client, PosixFilePermissions.fromString("rwx------"));
  }

  private void serve(LiveConnection member) throws IOException {
    MemberAccess access =
        user ->
            (command, callback) -> {
              users.add(user);
              callback.accept(member.ask(command));
            };
    listen(new ServiceTools("n1", access, analyzer, new ServiceCommands()));
    server.start();
  }

  private void listen(ToolServer.Handler handler) throws IOException {
    Path socket = home.resolve("s." + ToolServer.SOCKET_SUFFIX);
    server = new ToolServer(socket, null, timeout, handler);
  }

  private void assertStartsJvm(String line) throws IOException {
    assertEquals(new ChildCommand(0, "JVM " + line + "\n"), shell("./rulemaker " + line));
  }

  private ChildCommand shell(String script) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", script).redirectErrorStream(true);
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("RULEMAKER_SOCKET", "s");
    Process process = builder.directory(home.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new ChildCommand(process.onExit().join().exitValue(), output);
  }

  private static String withoutTime(String status) {
    return status.replaceAll("(Last updated|<last_update).*", "$1");
  }
}
