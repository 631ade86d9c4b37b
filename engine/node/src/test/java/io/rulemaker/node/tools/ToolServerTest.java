package io.rulemaker.node.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.agents.AgentEnvironment;
import io.rulemaker.cib.Limit;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.membership.Command;
import io.rulemaker.node.channel.LocalSockets;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.tools.Tools;
import io.rulemaker.tools.common.CallingProcess;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the real client, as installed for agents, against the server. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
@Tag("system")
class ToolServerTest {
  private static final String USER = System.getProperty("user.name");

  @TempDir Path directory;
  private Map<String, String> toolVariables;
  private ToolServer server;

  private record Result(int exitCode, String out, String err) {}

  private interface Behavior {
    void run(CallingProcess process) throws IOException;
  }

  @BeforeEach
  void install() throws IOException {
    Path launcher = Files.writeString(directory.resolve("it's"), "#!/bin/sh\necho own \"$@\"\n");
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    toolVariables =
        AgentTools.install(directory.resolve("tools"), directory.resolve("s"), launcher.toString());
  }

  @AfterEach
  void stop() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void forwardsCallerContextToToolAndReturnsItsResult() throws Exception {
    start(
        ToolServer.CALL_TIMEOUT,
        (user, words, process) -> {
          process.print(user + " " + words);
          process.printError(process.variable("A").orElseThrow() + process.variable("B"));
          return 105;
        });

    assertEquals(
        new Result(105, USER + " [cibadmin, a\nb, é, ]", "x=yOptional.empty"),
        run("USER=other A=x=y B= cibadmin 'a\nb' \"$(printf '\\303\\251')\" ''"));
  }

  @Test
  void passesArgumentsUnchangedIfPerlDecodesThem() throws Exception {
    start(
        ToolServer.CALL_TIMEOUT,
        (user, words, process) -> {
          process.print(words.get(1));
          return 0;
        });

    assertEquals(
        new Result(0, "é", ""), run("PERL_UNICODE=SDA cibadmin \"$(printf '\\303\\251')\""));
  }

  @Test
  void clientReadsAndWritesFilesInItsOwnDirectory() throws Exception {
    byte[] content = new byte[1 << 20];
    new Random(1).nextBytes(content);
    Files.write(directory.resolve("in"), content);
    start(
        process -> {
          process.writeFile("copy", process.readFile("in"));
          process.print(new String(process.readStandardInput(), UTF_8));
          assertThrows(NoSuchFileException.class, () -> process.readFile("missing"));
          assertThrows(IOException.class, () -> process.readFile("tools"));
          assertThrows(IOException.class, () -> process.writeFile("/dev/full", content));
        });

    assertEquals(new Result(0, "piped\n", ""), run("echo piped | cibadmin"));
    assertArrayEquals(content, Files.readAllBytes(directory.resolve("copy")));
  }

  @Test
  void runsToolInClientProcessIfServiceIsDownOrCibIsAFile() throws Exception {
    Result own = new Result(0, "own tool cibadmin -Q\n", "");
    assertEquals(own, run("cibadmin -Q"));

    start(process -> process.print("service"));

    assertEquals(own, run("CIB_file=x cibadmin -Q"));
    assertEquals(own, run("CIB_shadow=x cibadmin -Q"));
    assertEquals(own, run("CIB_shadow=0 cibadmin -Q"));
    assertEquals(new Result(0, "service", ""), run("CIB_file= cibadmin -Q"));
  }

  @Test
  void runsToolInClientProcessIfToolRequestsIt() throws Exception {
    start(CallingProcess::requireOwnProcess);

    assertEquals(new Result(0, "own tool cibadmin -Q\n", ""), run("cibadmin -Q"));
  }

  @Test
  void doesNotFallBackToClientProcessAfterReadingStandardInput() throws Exception {
    start(
        process -> {
          process.readStandardInput();
          process.requireOwnProcess();
        });

    assertEquals(
        new Result(70, "", "Internal error; see the log of the node service.\n"),
        run("echo x | cibadmin"));
  }

