package io.rulemaker.node.config;

import static io.rulemaker.controller.QuorumOptions.LAST_MAN_STANDING_MS;
import static io.rulemaker.controller.QuorumOptions.MAX_VOTES;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import io.rulemaker.node.https.HttpsSettings;
import io.rulemaker.transport.kafka.KafkaSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and validates {@code node.yaml}. Each error message is one line and includes the line
 * number in the file.
 */
public final class NodeConfigReader {
  public static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,62}";

  /** Default decision timeout, in ms; far more than large clusters need (see performance.md). */
  private static final long DECISION_TIMEOUT_MS = 30_000;

  private static final List<String> LOG_LEVELS = List.of("error", "warn", "info", "debug");

  private final Path file;
  private final YamlFile yaml;

  /** The file as parsed, before validation. Commands also read one that is not migrated yet. */
  @JsonIgnoreProperties(LossDetectionMigration.KEY)
  record Written(
      String node,
      String role,
      List<String> address,
      String withoutLeader,
      String cluster,
      MemberAddresses.Written members,
      String key,
      String data,
      String socket,
      String socketGroup,
      WrittenQuorum quorum,
      WrittenBus bus,
      WrittenHttp http,
      String decisionTimeout,
      List<String> policies,
      String watchdog,
      String watchdogTimeout,
      String logLevel) {}

  /** The {@code quorum} section, which uses votequorum's option names (L-33). */
  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  record WrittenQuorum(
      boolean twoNode,
      boolean waitForAll,
      boolean autoTieBreaker,
      String autoTieBreakerNode,
      boolean lastManStanding,
      String lastManStandingWindow,
      boolean allowDownscale,
      @JsonSetter(contentNulls = Nulls.FAIL) Map<String, Integer> quorumVotes) {
    static final WrittenQuorum NONE =
        new WrittenQuorum(false, false, false, null, false, null, false, Map.of());
  }

  /** The {@code bus} section: a bus name, optionally with settings. */
  record WrittenBus(String name, WrittenKafka kafka) {
    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    WrittenBus(@JsonProperty("kafka") WrittenKafka kafka) {
      this(null, kafka);
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    WrittenBus(String name) {
      this(name, null);
    }
  }

  record WrittenHttp(List<String> listen, String certificate) {}

  /** The addresses and settings of the brokers. */
  record WrittenKafka(
      String bootstrap,
      Integer replication,
      String clusterId,
      @JsonSetter(contentNulls = Nulls.FAIL) Map<String, String> properties) {}

  private NodeConfigReader(Path file, YamlFile yaml) {
    this.file = file;
    this.yaml = yaml;
  }

  public static NodeConfig read(Path file) throws ConfigException {
    if (Files.notExists(file)) {
      throw new ConfigException(
          file
              + ": no such file; create it with 'rulemaker cluster init' on the first host, or"
              + " 'rulemaker cluster join' on the others",
          null);
    }
    try {
      YamlFile yaml = YamlFile.read(file);
      return new NodeConfigReader(file, yaml).check(yaml.bind(Written.class));
    } catch (YamlException e) {
      throw new ConfigException(e.getMessage(), e);
    }
  }

  /** Validates text that is about to be written to a file that only its owner can read. */
  public static NodeConfig parse(Path file, String text) throws ConfigException {
    try {
      YamlFile yaml = new YamlFile(file.toString(), text);
      return new NodeConfigReader(file, yaml).check(yaml.bind(Written.class));
    } catch (YamlException e) {
      throw new ConfigException(e.getMessage(), e);
    }
  }

  private NodeConfig check(Written written) throws YamlException {
    String node = name("/node", written.node());
    Bus bus = bus(written.bus());
    boolean withAddresses = bus instanceof Bus.JGroups;
    Map<String, List<String>> members =
        MemberAddresses.check(yaml, written.members(), withAddresses);
    NodeRole role = role(written, members.values().iterator().next().size());
    if (!role.isExecutor() && !members.containsKey(node) && !yaml.has("/address")) {
      throw yaml.error(
          "/node",
          "node '%s' is not one of the members %s; to join as a new member, specify its 'address'"
              .formatted(node, members.keySet()));
    }
    if (role.isExecutor() && members.containsKey(node)) {
      throw yaml.error("/node", "executor '" + node + "' has the name of a member; rename it");
    }
    if (role.isExecutor() && withAddresses && role.addresses().isEmpty()) {
      throw yaml.error("/role", "an executor on this bus requires an 'address' (host:port)");
    }
    String level = requireNonNullElse(written.logLevel(), "info");
    if (!LOG_LEVELS.contains(level)) {
      throw yaml.error("/log-level", YamlFile.unknown("log level", level, LOG_LEVELS));
    }
    rejectUnless(written.watchdog() != null, "/watchdog-timeout", "watchdog");
    return new NodeConfig(
        node,
        role,
        name("/cluster", written.cluster()),
        members,
        path(requireNonNullElse(written.key(), "node.key")),
        path(requireNonNullElse(written.data(), NodeConfig.DATA.toString())),
        path(requireNonNullElse(written.socket(), LiveClient.SOCKET.toString())),
        written.socketGroup(),
        quorum(written.quorum(), members),
        bus,
        http(written.http() == null ? new WrittenHttp(List.of(), null) : written.http()),
        time("/decision-timeout", written.decisionTimeout(), DECISION_TIMEOUT_MS, "1s", "1h"),
        written.policies().stream().map(this::path).toList(),
        written.watchdog() == null ? null : path(written.watchdog()),
        time("/watchdog-timeout", written.watchdogTimeout(), 0, "2s", "10min"),
        level);
  }

  private NodeRole role(Written written, int links) throws YamlException {
    String role = requireNonNullElse(written.role(), NodeRole.MEMBER_NAME);
    Set<String> roles = Set.of(NodeRole.MEMBER_NAME, NodeRole.EXECUTOR_NAME);
    if (!roles.contains(role)) {
      throw yaml.error("/role", YamlFile.unknown("role", role, roles));
    }
    List<String> addresses = written.address();
    MemberAddresses.checkAddresses(yaml, "/address", addresses);
    if (addresses.size() > Math.max(1, links)) {
      throw yaml.invalid("/address", "has more addresses than the members, which have " + links);
    }
    rejectUnless(role.equals(NodeRole.EXECUTOR_NAME), "/without-leader", "role: executor");
    if (role.equals(NodeRole.MEMBER_NAME)) {
      return new NodeRole(false, addresses, 0);
    }
    long waitMs = NodeRole.DEFAULT_LEADERLESS_TIMEOUT_MS;
    if (written.withoutLeader() != null) {
      waitMs = Durations.intervalMs(written.withoutLeader());
      if (waitMs < 1_000) {
        throw mustBe("/without-leader", "a duration of at least 1s", written.withoutLeader());
      }
    }
    return new NodeRole(true, addresses, waitMs);
  }

  private HttpsSettings http(WrittenHttp written) throws YamlException {
    MemberAddresses.checkAddresses(yaml, "/http/listen", written.listen());
    return new HttpsSettings(
        written.listen(),
        path(requireNonNullElse(written.certificate(), HttpsSettings.CERTIFICATE)));
  }

  private String name(String pointer, String value) throws YamlException {
    if (value == null) {
      throw yaml.invalid(pointer, "is required");
    }
    if (!value.matches(NAME)) {
      throw mustBe(pointer, "a name of letters, digits, '.', '_' and '-'", value);
    }
    return value;
  }

  private Bus bus(WrittenBus written) throws YamlException {
    if (written == null || Bus.JGROUPS.equals(written.name())) {
      return new Bus.JGroups();
    }
    WrittenKafka kafka = written.kafka();
    if (kafka == null && (written.name() == null || written.name().equals(Bus.KAFKA))) {
      throw yaml.invalid("/bus", "requires brokers; write bus: {kafka: {bootstrap: 'host:port'}}");
    }
    if (kafka == null) {
      throw mustBe("/bus", Bus.JGROUPS + " or " + Bus.KAFKA, written.name());
    }
    String bootstrap = requireNonNullElse(kafka.bootstrap(), "");
    if (!bootstrap.matches("[^\\s,]+:\\d{1,5}(,[^\\s,]+:\\d{1,5})*")) {
      throw mustBe("/bus/kafka/bootstrap", "host:port[,host:port...]", bootstrap);
    }
    int replication =
        requireNonNullElse(kafka.replication(), KafkaSettings.DEFAULT_REPLICATION_FACTOR);
    if (replication < 1 || replication > 9) {
      throw mustBe("/bus/kafka/replication", "from 1 to 9", replication);
    }
    for (String property : kafka.properties().keySet()) {
      String pointer = "/bus/kafka/properties/" + property;
      Optional<String> problem = KafkaSettings.whyNot(property);
      if (problem.isPresent()) {
        throw yaml.invalid(pointer, problem.get());
      }
      if (KafkaSettings.isSecret(property) && isWorldReadable()) {
        throw yaml.invalid(
            pointer, "is a secret, but the file is world-readable; run: chmod 600 " + file);
      }
    }
    return new Bus.Kafka(bootstrap, replication, kafka.properties(), clusterId(kafka.clusterId()));
  }

  private String clusterId(String id) throws YamlException {
    if (id != null && !id.matches("[0-9a-f]{16}")) {
      throw mustBe("/bus/kafka/cluster-id", "16 lowercase hexadecimal digits", id);
    }
    return id;
  }

  private boolean isWorldReadable() throws YamlException {
    try {
      return Files.exists(file)
          && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException e) {
      throw yaml.error("", "cannot read the file permissions: " + e.getMessage());
    }
  }

  private QuorumCounter.Settings quorum(WrittenQuorum written, Map<String, List<String>> members)
      throws YamlException {
    WrittenQuorum quorum = requireNonNullElse(written, WrittenQuorum.NONE);
    if (quorum.twoNode() && members.size() != 2) {
      throw yaml.invalid("/quorum/two_node", "requires two members, but found " + members.size());
    }
    String breaker = quorum.autoTieBreakerNode();
    if (breaker != null && !members.containsKey(breaker)) {
      throw yaml.error(
          "/quorum/auto_tie_breaker_node", YamlFile.unknown("member", breaker, members.keySet()));
    }
    if (quorum.twoNode() && (quorum.lastManStanding() || quorum.allowDownscale())) {
      String other = quorum.lastManStanding() ? "last_man_standing" : "allow_downscale";
      throw yaml.invalid("/quorum/" + other, "cannot be used with 'two_node'; remove one of them");
    }
    rejectUnless(
        quorum.autoTieBreaker(), "/quorum/auto_tie_breaker_node", "auto_tie_breaker: true");
    rejectUnless(
        quorum.lastManStanding(), "/quorum/last_man_standing_window", "last_man_standing: true");
    String window = quorum.lastManStandingWindow();
    long windowMs =
        quorum.lastManStanding()
            ? time("/quorum/last_man_standing_window", window, LAST_MAN_STANDING_MS, "1s", "10min")
            : 0;
    return new QuorumCounter.Settings(
        votes(quorum, members.keySet()),
        quorum.twoNode(),
        quorum.waitForAll(),
        quorum.autoTieBreaker(),
        breaker,
        windowMs,
        quorum.allowDownscale());
  }

  private Map<String, Integer> votes(WrittenQuorum quorum, Set<String> members)
      throws YamlException {
    String pointer = "/quorum/quorum_votes";
    Map<String, Integer> votes = new LinkedHashMap<>();
    members.forEach(member -> votes.put(member, 1));
    for (Map.Entry<String, Integer> written : quorum.quorumVotes().entrySet()) {
      String member = written.getKey();
      int number = written.getValue();
      if (!members.contains(member)) {
        throw yaml.error(pointer + "/" + member, YamlFile.unknown("member", member, members));
      }
      if (number < 0 || number > MAX_VOTES) {
        throw mustBe(pointer + "/" + member, "from 0 to " + MAX_VOTES + " votes", number);
      }
      votes.put(member, number);
    }
    if (votes.values().stream().allMatch(number -> number == 0)) {
      throw yaml.invalid(pointer, "must give at least one member a vote");
    }
    if (quorum.twoNode() && votes.values().stream().anyMatch(number -> number != 1)) {
      throw yaml.invalid(pointer, "must be 1 for both members with 'two_node'");
    }
    return votes;
  }

  /**
   * Parses a duration, checks its range and returns it in ms. Returns {@code absent} if the text is
   * null.
   */
  private long time(String pointer, String text, long absent, String min, String max)
      throws YamlException {
    if (text == null) {
      return absent;
    }
    long ms = Durations.interval(text).orElse(-1);
    if (ms < Durations.intervalMs(min) || ms > Durations.intervalMs(max)) {
      throw mustBe(pointer, "a duration from " + min + " to " + max, text);
    }
    return ms;
  }

  /** Rejects an option that is present although its prerequisite is not met. */
  private void rejectUnless(boolean met, String pointer, String prerequisite) throws YamlException {
    if (!met && yaml.has(pointer)) {
      throw yaml.invalid(
          pointer, "has no effect without '" + prerequisite + "'; add that, or remove this option");
    }
  }

  /** Resolves a path against the directory of the configuration file. */
  private Path path(String text) {
    return file.toAbsolutePath().resolveSibling(text).normalize();
  }

  private YamlException mustBe(String pointer, String expected, Object actual) {
    return yaml.invalid(pointer, "must be " + expected + ", but is '" + actual + "'");
  }
}
