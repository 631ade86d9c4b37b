package io.rulemaker.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.LossDetection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the move of {@code loss-detection} from {@code node.yaml} to the cluster property. */
class LossDetectionMigrationTest {
  private static final String YAML = "# Rack 4\nnode: a\ncluster: demo\nmembers: {a: 'a:1'}\n";
  private static final String LINE = "loss-detection: 30s\n";

  @TempDir Path directory;

  private Path file() {
    return directory.resolve("node.yaml");
  }

  private FileConfigurationStore store() {
    return new FileConfigurationStore(new LocalDirectory(directory.resolve("cib")), text -> {});
  }

  private static MemberDocument document(long writtenIn, Map<String, String> properties) {
    return new MemberDocument(
        64, writtenIn, ClusterFiles.initialDocument("demo", List.of("a"), properties).cib());
  }

  /** Returns the text of the file after the migration. */
  private String migrate(String yaml) throws Exception {
    Files.writeString(file(), yaml);
    LossDetectionMigration.run(file(), NodeConfigReader.read(file()), store());
    return Files.readString(file());
  }

  private String storedProperty() throws Exception {
    return ClusterProperties.of(store().load().orElseThrow().requireCib(), 0)
        .value(LossDetection.PROPERTY);
  }

  @Test
  void movesValueToInitialConfiguration() throws Exception {
    MemberDocument initial = document(0, Map.of());
    store().store(initial);
    Files.createFile(file());
    Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-r-----"));

    assertEquals(YAML, migrate(YAML + LINE));

    assertEquals("30s", storedProperty());
    MemberDocument stored = store().load().orElseThrow();
    assertEquals(64, stored.promised());
    assertFalse(stored.recovering());
    assertTrue(ConfigurationVersion.of(stored).compareTo(ConfigurationVersion.of(initial)) > 0);
    assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file())));
  }

  @Test
  void memberWithoutDataGainsNoVoteAndSupersedesNoConfiguration() throws Exception {
    assertEquals(YAML, migrate(YAML + LINE));

    assertEquals("30s", storedProperty());
    MemberDocument stored = store().load().orElseThrow();
    assertTrue(stored.recovering());
    ConfigurationVersion initial = ConfigurationVersion.of(document(0, Map.of()));
    assertTrue(ConfigurationVersion.of(stored).compareTo(initial) < 0);
  }

  @ParameterizedTest
  @CsvSource({"0, 9s", "64, 9s", "64,"})
  void keepsTheTimeThatTheClusterUses(long writtenIn, String property) throws Exception {
    MemberDocument before =
        document(writtenIn, property == null ? Map.of() : Map.of(LossDetection.PROPERTY, property));
    store().store(before);

    assertEquals(YAML, migrate(YAML + LINE));

    assertEquals(
        CibWriter.write(before.requireCib()),
        CibWriter.write(store().load().orElseThrow().requireCib()));
  }

  @Test
  void storesNothingOnExecutor() throws Exception {
    String executor = YAML.replace("node: a", "node: x\nrole: executor\naddress: x:1");
    assertEquals(executor, migrate(executor + LINE));
    assertEquals(Optional.empty(), store().load());
  }

  @ParameterizedTest
  @ValueSource(strings = {"10ms", "soon", "", "[1s]"})
  void storesNoInvalidValue(String value) throws Exception {
    store().store(document(0, Map.of()));
    assertEquals(YAML, migrate(YAML + "loss-detection: " + value + "\n"));
    assertNull(storedProperty());
  }

  @Test
  void changesNothingWithoutTheKey() throws Exception {
    String yaml = YAML.replace("\n", "\r\n");
    assertEquals(yaml, migrate(yaml));
    assertEquals(Optional.empty(), store().load());
  }

  @Test
  void keepsKeyUntilItsValueIsStored() throws Exception {
    Files.createFile(directory.resolve("cib"));
    assertEquals(YAML + LINE, migrate(YAML + LINE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "loss-detection: &time 30s\ndecision-timeout: *time\n",
        "<<: {loss-detection: 30s}\n"
      })
  void storesValueEvenIfKeyCannotBeRemoved(String lines) throws Exception {
    assertEquals(YAML + lines, migrate(YAML + lines));
    assertEquals("30s", storedProperty());
  }
}
