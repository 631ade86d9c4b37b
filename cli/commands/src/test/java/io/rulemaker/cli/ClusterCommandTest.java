package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.membership.store.DocumentFile;
import io.rulemaker.node.archive.ArchiveReader;
import io.rulemaker.node.archive.ArchiveWriter;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.NodeKey;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the {@code cluster} command, which sets up a host as a cluster member. */
class ClusterCommandTest {
  @TempDir Path directory;
  private StringWriter err;
  private StringWriter out;

  private int run(String host, String command, String... more) {
    List<String> words = new ArrayList<>(List.of("cluster", command));
    words.addAll(Arrays.asList(more));
    words.addAll(List.of("--config", config(host).toString()));
    err = new StringWriter();
    out = new StringWriter();
    return Main.run(
        words.toArray(String[]::new), new Console(new PrintWriter(out), new PrintWriter(err)));
  }

  /** Invites a node on one host, and returns the exit code of joining with its code on another. */
  private int join(String inviter, String node, String host, String... options) {
    TestInvitation invitation = new TestInvitation(config(inviter), node);
    int code = run(host, "join", invitation.arguments(options));
    invitation.awaitJoined();
    return code;
  }

  private Path config(String host) {
    return directory.resolve(host).resolve("etc").resolve("node.yaml");
  }

  private Path data() {
    return directory.resolve("data");
  }

  @BeforeEach
  void init() {
    int code =
        run(
            "s1",
            "init",
            "demo",
            "s1=127.0.0.1:7800",
            "s2=127.0.0.2",
            "--node",
            "s1",
            "--data",
            data().toString());
    assertEquals(ExitCodes.OK, code, () -> err.toString());
  }

