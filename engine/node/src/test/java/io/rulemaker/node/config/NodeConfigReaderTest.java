package io.rulemaker.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import io.rulemaker.node.https.HttpsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parsing of {@code node.yaml} and its error messages. */
class NodeConfigReaderTest {
  private static final String GOOD =
      """
      node: s1
      cluster: demo
      members:
        s1: 10.0.0.1:7800
        s2: 10.0.0.2:7800
      quorum:
        two_node: true
      decision-timeout: 1500ms
      policies: [policies]
      """;

  @TempDir Path directory;

  private Path file() {
    return directory.resolve("node.yaml");
  }

  private NodeConfig read(String text) throws IOException, ConfigException {
    return NodeConfigReader.read(Files.writeString(file(), text));
  }

  @Test
  void readsValidFileAndAppliesDefaults() throws Exception {
    NodeConfig config = read(GOOD);
    assertEquals("s1", config.node());
    assertEquals(List.of("10.0.0.2:7800"), config.members().get("s2"));
    assertEquals(1500, config.decisionTimeoutMs());
    assertEquals(List.of(directory.resolve("policies")), config.policies());
    assertEquals(directory.resolve("node.key"), config.key());
    assertEquals(NodeConfig.DATA, config.data());
    assertEquals(LiveClient.SOCKET, config.socket());
  }

  @Test
  void keepsGoldenKeys() throws IOException {
    new GoldenFile("node-yaml-keys.txt")
        .assertListsFieldsOf(List.of(NodeConfigReader.Written.class));
  }

  @Test
  void enablesHttpsOnlyIfConfigured() throws Exception {
    assertEquals(List.of(), read(GOOD).http().listen());
    HttpsSettings http = read(GOOD + "http:\n  listen: 0.0.0.0:7801\n").http();
    assertEquals(List.of("0.0.0.0:7801"), http.listen());
    assertEquals(directory.resolve("https.pem"), http.certificate());
    HttpsSettings other =
        read(GOOD + "http: {listen: ['a:1', '[::1]:2'], certificate: /c}\n").http();
    assertEquals(List.of("a:1", "[::1]:2"), other.listen());
    assertEquals(Path.of("/c"), other.certificate());
  }

  @Test
  void acceptsMultipleAddressesPerMember() throws Exception {
    String two =
        GOOD.replace("10.0.0.1:7800", "[10.0.0.1:7800, 10.1.0.1:7800]")
            .replace("10.0.0.2:7800", "\n    - 10.0.0.2:7800\n    - 10.1.0.2:7800");
    NodeConfig config = read(two);
    assertEquals(List.of("10.0.0.1:7800", "10.1.0.1:7800"), config.addresses());
    assertEquals(List.of("10.0.0.2:7800", "10.1.0.2:7800"), config.members().get("s2"));
    String executor =
        two.replace(
            "node: s1", "node: x1\nrole: executor\naddress: [10.0.0.9:7800, 10.1.0.9:7800]");
    assertEquals(List.of("10.0.0.9:7800", "10.1.0.9:7800"), read(executor).addresses());
    String tooMany = GOOD.replace("node: s1", "node: x1\nrole: executor\naddress: [a:1, b:1]");
    ConfigException refused = assertThrows(ConfigException.class, () -> read(tooMany));
    assertTrue(refused.getMessage().contains("more addresses than the members, which have 1"));
  }

  @Test
  void setsWaitForAllOnlyIfExplicitlyConfigured() throws Exception {
    assertEquals(false, read(GOOD).quorum().waitForAll());
    String waitForAll = GOOD.replace("two_node: true", "two_node: true\n  wait_for_all: true");
    assertEquals(true, read(waitForAll).quorum().waitForAll());
  }

