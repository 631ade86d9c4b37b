package io.rulemaker.transport.witness;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.engine.member.voter.Witness.Ballot;
import io.rulemaker.transport.DurableFile;
import io.rulemaker.transport.DurableFile.Access;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Stores the ballot of each cluster, which a witness must not forget, in a file of its own. Without
 * a file the witness begins a new ballot with a new identity.
 */
public final class BallotFiles {
  private final ObjectMapper json = new ObjectMapper();
  private final Path folder;

  /**
   * Uses a folder, and creates it if necessary.
   *
   * @throws IOException if that fails; the message is one line for the operator
   */
  public BallotFiles(Path folder) throws IOException {
    this.folder = DurableFile.createDirectories(folder);
  }

  Ballot read(String cluster) throws IOException {
    Path file = file(cluster);
    try {
      return json.readValue(Files.readAllBytes(file), Ballot.class);
    } catch (NoSuchFileException e) {
      return Ballot.blank(UUID.randomUUID().toString().substring(0, 8));
    } catch (JsonProcessingException e) {
      throw new IOException(
          "[" + file + "] is damaged; remove it, and the cluster takes this for a new witness", e);
    }
  }

  /** Writes a ballot; when this returns, it survives a loss of power. */
  void write(String cluster, Ballot ballot) {
    Path file = file(cluster);
    try (DurableFile durable = DurableFile.begin(file, cluster + ".part", Access.PRIVATE)) {
      durable.write(json.writeValueAsBytes(ballot)).commit();
    } catch (IOException e) {
      throw new UncheckedIOException(
          new IOException("[" + file + "] cannot be written: " + e.getMessage(), e));
    }
  }

  private Path file(String cluster) {
    return folder.resolve(cluster + ".json");
  }
}