  @Test
  void initCreatesFirstMember() throws Exception {
    NodeConfig config = NodeConfigReader.read(config("s1"));
    assertEquals("s1", config.node());
    assertEquals("demo", config.cluster());
    assertEquals(List.of("127.0.0.2:7800"), config.members().get("s2"));
    assertEquals(data(), config.data());
    assertTrue(config.quorum().twoNode(), "a two-member cluster needs two_node");
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(config.key())));
    assertTrue(Files.isDirectory(data().resolve("cib")));
  }

  @Test
  void initPrintsNextStepsInOrder() throws IOException {
    String data = "--data=" + directory.resolve("other");
    try (TestWitness witness = new TestWitness()) {
      String option = "--witness=" + witness.address();
      run("w1", "init", "shop", "a=127.0.0.1", "b=127.0.0.2", "--node=a", option, data);
    }

    String steps = "(?s).*witness enroll.*node run.*cluster invite.*cluster watchdog enable.*";
    assertTrue(out.toString().matches(steps), out::toString);
  }

  @Test
  void initRequiresAddressForUnresolvableName() {
    assertEquals(ExitCodes.USAGE, run("l1", "init", "demo", "none.invalid", "s2=127.0.0.2"));
    assertTrue(err.toString().contains("specify its address as none.invalid=IP"), err.toString());
    assertEquals(ExitCodes.USAGE, run("l1", "init", "demo", "localhost", "s2=127.0.0.2"));
    assertFalse(Files.exists(config("l1")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a=203.0.113.1 b=203.0.113.2",
        "a=127.0.0.1,203.0.113.1 b=127.0.0.2,203.0.113.2",
        "a=none.invalid b=203.0.113.2",
        "a=255.255.255.255 b=203.0.113.2",
        "a=127.0.0.1 b=::1",
        "a=127.0.1.1 b=203.0.113.2"
      })
  void initRejectsUnusableAddressUnlessForced(String members) {
    String words = "shop " + members + " --node=a --data=" + directory.resolve("other");

    assertEquals(ExitCodes.USAGE, run("a", "init", words.split(" ")));

    assertTrue(err.toString().contains("--force"), err::toString);
    assertFalse(Files.exists(config("a")) || Files.exists(directory.resolve("other")));
    assertEquals(ExitCodes.OK, run("a", "init", (words + " --force").split(" ")), err::toString);
    assertTrue(Files.exists(config("a")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a=127.0.0.1 b=127.0.0.1", "a=127.0.0.1 b=127.0.0.2,127.0.0.3"})
  void initReportsInvalidMembersAsArgumentErrors(String members) {
    String words = "shop " + members + " --node=a --data=" + directory.resolve("other");

    assertEquals(ExitCodes.USAGE, run("a", "init", words.split(" ")), err::toString);

    assertFalse(err.toString().contains("node.yaml"), err::toString);
    assertFalse(Files.exists(config("a")));
  }

  /** Asserts that a join fails without side effects, and that its code still works with --force. */
  private void assertJoinNeedsForce(String node, String error, String... options)
      throws IOException {
    TestInvitation invitation = new TestInvitation(config("s1"), node);

    assertEquals(ExitCodes.USAGE, run("new", "join", invitation.arguments(options)));

    assertTrue(err.toString().contains(error), err::toString);
    assertFalse(Files.exists(config("new")));
    assertEquals(List.of(key("s1")), accepted("s1"));
    assertEquals(ExitCodes.OK, run("new", "join", invitation.arguments("--force")), err::toString);
    invitation.awaitJoined();
    assertTrue(accepted("s1").contains(key("new")));
  }

  private void editNodeYaml(String text, String replacement) throws IOException {
    Files.writeString(config("s1"), Files.readString(config("s1")).replace(text, replacement));
  }

  @Test
  void joinRejectsCodeForAddressOfAnotherHost() throws IOException {
    editNodeYaml("127.0.0.2", "203.0.113.2");
    assertJoinNeedsForce("s2", "as 's2': '203.0.113.2' is not an address of this host");
  }

  @Test
  void joinSucceedsAfterAddressIsCorrectedOnInvitingHost() throws Exception {
    editNodeYaml("127.0.0.2", "203.0.113.2");
    TestInvitation wrong = new TestInvitation(config("s1"), "s2");
    assertEquals(ExitCodes.USAGE, run("s2", "join", wrong.arguments()));
    run("other", "join", wrong.arguments("--force")); // This ends the invitation.
    wrong.awaitJoined();

    editNodeYaml("203.0.113.2", "127.0.0.2");

    assertEquals(ExitCodes.OK, join("s1", "s2", "s2"), err::toString);
    assertEquals(List.of("127.0.0.2:7800"), NodeConfigReader.read(config("s2")).addresses());
    assertEquals(List.of(key("s1"), key("s2")), accepted("s1"));
  }

  @Test
  void joinRejectsExecutorAddressOfAnotherHost() throws IOException {
    assertJoinNeedsForce("x1", "Correct --address", "--address=203.0.113.9:7800");
  }

  @Test
  void joinRejectsCodeWithoutAddressOnHostOfAnotherNode() throws IOException {
    String hostName = InetAddress.getLocalHost().getHostName().replaceFirst("\\..*", "");
    editNodeYaml("  s2:", "  '" + hostName + "':");
    assertJoinNeedsForce("x1", "this host has the name of the node '" + hostName + "'");
  }

  @Test
  void linksNamesOfflineProcedureIfServiceIsNotRunning() {
    String socket = "--socket=" + directory.resolve("none");
    assertEquals(ExitCodes.NOT_CONNECTED, run("s1", "links", "s1=127.0.9.1", socket));
    assertTrue(err.toString().contains("edit 'members' in '" + config("s1")), err::toString);
  }

  private JsonNode json(String command, String... more) throws IOException {
    assertEquals(ExitCodes.OK, run("s1", command, more), () -> err.toString());
    return parse(out.toString());
  }

  private static JsonNode parse(String text) throws IOException {
    return new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(text);
  }

  @Test
  void hostCommandsPrintOneJsonDocument() throws IOException {
    assertTrue(json("certificate", "--json").get("pem").asText().startsWith("-----BEGIN"));
    String archive = directory.resolve("backup.tar.gz").toString();
    assertEquals(archive, json("backup", archive, "--json").get("file").asText());
    assertEquals(ExitCodes.USAGE, run("s1", "destroy", "--yes", "--output-as=xml"));
    assertEquals(4, json("destroy", "--yes", "--json").get("removed").size());
  }

  @Test
  void setupCommandsPrintResultAsJson() throws IOException {
    String data = "--data=" + directory.resolve("other");
    run("j1", "init", "shop", "a=127.0.0.1", "b=127.0.0.2", "--node=a", data, "--json");
    JsonNode created = parse(out.toString());
    assertEquals("shop", created.get("cluster").asText());
    assertTrue(created.at("/advice/0").asText().contains("witness"), created::toString);

    join("j1", "b", "j2", "--json");
    JsonNode joined = parse(out.toString());
    assertEquals("member", joined.get("role").asText());
    assertTrue(joined.get("startCommand").asText().endsWith("--config " + config("j2")));
  }

  @Test
  void invitePrintsJoinCommandsAsJsonBeforeItTimesOut() throws IOException {
    int code = run("s1", "invite", "--listen=127.0.0.1:0", "--for=1ms", "--json");

    assertEquals(ExitCodes.TIMEOUT, code, err::toString);
    JsonNode invitation = parse(out.toString()).at("/invitations/0");
    assertEquals("s2", invitation.get("node").asText());
    assertTrue(invitation.get("command").asText().startsWith("rulemaker cluster join 127.0.0.1:"));
  }

  @Test
  void initRefusesToOverwriteExistingMember() {
    assertEquals(ExitCodes.EXISTS, run("s1", "init", "other", "s1=127.0.0.1:7800", "--node", "s1"));
  }

  @Test
  void joinUsesFilesWrittenByInit() throws Exception {
    assertEquals(ExitCodes.OK, join("s1", "s2", "s2"), err::toString);
    NodeConfig first = NodeConfigReader.read(config("s1"));
    NodeConfig second = NodeConfigReader.read(config("s2"));
    assertEquals("s2", second.node());
    assertEquals(first.members(), second.members());
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(second.key())));
    assertNotEquals(key("s1").encoded(), key("s2").encoded());
  }

  @Test
  void joinWarnsAboutHttpsAddressOfInvitingHost() throws IOException {
    Files.writeString(
        config("s1"), Files.readString(config("s1")) + "http:\n  listen: 203.0.113.1:7801\n");

    assertEquals(ExitCodes.OK, join("s1", "s2", "s2"), err::toString);

    String warning = "'203.0.113.1' is not an address of this host: correct http.listen in ";
    assertTrue(err.toString().contains(warning + config("s2")), err::toString);
  }

  private PublicNodeKey key(String host) throws IOException {
    return NodeKey.read(config(host).resolveSibling(KeyFiles.KEY)).publicKey();
  }

  /** Returns the keys that a host accepts. */
  private List<PublicNodeKey> accepted(String host) throws IOException {
    KeyList list = KeyFiles.readList(config(host).resolveSibling(KeyFiles.LIST));
    return list.stream().filter(EnrolledKey::isValid).map(EnrolledKey::key).toList();
  }

  @Test
  void revokedExecutorIsNotAdmittedUntilEnrolled() throws Exception {
    join("s1", "ghost", "x", "--address=127.0.0.9:7800");
    run("s1", "keys", "revoke", "ghost");
    run("x", "keys", "list", "--own");
    String ghost = out.toString().strip();
    assertEquals(key("x").toString(), ghost);
    assertEquals(List.of(key("s1")), accepted("s1"));

    assertEquals(ExitCodes.USAGE, run("s1", "keys", "enroll", ghost), "not a member");
    assertEquals(ExitCodes.USAGE, run("s1", "keys", "enroll", "ghost"));
    assertEquals(ExitCodes.OK, run("s1", "keys", "enroll", "--executor", ghost), err::toString);
    assertEquals(List.of(key("x"), key("s1")), accepted("s1"));

    assertEquals(ExitCodes.DENIED, run("x", "keys", "revoke", "--force", "s1"));
    assertEquals(ExitCodes.USAGE, run("s1", "keys", "revoke", "s1"));
    assertEquals(ExitCodes.OK, run("s1", "keys", "revoke", "ghost"), err::toString);
    assertEquals(List.of(key("s1")), accepted("s1"));
  }

  @Test
  void keyRotationListsNodesThatHaveNotReplacedTheirKeys() {
    assertEquals(ExitCodes.TIMEOUT, run("s1", "keys", "rotate", "--timeout=1s"));
    assertTrue(err.toString().contains("[s1]"), err::toString);
    run("s1", "keys", "list");
    assertTrue(out.toString().startsWith("s1 member rotating "), out::toString);
  }

  @Test
  void joinReplacesLostKeyAndKeepsSettings() throws IOException {
    join("s1", "s2", "s2");
    String yaml = Files.readString(config("s2")) + "decision-timeout: 40s\n";
    Files.writeString(config("s2"), yaml);
    assertEquals(
        ExitCodes.EXISTS, run("s2", "join", "127.0.0.1:1", "0".repeat(32)), "it has a key");
    Files.delete(config("s2").resolveSibling(KeyFiles.KEY));
    TestInvitation other = new TestInvitation(config("s1"), "x1");
    assertEquals(ExitCodes.EXISTS, run("s2", "join", other.arguments()), "another node's code");
    assertEquals(ExitCodes.OK, run("x1", "join", other.arguments()), "the code is still valid");
    other.awaitJoined();

    assertEquals(ExitCodes.OK, join("s1", "s2", "s2"), err::toString);

    assertEquals(yaml, Files.readString(config("s2")));
    assertEquals(List.of(key("s1"), key("s2")), accepted("s1").subList(0, 2));
    assertEquals(accepted("s1"), accepted("s2"));
  }

  @Test
  void restoreGivesAnotherMemberItsOwnHttpsCertificate() throws Exception {
    String archive = directory.resolve("backup.tar.gz").toString();
    run("s1", "certificate");
    String original = json("certificate", "--json").get("sha256").asText();
    run("s1", "backup", archive);
    for (String node : List.of("s1", "s2")) {
      run("s1", "destroy", "--yes");
      assertEquals(ExitCodes.OK, run("s1", "restore", archive, "--node", node), err::toString);
      String restored = json("certificate", "--json").get("sha256").asText();
      assertEquals(node.equals("s1"), restored.equals(original), node);
    }
  }

  @Test
  void restoreWarnsAboutAnAddressThatTheHostLacks() throws Exception {
    String archive = directory.resolve("backup.tar.gz").toString();
    String data = directory.resolve("other").toString();
    String[] init = {
      "demo", "s1=127.0.0.1", "s2=203.0.113.2", "--node", "s1", "--data", data, "--force"
    };
    assertEquals(ExitCodes.OK, run("l1", "init", init), err::toString);
    assertEquals(ExitCodes.OK, run("l1", "backup", archive), err::toString);
    for (String node : List.of("s1", "s2")) {
      run("l1", "destroy", "--yes");
      assertEquals(ExitCodes.OK, run("l1", "restore", archive, "--node", node), err::toString);
      boolean warned = err.toString().contains("'203.0.113.2' is not an address of this host");
      assertEquals(node.equals("s2"), warned, err::toString);
    }
  }

  @Test
  void inviteDerivesRoleFromArguments() {
    assertEquals(
        ExitCodes.OK, run("s1", "invite", "-n", "s2", "s3=127.0.0.3", "x1"), err::toString);
    assertEquals(
        List.of(
            "[dry run] Invite s2 as member",
            "[dry run] Invite s3 as member",
            "[dry run] Invite x1 as executor"),
        out.toString().lines().toList());
    assertEquals(ExitCodes.USAGE, run("s1", "invite", "s2=10.0.9.2"));
    assertTrue(err.toString().contains("'rulemaker cluster links'"), err::toString);
  }

  @Test
  void restoresDestroyedMemberFromBackup() throws Exception {
    String archive = directory.resolve("backup.tar.gz").toString();
    assertEquals(ExitCodes.OK, run("s1", "backup", archive), () -> err.toString());
    NodeConfig first = NodeConfigReader.read(config("s1"));
    PublicNodeKey key = key("s1");
    List<String> archived = new ArrayList<>();
    ArchiveReader.read(Path.of(archive), (name, size, changedMs, content) -> archived.add(name));
    assertFalse(archived.contains("files" + first.key()), "the private key stays on its host");
    String[] restore = {archive, "--node", "s2"};
    assertEquals(ExitCodes.EXISTS, run("s1", "restore", restore), "this host is a member");

    assertEquals(ExitCodes.OK, run("s1", "destroy", "--yes"), () -> err.toString());
    assertEquals(ExitCodes.BAD_CONFIGURATION, run("s1", "restore", archive, "--node", "stranger"));
    assertEquals(ExitCodes.OK, run("s1", "restore", restore), () -> err.toString());
    NodeConfig restored = NodeConfigReader.read(config("s1"));
    assertEquals("s2", restored.node());
    assertEquals(first.members(), restored.members());
    assertEquals(List.of(key, key("s1")), accepted("s1"));
    assertTrue(out.toString().contains("cluster keys enroll " + key("s1")), out::toString);
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(restored.key())));
    try (Stream<Path> files = Files.list(data().resolve("cib"))) {
      Path version =
          files.filter(file -> file.toString().endsWith(".xml")).findFirst().orElseThrow();
      byte[] stored = Files.readAllBytes(version);
      assertTrue(DocumentFile.read(stored).recovering(), "a restored member must not vote yet");
    }
  }

  @Test
  void setupCommandsWriteOneAddressPerLinkToNodeYaml() throws Exception {
    String[] words = {
      "demo",
      "s1=127.0.0.1:7800,127.1.0.1:7800",
      "s2=127.0.0.2:7800,127.1.0.2:7800",
      "--node",
      "s1",
      "--data",
      directory.resolve("other").toString()
    };
    assertEquals(ExitCodes.OK, run("l1", "init", words), () -> err.toString());
    NodeConfig first = NodeConfigReader.read(config("l1"));
    assertEquals(List.of("127.0.0.1:7800", "127.1.0.1:7800"), first.addresses());
    String[] executor = {"--address", "127.0.0.9:7800", "--address", "127.1.0.9:7800"};
    assertEquals(ExitCodes.OK, join("l1", "x1", "lx", executor), () -> err.toString());
    assertEquals(
        List.of("127.0.0.9:7800", "127.1.0.9:7800"),
        NodeConfigReader.read(config("lx")).addresses());
  }

  @Test
  void setupCommandsWriteKafkaSettingsToNodeYaml() throws Exception {
    List<String> words =
        List.of("demo s1 s2 s3 --node s1 --bootstrap k1:9092 --replication 1".split(" "));
    List<String> all = new ArrayList<>(words);
    all.addAll(List.of("--data", directory.resolve("other").toString()));
    all.addAll(List.of("--bus-property", "security.protocol=SASL_SSL"));
    all.addAll(List.of("--bus-property", "sasl.jaas.config=a.b required user='it''s \"me\"';"));
    assertEquals(ExitCodes.OK, run("k1", "init", all.toArray(new String[0])), () -> err.toString());
    Path file = config("k1");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertEquals(ExitCodes.OK, join("k1", "s2", "k2"), err::toString);
    assertEquals(Files.getPosixFilePermissions(file), Files.getPosixFilePermissions(config("k2")));
    NodeConfig second = NodeConfigReader.read(config("k2"));
    assertEquals(NodeConfigReader.read(file).bus(), second.bus());
    Bus.Kafka bus = (Bus.Kafka) second.bus();
    assertEquals("a.b required user='it''s \"me\"';", bus.properties().get("sasl.jaas.config"));
    assertEquals(Set.of("s1", "s2", "s3"), second.members().keySet());
  }

  @Test
  void clustersOfSameNameGetDifferentIdsThatMatchTheirKeys() throws Exception {
    Set<String> ids = new HashSet<>();
    for (String host : List.of("k1", "k2")) {
      String data = "--data=" + directory.resolve("data-" + host);
      assertEquals(
          ExitCodes.OK,
          run(host, "init", "demo", "s1", "--node=s1", "--bootstrap=k:9092", data),
          err::toString);
      NodeConfig config = NodeConfigReader.read(config(host));
      String id = ((Bus.Kafka) config.bus()).clusterId();

      assertEquals(NodeKey.read(config.key()).publicKey().cluster(), id);
      assertTrue(ids.add(id));
    }
  }

  @Test
  void joinsWithSingleUseInvitationCode() throws Exception {
    StringWriter output = new StringWriter();
    Console there = new Console(new PrintWriter(output), new PrintWriter(output));
    String file = config("s1").toString();
    String[] invite = {
      "cluster", "invite", "s2", "x1", "--listen", "127.0.0.1:0", "--for", "60s", "--config", file
    };
    CompletableFuture<Integer> invited =
        CompletableFuture.supplyAsync(() -> Main.run(invite, there));
    while (!output.toString().contains("Waiting for the hosts to join") && !invited.isDone()) {
      Thread.sleep(20);
    }
    List<String> joins = output.toString().lines().filter(line -> line.startsWith("On ")).toList();
    assertEquals(2, joins.size(), output.toString());
    String[] member = joins.get(0).replaceFirst(".* join ", "").split(" ");
    String[] executor = joins.get(1).replaceFirst(".* join ", "").split(" ");
    char last = member[1].charAt(member[1].length() - 1);
    String wrong = member[1].substring(0, member[1].length() - 1) + (last == '0' ? '1' : '0');
    assertEquals(ExitCodes.DENIED, run("s2", "join", member[0], wrong), () -> err.toString());
    String otherHost = "0000" + member[1].substring(4);
    assertEquals(ExitCodes.BAD_INPUT, run("s2", "join", member[0], otherHost));
    assertTrue(err.toString().contains("is not the host that issued this code"), err.toString());
    assertEquals(ExitCodes.USAGE, run("s2", "join", member[0], "abc"));
    assertFalse(Files.exists(config("s2")), "a rejected node leaves no state behind");

    assertEquals(ExitCodes.OK, run("s2", "join", member), () -> err.toString());
    NodeConfig second = NodeConfigReader.read(config("s2"));
    assertEquals("s2", second.node());
    assertEquals(List.of(key("s1"), key("s2")), accepted("s1"));
    assertEquals(accepted("s1"), accepted("s2"));
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(second.key())));
    assertEquals(ExitCodes.DENIED, run("s3", "join", member), "the code was used");

    assertEquals(ExitCodes.OK, run("x1", "join", executor), () -> err.toString());
    NodeConfig third = NodeConfigReader.read(config("x1"));
    assertTrue(third.role().isExecutor());
    assertEquals(List.of("127.0.0.1:7800"), third.addresses());
    assertEquals(ExitCodes.OK, invited.get(10, TimeUnit.SECONDS), output::toString);
  }

  @Test
  void destroyRequiresConfirmation() {
    assertEquals(ExitCodes.UNSAFE, run("s1", "destroy"));
    assertTrue(Files.exists(data()));
    assertEquals(ExitCodes.OK, run("s1", "destroy", "--yes"));
    assertFalse(Files.exists(data()));
    assertFalse(Files.exists(config("s1")));
  }

  @Test
  void certificatePrintsGeneratedCertificate() throws Exception {
    assertEquals(ExitCodes.OK, run("s1", "certificate", "--name", "a.b"), () -> "" + err);
    Path file = config("s1").resolveSibling("https.pem");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertEquals(ExitCodes.EXISTS, run("s1", "certificate", "--name", "c.d"));
    assertEquals(ExitCodes.OK, run("s1", "certificate"));
    assertTrue(out.toString().contains("BEGIN CERTIFICATE"), out.toString());
    assertFalse(out.toString().contains("PRIVATE"), out.toString());
    String yaml = Files.readString(config("s1"));
    Files.writeString(config("s1"), yaml.replaceAll("(?m)^# (http:|  [a-z]+: )", "$1"));
    assertEquals(file, NodeConfigReader.read(config("s1")).http().certificate());
  }

  @Test
  void leaveReportsThatServiceIsNotRunning() throws Exception {
    Files.writeString(
        config("s1"),
        Files.readString(config("s1")) + "socket: " + directory.resolve("none") + "\n");
    assertEquals(ExitCodes.NOT_CONNECTED, run("s1", "leave"));
    assertEquals(1, err.toString().lines().count());
  }

  @Test
  void joinReadsCodeWithoutWaitingForEndOfInput() {
    InputStream terminal =
        new InputStream() {
          @Override
          public int read() throws IOException {
            throw new IOException("a terminal would block here");
          }
        };
    InputStream original = System.in;
    byte[] line = "typed\n".getBytes(StandardCharsets.UTF_8);
    System.setIn(new SequenceInputStream(new ByteArrayInputStream(line), terminal));
    try {
      assertEquals(ExitCodes.USAGE, run("s2", "join", "127.0.0.1:1"));
    } finally {
      System.setIn(original);
    }
    assertTrue(err.toString().contains("'typed'"), err.toString());
  }

  /**
   * Backs up s1, destroys it, and returns a copy of the backup with one entry added or replaced.
   */
  private String craftedBackup(String entry, String content) throws Exception {
    Path genuine = directory.resolve("genuine.tar.gz");
    assertEquals(ExitCodes.OK, run("s1", "backup", genuine.toString()), () -> err.toString());
    assertEquals(ExitCodes.OK, run("s1", "destroy", "--yes"), () -> err.toString());
    Path crafted = directory.resolve("crafted.tar.gz");
    try (ArchiveWriter archive = new ArchiveWriter(crafted)) {
      ArchiveReader.read(
          genuine,
          (name, size, modifiedMs, in) -> archive.add(name, new String(in.readAllBytes(), UTF_8)));
      archive.add(entry, content);
      archive.complete();
    }
    return crafted.toString();
  }

  private void assertNothingIsRestored(String archive, int exitCode) throws Exception {
    assertEquals(exitCode, run("s1", "restore", archive), () -> err.toString());
    try (Stream<Path> files = Files.list(config("s1").getParent())) {
      assertEquals(List.of(), files.toList());
    }
    assertFalse(Files.exists(data()));
  }

  @Test
  void restoreWritesOutsideTheConfigurationDirectoryOnlyIfAllowed() throws Exception {
    Path outside = Files.createDirectory(directory.resolve("outside"));
    Path victim = Files.writeString(outside.resolve("victim"), "original");
    String archive = craftedBackup("files" + victim, "replaced");

    assertNothingIsRestored(archive, ExitCodes.BAD_INPUT);
    assertEquals("original", Files.readString(victim));

    assertEquals(ExitCodes.OK, run("s1", "restore", archive, "--allow", outside.toString()));
    assertEquals("replaced", Files.readString(victim));
  }

  @Test
  void backupArchiveLayoutMatchesGoldenFile() throws Exception {
    Path archive = directory.resolve("backup.tar.gz");
    assertEquals(ExitCodes.OK, run("s1", "backup", archive.toString()), err::toString);
    StringBuilder layout = new StringBuilder();
    ArchiveReader.read(
        archive,
        (name, size, modifiedMs, in) -> {
          // The formats of the other entries are versioned separately.
          boolean own = List.of("format", "config").contains(name);
          layout.append(name + (own ? "=" + new String(in.readAllBytes(), UTF_8) : "") + "\n");
        });
    new GoldenFile("backup.txt").assertMatches(layout.toString().replace(directory.toString(), ""));
  }

  @Test
  void restoreRejectsUnknownVersion() throws Exception {
    assertNothingIsRestored(craftedBackup("format", "2"), ExitCodes.BAD_INPUT);
    assertTrue(err.toString().contains("unsupported backup format 2: expected 1"), err::toString);
  }

  @Test
  void restoreReportsNewerConfigurationFormat() throws Exception {
    String archive = craftedBackup("document", "rulemaker-document 4 sha512 0\n");
    assertNothingIsRestored(archive, ExitCodes.BAD_INPUT);
    String error = err.toString();
    assertTrue(error.contains("format 4: expected 3; use the release that wrote it"), error);
    assertFalse(error.contains("corrupt"), error);
  }

  @Test
  void restoreValidatesKeyListBeforeItWrites() throws Exception {
    String archive = craftedBackup("files" + config("s1").resolveSibling("enrolled-keys"), "1 x");
    assertNothingIsRestored(archive, ExitCodes.BAD_INPUT);
    assertTrue(err.toString().contains(archive), err::toString);
  }

  @Test
  void restoreReportsTruncatedArchive() throws Exception {
    Path archive = Path.of(craftedBackup("format", "1"));
    Files.write(archive, new byte[0]);
    assertNothingIsRestored(archive.toString(), ExitCodes.BAD_INPUT);
    assertTrue(err.toString().contains("unexpected end of file"), err::toString);
  }

  @Test
  void restoreRejectsParentReferences() throws Exception {
    String entry = "files" + config("s1").resolveSibling("../victim");
    assertNothingIsRestored(craftedBackup(entry, "x"), ExitCodes.BAD_INPUT);
  }

  @Test
  void restoreRejectsArchiveThatRedirectsConfigurationPath() throws Exception {
    String archive = craftedBackup("config", directory.resolve("node.yaml").toString());
    assertNothingIsRestored(archive, ExitCodes.BAD_INPUT);
  }

  @Test
  void restoreValidatesNodeYamlBeforeItWrites() throws Exception {
    String archive = craftedBackup("files" + config("s1"), "node: s1");
    assertNothingIsRestored(archive, ExitCodes.BAD_CONFIGURATION);
  }

  @Test
  void restoreValidatesTheConfigurationBeforeItWrites() throws Exception {
    assertNothingIsRestored(craftedBackup("document", "corrupt"), ExitCodes.BAD_INPUT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[fd77::1]:7800", "[fd77::1]", "fd77::1", "FD77:0:0:0:0:0:0:1"})
  void initAcceptsIpv6Address(String address) throws Exception {
    String data = "--data=" + directory.resolve("other");
    assertEquals(
        ExitCodes.OK,
        run("a", "init", "shop", "a=" + address + ",fe80::1%eth9", "--node=a", "--force", data),
        () -> err.toString());
    assertEquals(
        List.of("[fd77::1]:7800", "[fe80::1%eth9]:7800"),
        NodeConfigReader.read(config("a")).addresses());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[fd77::1", "fd77:::1", "[fd77::1]7800", "host:70000", "host:x", ":7800", "a b"})
  void initRejectsInvalidAddress(String address) {
    String data = "--data=" + directory.resolve("other");
    assertEquals(ExitCodes.USAGE, run("a", "init", "shop", "a=" + address, "--node=a", data));
    assertFalse(Files.exists(config("a")));
  }

  @Test
  void initAcceptsIpv6Broker() throws Exception {
    run(
        "a",
        "init",
        "shop",
        "a",
        "--node=a",
        "--bootstrap=[fd77::9]:9092",
        "--data=" + directory.resolve("other"));
    assertEquals(
        "[fd77::9]:9092", ((Bus.Kafka) NodeConfigReader.read(config("a")).bus()).bootstrap());
  }
}