  @Test
  void acceptsLastManStandingOnlyWithoutTwoNodeOption() throws Exception {
    String both = GOOD.replace("two_node: true", "two_node: true\n  last_man_standing: true");
    ConfigException refused = assertThrows(ConfigException.class, () -> read(both));
    assertTrue(refused.getMessage().contains("cannot be used with 'two_node'"));
    String alone = GOOD.replace("two_node: true", "last_man_standing: true");
    assertEquals(10_000, read(alone).quorum().lastManStandingMs());
    String misplaced = alone + "\nquorum_votes: {}\n";
    assertThrows(ConfigException.class, () -> read(misplaced), "quorum_votes belongs to quorum");
  }

  @Test
  void acceptsDependentOptionsWithTheirPrerequisites() throws Exception {
    NodeConfig config =
        read(
            """
            node: x1
            cluster: demo
            members: {s1: 10.0.0.1:7800, s2: 10.0.0.2:7800}
            role: executor
            address: 10.0.0.9:7800
            without-leader: 30s
            watchdog: /dev/watchdog
            watchdog-timeout: 5s
            quorum:
              auto_tie_breaker: true
              auto_tie_breaker_node: s2
              last_man_standing: true
              last_man_standing_window: 20s
            """);
    assertEquals(30_000, config.role().withoutLeaderMs());
    assertEquals(5_000, config.watchdogTimeoutMs());
    assertEquals("s2", config.quorum().tieBreaker());
    assertEquals(20_000, config.quorum().lastManStandingMs());
  }

  private static final String KAFKA =
      """
      node: s1
      cluster: demo
      members: [s1, s2, s3]
      bus:
        kafka:
          bootstrap: k1:9092,k2:9092
          replication: 2
          properties:
            security.protocol: SSL
            ssl.truststore.location: /etc/trust.p12
      """;

  @Test
  void readsKafkaBusSettings() throws Exception {
    NodeConfig config = read(KAFKA);
    assertEquals(
        new Bus.Kafka(
            "k1:9092,k2:9092",
            2,
            Map.of("security.protocol", "SSL", "ssl.truststore.location", "/etc/trust.p12"),
            null),
        config.bus());
    assertEquals(Set.of("s1", "s2", "s3"), config.members().keySet());
    assertEquals(config, read(KAFKA.replace("[s1, s2, s3]", "{s1: , s2: '', s3: []}")));
  }

  @Test
  void rejectsSecretInWorldReadableFile() throws Exception {
    String secret = KAFKA + "      ssl.keystore.password: hidden\n";
    ConfigException refused = assertThrows(ConfigException.class, () -> read(secret));
    assertEquals(
        file()
            + ":11: 'ssl.keystore.password' is a secret, but the file is world-readable;"
            + " run: chmod 600 "
            + file(),
        refused.getMessage());
    Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-------"));
    assertEquals(3, ((Bus.Kafka) NodeConfigReader.read(file()).bus()).properties().size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "bootstrap: k1:9092,k2:9092|bootstrap: k1|6|must be host:port",
        "bootstrap: k1:9092,k2:9092|bootstraps: k1:1|6|unknown key 'bootstraps' (did you mean 'bootstrap'?)",
        "security.protocol: SSL|security.protocol:|9|has an empty value",
        "replication: 2|replication: 0|7|must be from 1 to 9",
        "replication: 2|replication: many|7|'replication' must be an integer, but is 'many'",
        "security.protocol: SSL|secruity.protocol: SSL|9|is not a Kafka client property",
        "security.protocol: SSL|acks: 0|9|is managed by Rulemaker",
        "members: [s1, s2, s3]|members: [s2, s3]|1|is not one of the members"
      })
  void reportsInvalidKafkaSettingWithLineNumber(String good, String bad, int line, String what) {
    ConfigException refused =
        assertThrows(
            ConfigException.class, () -> read(KAFKA.replace(good, bad.replace('@', '\n'))));
    String start = file() + ":" + line + ": ";
    assertTrue(refused.getMessage().startsWith(start), refused.getMessage());
    assertTrue(refused.getMessage().contains(what), refused.getMessage());
    assertEquals(1, refused.getMessage().lines().count());
  }

