package io.rulemaker.scenarios.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.Recording.StepTaken;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.scenarios.ScenarioException;
import java.io.File;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading recordings that are complete, truncated, corrupt, or from a newer version. */
class RecordingReaderTest {
  private static final Recording STEP =
      new StepTaken(
          5,
          List.of(new Event.ShutdownRequested("s1")),
          List.of(),
          Recording.Ending.COMPLETED,
          null);

  @TempDir Path directory;
  private final List<String> notices = new ArrayList<>();

  private Path write(String name, int steps) throws Exception {
    Path file = directory.resolve(name);
    RecordingHeader header =
        new RecordingHeader(
            RecordingHeader.FORMAT,
            RecordingHeader.SCHEMA,
            "demo",
            "2026-01-01T00:00:00Z",
            "a test");
    try (RecordingWriter writer = new RecordingWriter(file, header)) {
      for (int i = 0; i < steps; i++) {
        writer.write("s1", List.of(STEP));
      }
    }
    return file;
  }

  private int count(Path file) throws Exception {
    try (RecordingReader reader = new RecordingReader(file, notices::add)) {
      int count = 0;
      for (Recording next = reader.next(); next != null; next = reader.next()) {
        assertEquals(STEP, next);
        count++;
      }
      assertNull(reader.next());
      return count;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"r.jsonl", "r.jsonl.gz"})
  void readsBackWrittenEntries(String name) throws Exception {
    Path file = write(name, 3);
    assertTrue(RecordingReader.isRecording(file));
    assertEquals(3, count(file));
    assertEquals(List.of(), notices);
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void readsAndWritesGoldenFile() throws Exception {
    GoldenFile golden = new GoldenFile("recording.jsonl");
    golden.assertMatches(Files.readAllBytes(write("r.jsonl", 1)));
    assertEquals(1, count(golden.path()));
  }

  @Test
  void refusesToOverwriteExistingFile() throws Exception {
    write("r.jsonl", 1);
    assertThrows(FileAlreadyExistsException.class, () -> write("r.jsonl", 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"r.jsonl", "r.jsonl.gz"})
  void skipsTruncatedLastLine(String name) throws Exception {
    Path file = write(name, 3);
    byte[] all = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(all, all.length - 12));
    int read = count(file);
    assertTrue(read == 2 || name.endsWith(".gz") && read == 3, "read " + read);
    assertEquals(1, notices.size(), notices.toString());
    assertTrue(notices.get(0).contains("truncated"), notices.get(0));
  }

  @Test
  void reportsCorruptEntryWithOneLineMessage() throws Exception {
    Path file = write("r.jsonl", 3);
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.set(2, "nonsense");
    Files.write(file, lines);
    ScenarioException e = assertThrows(ScenarioException.class, () -> count(file));
    assertTrue(e.getMessage().startsWith(file + ":3: corrupt recording: "), e.getMessage());
    assertFalse(e.getMessage().contains("\n"));
  }

  @Test
  void ignoresUnknownFieldsAndEntriesButRejectsNewerSchema() throws Exception {
    Path file = write("r.jsonl", 1);
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.set(0, lines.get(0).replace("{", "{\"colour\":\"red\","));
    lines.add(lines.get(1).replace("\"atMs\"", "\"mood\":\"good\",\"atMs\""));
    lines.add(lines.get(1).replace("StepTaken", "MoonPhase"));
    Files.write(file, lines);
    assertEquals(2, count(file));
    assertEquals(1, notices.size(), notices.toString());
    lines.set(0, lines.get(0).replace("\"schema\":1", "\"schema\":2"));
    Files.write(file, lines);
    String message = assertThrows(ScenarioException.class, () -> count(file)).getMessage();
    assertTrue(message.contains("unsupported recording schema 2"), message);
  }

  @Test
  void rejectsFilesThatAreNotRecordings() throws Exception {
    Path file = Files.writeString(directory.resolve("s.yaml"), "title: a scenario\n");
    assertFalse(RecordingReader.isRecording(file));
    assertFalse(RecordingReader.isRecording(directory.resolve("missing")));
    assertThrows(ScenarioException.class, () -> count(file));
  }

  @Test
  @Tag("system")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "lists the open files in /proc")
  void closesFileWithInvalidHeader() throws Exception {
    Path file = Files.writeString(directory.resolve("r.jsonl"), "nonsense\n").toRealPath();
    assertThrows(ScenarioException.class, () -> count(file));
    for (File descriptor : new File("/proc/self/fd").listFiles()) {
      assertNotEquals(file.toString(), descriptor.getCanonicalPath());
    }
  }
}
