package io.rulemaker.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.store.FileConfigurationStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that stored documents are durable, and that corrupt ones are detected and skipped. */
class FileConfigurationStoreTest {
  @TempDir Path parent;
  private Path directory;
  private final List<String> warnings = new ArrayList<>();

  @BeforeEach
  void setUp() {
    directory = parent.resolve("data").resolve("cib");
  }

  private FileConfigurationStore store() {
    return new FileConfigurationStore(new LocalDirectory(directory), warnings::add);
  }

  private static MemberDocument document(long promised, long epoch) {
    return new MemberDocument(
        promised,
        promised,
        new Element("cib")
            .set("admin_epoch", "0")
            .set("epoch", Long.toString(epoch))
            .set("validate-with", "pacemaker-4.0"));
  }

  private static String epoch(MemberDocument document) {
    return document.cib().get("epoch");
  }

  private static boolean isVersion(Path file) {
    return file.toString().endsWith(".xml");
  }

  private Path newest() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(FileConfigurationStoreTest::isVersion)
          .max(
              Comparator.comparingLong(
                  file -> Long.parseLong(file.getFileName().toString().split("-")[1])))
          .orElseThrow();
    }
  }

  @Test
  void isInitiallyEmpty() throws StoreException {
    assertTrue(store().load().isEmpty());
  }

  @Test
  void loadsNewestVersionAfterRestart() throws StoreException {
    store().store(document(64, 1));
    FileConfigurationStore again = store();
    again.store(document(64, 2));
    again.store(document(129, 3));
    MemberDocument loaded = store().load().orElseThrow();
    assertEquals("3", epoch(loaded));
    assertEquals(129, loaded.promised());
    assertEquals(129, loaded.writtenIn());
    assertTrue(warnings.isEmpty());
  }

  @Test
  void storesVoteWithoutRewritingConfiguration() throws Exception {
    store().store(document(64, 1));
    Object inode = Files.getAttribute(newest(), "unix:ino");
    String content = Files.readString(newest());

    FileConfigurationStore store = store();
    MemberDocument loaded = store.load().orElseThrow();
    store.store(loaded.withPromise(129));
    store.store(loaded.withPromise(194));

    assertEquals(inode, Files.getAttribute(newest(), "unix:ino"));
    assertEquals(content, Files.readString(newest()));
    assertEquals(194, store().load().orElseThrow().promised());
  }

  @Test
  void persistsVoteWhenThereIsNoConfiguration() throws StoreException {
    store().store(new MemberDocument(65, 0, null));
    MemberDocument loaded = store().load().orElseThrow();
    assertEquals(65, loaded.promised());
    assertNull(loaded.cib());
  }

  @Test
  void restrictsPermissionsToOwner() throws Exception {
    store().store(document(64, 1));
    assertEquals(
        "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)));
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(newest())));
  }

  @Test
  void keepsLastHundredVersions() throws Exception {
    FileConfigurationStore store = store();
    for (int i = 1; i <= 130; i++) {
      store.store(document(64, i));
    }
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(
          FileConfigurationStore.RETAINED_VERSIONS,
          files.filter(FileConfigurationStoreTest::isVersion).count());
    }
    assertEquals("130", epoch(store().load().orElseThrow()));
  }

  @Test
  void keepsNewestVoteWhenFallingBackFromTruncatedFile() throws Exception {
    store().store(document(64, 1));
    store().store(document(129, 2));
    byte[] content = Files.readAllBytes(newest());
    for (int length = 0; length < content.length; length++) {
      Files.write(newest(), Arrays.copyOf(content, length));
      MemberDocument loaded = store().load().orElseThrow();
      assertEquals("1", epoch(loaded), "truncated to " + length);
      assertEquals(129, loaded.promised(), "the vote must be persisted");
    }
    assertTrue(warnings.get(0).contains(newest().toString()), warnings.get(0));
  }

  @Test
  void detectsEveryFlippedBit() throws Exception {
    store().store(document(64, 1));
    store().store(document(129, 2));
    byte[] content = Files.readAllBytes(newest());
    for (int bit = 0; bit < content.length * 8; bit++) {
      byte[] flipped = content.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      Files.write(newest(), flipped);
      assertEquals("1", epoch(store().load().orElseThrow()), "bit " + bit);
    }
  }

  @Test
  void readsAndWritesGoldenFile() throws Exception {
    store().store(document(129, 2).restored());
    new GoldenFile("cib-1-129.xml").assertMatches(Files.readAllBytes(newest()));
    assertEquals("cib-1-129.xml", newest().getFileName().toString());
    MemberDocument loaded = store().load().orElseThrow();
    assertEquals(
        List.of(129L, true, "2"), List.of(loaded.promised(), loaded.recovering(), epoch(loaded)));
  }

  @Test
  void loadsFileOfTheFirstRelease() throws Exception {
    store().store(document(129, 1));
    Files.write(
        newest(), Files.readAllBytes(Path.of("src/test/resources/formats/cib-version-1.xml")));

    NodeRecords nodes = NodeRecords.of(store().load().orElseThrow().cib());

    assertEquals(List.of(), warnings);
    assertEquals(Set.of("n1"), nodes.names(NodeRecord.State.MAY_RUN));
    assertEquals(Set.of("n2"), nodes.names(NodeRecord.State.DOWN));
  }

  @Test
  void doesNotFallBackFromFileOfUnknownVersion() throws Exception {
    store().store(document(64, 1));
    store().store(document(64, 2));
    Files.writeString(newest(), "rulemaker-document 4 anything\n");
    String message = assertThrows(StoreException.class, () -> store().load()).getMessage();
    assertTrue(message.contains("unsupported stored configuration format 4: expected 3"), message);
  }

  @Test
  void detectsMissingDigest() throws Exception {
    store().store(document(64, 1));
    store().store(document(64, 2));
    String content = Files.readString(newest());
    Files.writeString(newest(), content.substring(content.indexOf('\n') + 1));
    assertEquals("1", epoch(store().load().orElseThrow()));
  }

  @Test
  void failsToLoadIfAllVersionsAreCorrupt() throws Exception {
    store().store(document(64, 1));
    Files.writeString(newest(), "nonsense");
    StoreException refused = assertThrows(StoreException.class, () -> store().load());
    assertTrue(refused.getMessage().contains(directory.toString()), refused.getMessage());
  }

  @Test
  void ignoresPartiallyWrittenFile() throws Exception {
    store().store(document(64, 1));
    Files.writeString(directory.resolve("unfinished"), "half");
    assertEquals("1", epoch(store().load().orElseThrow()));
    store().store(document(64, 2));
    assertEquals("2", epoch(store().load().orElseThrow()));
    assertFalse(Files.exists(directory.resolve("unfinished")));
  }

  @Test
  void reportsWriteFailureInOneLine() throws Exception {
    Files.createDirectories(directory.getParent());
    Files.writeString(directory, "a file in place of the directory");
    StoreException refused =
        assertThrows(StoreException.class, () -> store().store(document(64, 1)));
    assertEquals(1, refused.getMessage().lines().count());
  }

  /** Writes versions in a tight loop and prints the number of each one after it is stored. */
  static final class Writer {
    private Writer() {}

    public static void main(String[] args) throws Exception {
      FileConfigurationStore store =
          new FileConfigurationStore(new LocalDirectory(Path.of(args[0])), w -> {});
      for (long i = Long.parseLong(args[1]); ; i++) {
        store.store(document(i, i));
        System.out.println(i);
      }
    }
  }

  @Test
  void losesNoAcknowledgedWriteWhenWriterIsKilled() throws Exception {
    long last = 0;
    for (int round = 0; round < 5; round++) {
      Path output = parent.resolve("output-" + round);
      Files.createFile(output);
      Process writer =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Writer.class.getName(),
                  directory.toString(),
                  Long.toString(last + 1))
              .redirectOutput(output.toFile())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      while (Files.size(output) < 64 + 37 * round) {
        assertTrue(writer.isAlive());
        Thread.sleep(1);
      }
      writer.destroyForcibly();
      assertTrue(writer.waitFor(60, TimeUnit.SECONDS));
      String lines = Files.readString(output);
      String whole = lines.substring(0, lines.lastIndexOf('\n'));
      last = Long.parseLong(whole.substring(whole.lastIndexOf('\n') + 1));

      MemberDocument loaded = store().load().orElseThrow();
      assertTrue(loaded.promised() >= last, loaded.promised() + " < " + last);
      assertEquals(Long.toString(loaded.promised()), epoch(loaded));
      assertEquals(List.of(), warnings, "a kill leaves no damaged version");
      last = loaded.promised();
    }
  }

  /** Returns a large configuration, in which the resource with the epoch's number is marked. */
  private static MemberDocument large(int epoch) {
    MemberDocument document = document(64, epoch);
    Element resources =
        document.cib().getOrCreateChild("configuration").getOrCreateChild("resources");
    for (int i = 0; i < 1_200; i++) {
      resources.add("primitive", "r" + i).set("description", i == epoch ? "marked" : null);
    }
    return document;
  }

  @Test
  void storesOnlyTheChangesOfALargeConfiguration() throws Exception {
    FileConfigurationStore store = store();
    store.store(large(1));
    store.store(large(2));
    store.store(large(3).restored());

    new GoldenFile("cib-3-64.xml").assertMatches(Files.readAllBytes(newest()));
    MemberDocument loaded = store().load().orElseThrow();
    assertTrue(loaded.recovering());
    assertTrue(large(3).cib().contentEquals(loaded.cib()));
  }

  @Test
  void keepsTheBaseOfEveryRetainedVersion() throws Exception {
    FileConfigurationStore store = store();
    for (int i = 1; i <= 130; i++) {
      store.store(large(i));
    }

    assertEquals(FileConfigurationStore.RETAINED_VERSIONS + 1, store().history(null).size());
    for (int epoch : List.of(31, 43, 130)) {
      Element stored = store().history("0." + epoch).get(0).configuration();
      assertTrue(large(epoch).cib().child("configuration").contentEquals(stored), "" + epoch);
    }
  }

  @Test
  void fallsBackAndRecoversIfTheBaseIsCorrupt() throws Exception {
    store().store(large(1));
    FileConfigurationStore store = store();
    store.store(large(2));
    Path base = newest();
    store.store(large(3));
    Files.writeString(base, Files.readString(base).replace("r7", "r8"));

    MemberDocument loaded = store().load().orElseThrow();

    assertEquals(List.of("1", true), List.of(epoch(loaded), loaded.recovering()));
    assertTrue(warnings.get(0).contains("it changes version 2"), warnings.get(0));
  }

  @Test
  void storesAWholeVersionIfTheBaseWasDeleted() throws Exception {
    FileConfigurationStore store = store();
    store.store(large(1));
    Files.delete(newest());

    store.store(large(2));

    assertEquals("2", epoch(store().load().orElseThrow()));
  }
}