  @Test
  void rejectsOversizedInputAndReleasesItsBudget() throws Exception {
    start(process -> process.print("read " + process.readStandardInput().length));
    Limit limit = ToolServer.inputLimit(USER);
    int large = limit.max() - (64 << 10); // The command line and the environment count too.
    Result refused = run("head -c " + (limit.max() + 1) + " /dev/zero | cibadmin");
    assertEquals(65, refused.exitCode());
    assertTrue(refused.err().contains(limit.refusal()), refused.err());
    for (int call = 0; call < 2; call++) {
      assertEquals("read " + large, run("head -c " + large + " /dev/zero | cibadmin").out());
    }
  }

  @Test
  void answersGoldenRequest() throws Exception {
    start(
        ToolServer.CALL_TIMEOUT,
        (user, words, process) -> {
          process.print(words + process.variable("A").orElseThrow());
          return 105;
        });
    byte[] request = new GoldenFile("tool-request.hex").bytes();
    try (SocketChannel client = connect()) {
      client.write(ByteBuffer.wrap(request));
      byte[] response = Channels.newInputStream(client).readAllBytes();
      new GoldenFile("tool-response.hex").assertMatches(response);
    }
  }

  @Test
  void runsToolInClientProcessIfProtocolVersionIsUnknown() throws Exception {
    Path client = directory.resolve("tools/tool-client");
    Files.writeString(client, Files.readString(client).replace("_VERSION = 1;", "_VERSION = 2;"));
    start(process -> process.print("service"));
    assertEquals(new Result(0, "own tool cibadmin -Q\n", ""), run("cibadmin -Q"));
  }

  @Test
  void disconnectsSilentClient() throws Exception {
    start(Duration.ofMillis(50), (user, words, process) -> 0);

    try (SocketChannel silent = connect()) {
      assertEquals(-1, silent.read(ByteBuffer.allocate(1)));
    }
  }

  @Test
  void timedOutCallSendsNoFurtherRequests() {
    List<Command> sent = new ArrayList<>();
    MemberClient member = (command, callback) -> sent.add(command);

    Thread.currentThread().interrupt();
    assertThrows(AdminException.class, () -> member.connection().ask(new Command.ConfirmChange()));
    Thread.interrupted();

    assertEquals(List.of(), sent);
  }

  @Test
  void runsToolInClientProcessIfConnectionLimitIsReached() throws Exception {
    start(process -> process.print("service"));
    List<SocketChannel> idle = new ArrayList<>();
    while (LocalSockets.canAcceptClient(USER, Collections.nCopies(idle.size(), USER))) {
      idle.add(connect());
    }

    assertEquals(new Result(0, "own tool cibadmin\n", ""), run("cibadmin"));
    for (SocketChannel channel : idle) {
      channel.close();
    }
  }

  @Test
  void everyToolHasALauncherLink() throws IOException {
    try (Stream<Path> links = Files.list(Path.of("../../cli/compat/src/main/scripts"))) {
      assertEquals(
          Tools.names(), links.map(link -> link.getFileName().toString()).sorted().toList());
    }
  }

  private void start(Behavior behavior) throws IOException {
    start(
        ToolServer.CALL_TIMEOUT,
        (user, words, process) -> {
          try {
            behavior.run(process);
            return 0;
          } catch (IOException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  private void start(Duration timeout, ToolServer.Handler handler) throws IOException {
    server = new ToolServer(socket(), null, timeout, handler);
    server.start();
  }

  private Path socket() {
    return directory.resolve("s." + ToolServer.SOCKET_SUFFIX);
  }

  private SocketChannel connect() throws IOException {
    return SocketChannel.open(UnixDomainSocketAddress.of(socket()));
  }

  private Result run(String script) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script);
    builder.environment().clear();
    builder.environment().putAll(AgentEnvironment.base(toolVariables));
    Process shell = builder.directory(directory.toFile()).start();
    String out = new String(shell.getInputStream().readAllBytes(), UTF_8);
    String err = new String(shell.getErrorStream().readAllBytes(), UTF_8);
    return new Result(shell.waitFor(), out, err);
  }

  @Test
  void passesControlCharactersAsPartOfOneArgument() throws Exception {
    start(
        ToolServer.CALL_TIMEOUT,
        (user, words, process) -> {
          process.print(String.join("|", words));
          return 0;
        });
    assertEquals(
        new Result(0, "crm_attribute|a\037\rcibadmin\037-E", ""),
        run("crm_attribute \"$(printf 'a\\037\\rcibadmin\\037-E')\""));
  }
}
