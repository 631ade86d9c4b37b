package io.rulemaker.transport.witness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.voter.Witness.WitnessState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the witness's stored vote against a golden file. */
class BallotFilesTest {
  private static final GoldenFile VOTE = new GoldenFile("witness-vote.json");

  @TempDir Path directory;

  @Test
  void readsAndWritesGoldenFile() throws IOException {
    WitnessState vote =
        new WitnessState("5f3a", 129, "web1", 2_000, new ConfigurationVersion(0, 65, 7, 0), "9c1e");
    BallotFiles files = new BallotFiles(directory);
    files.write("demo", vote);
    VOTE.assertMatches(Files.readString(directory.resolve("demo.json")).strip().getBytes(UTF_8));
    assertEquals(vote, files.read("demo"));
  }

  @Test
  void reportsUnsupportedFormatOfVoteFile() throws IOException {
    Files.writeString(directory.resolve("demo.json"), "{\"format\":2}");
    BallotFiles files = new BallotFiles(directory);
    String message = assertThrows(IOException.class, () -> files.read("demo")).getMessage();
    assertTrue(message.contains("unsupported witness vote format 2: expected 1"), message);
  }

  private static WitnessState vote(long term, String holder) {
    return new WitnessState("5f3a", term, holder, 2_000, ConfigurationVersion.OLDEST, "9c1e");
  }

  @Test
  void votesWithoutAllocatingSpace() throws IOException {
    new BallotFiles(directory).write("demo", vote(1, "web1"));
    // No file can be created while a directory occupies the temporary name.
    Files.createDirectories(directory.resolve("demo.part/occupied"));
    long size = Files.size(directory.resolve("demo.json"));
    for (int term = 2; term < 6; term++) {
      WitnessState vote = vote(term, "w".repeat(60 / term));
      new BallotFiles(directory).write("demo", vote);
      assertEquals(vote, new BallotFiles(directory).read("demo"));
      assertEquals(size, Files.size(directory.resolve("demo.json")));
    }
  }

  @Test
  void keepsVoteIfWriteIsInterrupted() throws IOException {
    BallotFiles files = new BallotFiles(directory);
    files.write("demo", vote(1, "web1"));
    files.write("demo", vote(2, "web2"));
    Path current = directory.resolve("demo.json");
    Path reserve = directory.resolve("demo.reserve");
    Path next = directory.resolve("demo.next");

    Files.move(current, next);
    Files.move(reserve, current);
    assertEquals(vote(2, "web2"), files.read("demo"), "after the first rename");
    Files.move(current, next);
    assertEquals(vote(2, "web2"), files.read("demo"), "after the second rename");
    Files.writeString(reserve, "{\"format\":1,\"wit");
    assertEquals(vote(2, "web2"), files.read("demo"), "after a torn write");
  }
}
