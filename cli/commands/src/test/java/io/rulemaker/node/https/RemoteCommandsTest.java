package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Command;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the commands with {@code --server}. */
@Timeout(120)
@Tag("system")
class RemoteCommandsTest extends HttpsTest {
  private String output;
  private String errors;

  @Test
  void recordsOperatorAsAuthorOfConfigurationChange() throws Exception {
    assertEquals(ExitCodes.OK, run("alice", alicesToken, "node", "standby", "n2"), errors);
    Command.ChangeConfiguration change =
        (Command.ChangeConfiguration) cluster.receivedCommands.get(0);
    assertTrue(change.author().startsWith("alice over https ("), change.author());
    assertEquals(ExitCodes.OK, run("alice", alicesToken, "status"), errors);
    assertTrue(output.contains("Node n2: standby"), output);
    assertEquals(ExitCodes.OK, run("alice", alicesToken, "explain", "--live", "db"), errors);
    assertEquals(ExitCodes.OK, run("alice", alicesToken, "simulate", "--live", "-S"), errors);
  }

  @Test
  void forceOverridesValidationOnServer() throws Exception {
    assertEquals(
        ExitCodes.OK,
        run("alice", alicesToken, "property", "set", "--force", "batch-limit=many"),
        errors);
    assertTrue(cluster.text().contains("value=\"many\""), cluster.text());
  }

  @Test
  void viewerHasReadOnlyAccess() throws Exception {
    assertEquals(200, get("/api/v1/status").statusCode());
    assertEquals(ExitCodes.DENIED, run("vera", verasToken, "node", "standby", "n2"));
    assertTrue(errors.contains("viewer"), errors);
    assertEquals(
        ExitCodes.DENIED,
        run("vera", verasToken, "status"),
        "the CIB contains resource parameters");
    assertTrue(cluster.receivedCommands.isEmpty(), cluster.receivedCommands.toString());
  }

  @Test
  void reportsRejectedLogin() throws Exception {
    assertEquals(ExitCodes.DENIED, run("alice", verasToken, "node", "standby", "n2"));
    assertTrue(errors.contains("unknown user or invalid token"), errors);
    assertTrue(cluster.receivedCommands.isEmpty(), cluster.receivedCommands.toString());
  }

  @Test
  void commandsManageUsersInConfiguration() throws Exception {
    console.get().writeTo(cluster.cib.child("configuration"));
    console = () -> ConsoleSettings.of(cluster.cib.child("configuration"));
    assertEquals(ExitCodes.OK, user("add", "ann"), errors);
    String token = output.strip();
    assertEquals(200, statusOf("ann", token));
    assertFalse(cluster.text().contains(token), "the token is not stored");
    assertEquals(ExitCodes.EXISTS, user("add", "ann", "--role", "operator"));
    assertEquals(ExitCodes.USAGE, user("add", "eve", "--role", "admin"));
    assertEquals(ExitCodes.USAGE, user("add", "a b"));
    assertEquals(ExitCodes.OK, user("list"));
    assertEquals("alice operator\nann viewer\nvera viewer\n", output);
    assertEquals(ExitCodes.OK, run("alice", alicesToken, "configure", "show"), errors);
    assertFalse(output.contains(vera.hash()), output);

    assertEquals(ExitCodes.OK, user("remove", "ann"), errors);
    assertEquals(401, statusOf("ann", token));
    assertEquals(ExitCodes.NO_SUCH_THING, user("remove", "ann"));
  }

  @Test
  void userLogsInWithTokenFromFile() throws Exception {
    console.get().writeTo(cluster.cib.child("configuration"));
    console = () -> ConsoleSettings.of(cluster.cib.child("configuration"));
    String token = "a:b/+= ".repeat(36) + "last";
    Path file = directory.resolve("vault");
    SecretFile.write(file, token + "\r\n");

    assertEquals(ExitCodes.OK, user("add", "ann", "--new-token-file=" + file), errors);

    assertEquals(200, statusOf("ann", token));
  }

  private int user(String... args) throws Exception {
    String[] words =
        Stream.concat(Stream.of("cluster", "user"), Stream.of(args)).toArray(String[]::new);
    return run("alice", alicesToken, words);
  }

  @Test
  void reloadsRenewedCertificateOnlyIfValid() throws Exception {
    assertEquals(200, statusOf("vera", verasToken));
    Path renewed = directory.resolve("renewed.pem");
    ServerCertificate.make(renewed, List.of("localhost"));
    for (String content : List.of(Files.readString(renewed), "corrupt")) {
      SecretFile.write(certificate(), content);
      pendingTimer.run();
      assertEquals(
          ExitCodes.OK, run("alice", alicesToken, "status", "--trust", renewed.toString()), errors);
      assertEquals(ExitCodes.NOT_CONNECTED, run("alice", alicesToken, "status"));
    }
  }

  @Test
  void commandsExplainConnectionFailures() throws Exception {
    int port = address().getPort();
    assertEquals(
        ExitCodes.NOT_CONNECTED,
        run("alice", alicesToken, "status", "--server", "https://localhost:1"));
    assertTrue(errors.contains("cannot be reached"), errors);
    assertEquals(
        ExitCodes.NOT_CONNECTED,
        run(
            "alice",
            alicesToken,
            "status",
            "--server",
            "https://127.0.0.2:" + service.addresses().get(1).getPort()));
    assertTrue(errors.contains("certificate for another host"), errors);
    assertEquals(
        ExitCodes.USAGE,
        run("alice", alicesToken, "status", "--server", "http://localhost:" + port));
    Path other = directory.resolve("other.pem");
    ServerCertificate.make(other, List.of("localhost"));
    assertEquals(
        ExitCodes.NOT_CONNECTED, run("alice", alicesToken, "status", "--trust", other.toString()));
    assertTrue(errors.contains("not trusted"), errors);
    assertEquals(
        ExitCodes.BAD_INPUT,
        run(
            "alice",
            alicesToken,
            "status",
            "--trust",
            Files.writeString(other, "text").toString()));
    assertTrue(errors.contains("no certificate"), errors);
  }

  /** Runs a command as a user, and returns its exit code. */
  private int run(String user, String token, String... args) throws IOException {
    Path tokenFile = directory.resolve("token");
    SecretFile.write(tokenFile, token + "\n");
    List<String> words = new ArrayList<>(Arrays.asList(args));
    words.addAll(List.of("--user", user, "--token-file", tokenFile.toString()));
    if (!words.contains("--server")) {
      words.addAll(List.of("--server", "https://localhost:" + address().getPort()));
    }
    if (!words.contains("--trust")) {
      words.addAll(List.of("--trust", trustFile().toString()));
    }
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Main.run(
            words.toArray(String[]::new), new Console(new PrintWriter(out), new PrintWriter(err)));
    output = out.toString();
    errors = err.toString();
    return code;
  }
}
