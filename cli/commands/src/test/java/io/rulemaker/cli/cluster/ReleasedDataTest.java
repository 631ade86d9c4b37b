package io.rulemaker.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Reply.StoredVersion;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.archive.ArchiveReader;
import io.rulemaker.node.archive.ArchiveWriter;
import io.rulemaker.node.config.LocalDirectory;
import io.rulemaker.node.config.LossDetectionMigration;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.https.User;
import io.rulemaker.node.https.UserRole;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.NodeIdentity;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens the files that earlier releases wrote. For each sample, the release ran the member {@code
 * s1} of cluster {@code shop}, with {@code loss-detection: 9s} and {@code local.drl} in its {@code
 * node.yaml}. An operator disabled fencing, added {@code db}, changed its parameter {@code fake}
 * from {@code first} to {@code second}, loaded {@code loaded.drl}, added the operator {@code alice}
 * with the {@code token}, and created the backup. {@code host.tar.gz} has the stopped member's
 * directories {@code etc} and {@code data}. In 0.5.0, {@code loss-detection} is a property, and
 * {@code db} came with a resource that is large enough for changes to be stored as differences.
 * Never regenerate a sample with a later release.
 */
class ReleasedDataTest {
  private static final Path SAMPLES = Path.of("src/test/resources/releases");

  @TempDir Path directory;

  private Path file() {
    return directory.resolve("etc/node.yaml");
  }

  private static Map<String, byte[]> entries(String release, String archive) throws IOException {
    Map<String, byte[]> entries = new LinkedHashMap<>();
    ArchiveReader.read(
        SAMPLES.resolve(release).resolve(archive),
        (name, size, modifiedMs, content) -> entries.put(name, content.readAllBytes()));
    return entries;
  }

  /** Replaces the directory in which the sample was written with that of this test. */
  private String relocated(String release, String text) throws IOException {
    String original = new String(entries(release, "backup.tar.gz").get("config"), UTF_8);
    return text.replace(original.replace("/etc/node.yaml", ""), directory.toString());
  }

  private FileConfigurationStore store() {
    return new FileConfigurationStore(
        new LocalDirectory(directory.resolve("data/cib")), Assertions::fail);
  }

  @ParameterizedTest
  @CsvSource({"0.3.0, 1", "0.4.0, 2", "0.5.0, 3"})
  void opensDataDirectory(String release, int format) throws Exception {
    for (Map.Entry<String, byte[]> entry : entries(release, "host.tar.gz").entrySet()) {
      Path path = directory.resolve(entry.getKey());
      Files.createDirectories(path.getParent());
      DurableFile.write(path, entry.getValue(), Access.PRIVATE);
    }
    Files.writeString(file(), relocated(release, Files.readString(file())));
    assertFormat(format, Files.readString(directory.resolve("data/cib/cib-8-64.xml")));

    MemberDocument document = assertOpens(release);

    assertFalse(document.recovering());
    List<StoredVersion> history = store().history(null);
    assertEquals(
        List.of("0.7", "0.6", "0.5", "0.4", "0.3", "0.2", "0.1"),
        history.stream().map(StoredVersion::version).toList());
    assertEquals("Added user alice", history.get(0).what());
    assertEquals("first", parameter(store().history("0.4").get(0).configuration()));
  }

  /** A backup has neither the history nor the private key. */
  @ParameterizedTest
  @CsvSource({"0.3.0, 1", "0.4.0, 2", "0.5.0, 2"})
  void restoresBackup(String release, int format) throws Exception {
    Map<String, byte[]> entries = entries(release, "backup.tar.gz");
    assertFormat(format, new String(entries.get("document"), UTF_8));
    Path archive = directory.resolve("backup.tar.gz");
    try (ArchiveWriter out = new ArchiveWriter(archive)) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        String name = relocated(release, entry.getKey());
        String text = new String(entry.getValue(), UTF_8);
        out.add(name, name.equals("document") ? text : relocated(release, text));
      }
      out.complete();
    }

    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    String[] command = {"cluster", "restore", archive.toString(), "--config", file().toString()};
    assertEquals(ExitCodes.OK, Main.run(command, new Console(out, out)), output::toString);

    assertTrue(assertOpens(release).recovering());
  }

  /**
   * The simulator of 0.4.0 wrote these recordings. Its leader decided at other times: at once after
   * a failed fencing, and during a cleanup.
   */
  @ParameterizedTest
  @CsvSource({"failed-fencing, 6", "cleanup, 7"})
  void replaysEveryDecisionOfRecording(String name, int decisions) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    String file = SAMPLES.resolve("0.4.0").resolve(name + ".jsonl.gz").toString();

    int exitCode = Main.run(new String[] {"replay", file}, new Console(out, out));

    assertEquals(ExitCodes.OK, exitCode, output::toString);
    assertTrue(output.toString().contains(": " + decisions + " decisions in "), output::toString);
  }

  private static void assertFormat(int format, String document) {
    assertTrue(document.startsWith("rulemaker-document " + format + " "), document);
  }

  /** Opens the host's files as the service does, and returns the stored configuration. */
  private MemberDocument assertOpens(String release) throws Exception {
    NodeConfig config = NodeConfigReader.read(file());
    LossDetectionMigration.run(file(), config, store());
    assertFalse(Files.readString(file()).contains(LossDetection.PROPERTY));

    MemberDocument document = store().load().orElseThrow();
    Element cib = document.requireCib();
    Element configuration = cib.child("configuration");
    assertEquals("0.7", CibVersion.of(cib).configuration());
    assertEquals("second", parameter(configuration));
    assertEquals("9s", ClusterProperties.of(cib, 0).value(LossDetection.PROPERTY));

    List<PolicySource> policies = new ArrayList<>(ConfiguredPolicies.of(cib));
    policies.addAll(PolicySource.read(config.policies()));
    assertEquals(
        List.of("loaded.drl", "local.drl"),
        PolicySet.of(policies).sources().stream()
            .map(source -> Path.of(source.file()).getFileName().toString())
            .sorted()
            .toList());

    String token = Files.readString(SAMPLES.resolve(release).resolve("token")).strip();
    assertEquals(
        Map.of("alice", User.make("alice", UserRole.OPERATOR, token).account()),
        ConsoleSettings.of(configuration).users());

    NodeIdentity identity = NodeIdentity.open(config.key(), "s1");
    EnrolledKey enrolled = identity.list().find("s1").orElseThrow();
    assertEquals(identity.key().publicKey(), enrolled.key());
    assertTrue(enrolled.isValid() && enrolled.isMember());
    String originalList =
        new String(entries(release, "host.tar.gz").get("etc/enrolled-keys"), UTF_8);
    assertTrue(originalList.contains(enrolled.key().cluster() + ":s1:"), originalList);
    return document;
  }

  private static String parameter(Element configuration) {
    Element db = configuration.child("resources").child("primitive", "id", "db");
    return db.pair("instance_attributes", "fake").get("value");
  }
}
