package io.rulemaker.transport.witness;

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
        new WitnessState("5f3a", 129, "web1", 2_000, new ConfigurationVersion(0, 65, 7, 0));
    BallotFiles files = new BallotFiles(directory);
    files.write("demo", vote);
    VOTE.assertMatches(Files.readAllBytes(directory.resolve("demo.json")));
    assertEquals(vote, files.read("demo"));
  }

  @Test
  void reportsUnsupportedFormatOfVoteFile() throws IOException {
    Files.writeString(directory.resolve("demo.json"), "{\"format\":2}");
    BallotFiles files = new BallotFiles(directory);
    String message = assertThrows(IOException.class, () -> files.read("demo")).getMessage();
    assertTrue(message.contains("unsupported witness vote format 2: expected 1"), message);
  }
}