  @Test
  void rejectsKafkaBusWithoutBrokers() {
    for (String bus : List.of("bus: kafka\n", "bus: {}\n", "bus: {kafka: }\n")) {
      assertTrue(
          assertThrows(ConfigException.class, () -> read(GOOD + bus))
              .getMessage()
              .contains("requires brokers"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      ignoreLeadingAndTrailingWhitespace = false,
      value = {
        "node: s1|node: s3|1|is not one of the members",
        "node: s1|node: a b|1|must be a name",
        "cluster: demo|clutser: demo|2|unknown key 'clutser' (did you mean 'cluster'?)",
        "  s2: 10.0.0.2:7800|  s2: 10.0.0.2|5|invalid address",
        "  s2: 10.0.0.2:7800|  s2: 10.0.0.1:7800|5|is already used by 's1'",
        "  s2: 10.0.0.2:7800|  s2: [10.0.0.2:7800, 10.1.0.2:7800]|5|all need the same number",
        "  s2: 10.0.0.2:7800|  s2: [10.0.0.2:7800, 10.0.0.2:7800]|5|is already used by 's2'",
        "  s2: 10.0.0.2:7800|  s2: []|5|requires an address",
        "  s2: 10.0.0.2:7800|  s1: 10.0.0.2:7800|5|duplicate key 's1'",
        "  two_node: true|  two_node: perhaps|7|'two_node' must be true or false",
        "  two_node: true|  auto_tie_breaker_node: s9|7|unknown member 's9'",
        "  two_node: true|  quorum_votes: {s9: 1}|7|unknown member 's9'",
        "  two_node: true|  quorum_votes: {s1: }|7|has an empty value",
        "cluster: demo|cluster: [a]|2|'cluster' must be a single value",
        "  two_node: true|  quorum_votes: {s1: -1}|7|must be from 0",
        "  two_node: true|  quorum_votes: {s1: 0, s2: 0}|7|at least one member",
        "decision-timeout: 1500ms|decision-timeout: 10ms|8|must be a duration from",
        "decision-timeout: 1500ms|bus: carrier-pigeon|8|must be jgroups or kafka",
        "policies: [policies]|watchdog-timeout: 5s|9|has no effect without 'watchdog'",
        "policies: [policies]|without-leader: 30s|9|has no effect without 'role: executor'",
        "  two_node: true|  last_man_standing_window: 20s|7|without 'last_man_standing: true'",
        "  two_node: true|  auto_tie_breaker_node: s2|7|without 'auto_tie_breaker: true'",
        "policies: [policies]|http: {listen: nowhere}|9|invalid address",
        "policies: [policies]|http: {listen: 'h:70000'}|9|invalid address",
        "policies: [policies]|http: {port: 1}|9|unknown key 'port'",
        "decision-timeout: 1500ms|log-level: chatty|8|unknown log level",
        "decision-timeout: 1500ms|log-level: @x|8|invalid YAML"
      })
  void reportsInvalidSettingWithLineNumber(String good, String bad, int line, String what) {
    ConfigException refused =
        assertThrows(ConfigException.class, () -> read(GOOD.replace(good, bad)));
    String start = file() + ":" + line + ": ";
    assertTrue(refused.getMessage().startsWith(start), refused.getMessage());
    assertTrue(refused.getMessage().contains(what), refused.getMessage());
    assertEquals(1, refused.getMessage().lines().count());
  }

  @Test
  void rejectsMissingMemberListOrMissingFile() {
    assertTrue(
        assertThrows(ConfigException.class, () -> read("node: s1\ncluster: c\n"))
            .getMessage()
            .contains("'members' is required"));
    assertTrue(
        assertThrows(ConfigException.class, () -> NodeConfigReader.read(directory.resolve("none")))
            .getMessage()
            .contains("no such file"));
  }
}
