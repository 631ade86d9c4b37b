package io.rulemaker.transport.witness;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.rulemaker.cib.value.FormatVersion;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.membership.voter.Witness.WitnessState;
import io.rulemaker.transport.VersionedJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Persists the witness's ballot for each cluster in a separate file, so that granted votes survive
 * a restart. If the file is missing, the witness starts a new ballot with a new identity.
 */
public final class BallotFiles {
  private static final VersionedJson JSON = new VersionedJson(new FormatVersion("witness vote", 1));

  private final Path directory;

  public BallotFiles(Path directory) throws IOException {
    this.directory = DurableFile.createDirectories(directory);
  }

  WitnessState read(String cluster) throws IOException {
    Path file = file(cluster);
    try {
      return JSON.read(Files.readAllBytes(file), WitnessState.class);
    } catch (NoSuchFileException e) {
      return WitnessState.blank(UUID.randomUUID().toString().substring(0, 8));
    } catch (UnsupportedFormatException e) {
      throw new IOException("cannot read '" + file + "': " + e.getMessage(), e);
    } catch (JsonProcessingException e) {
      throw new IOException(
          "'" + file + "' is corrupt; remove it, and the cluster will treat this witness as new",
          e);
    }
  }

  /** Writes a ballot. It is durable when this method returns. */
  void write(String cluster, WitnessState ballot) {
    Path file = file(cluster);
    try (DurableFile durable = DurableFile.begin(file, cluster + ".part", Access.PRIVATE)) {
      durable.write(JSON.write(ballot)).commit();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write '" + file + "': " + e.getMessage(), e);
    }
  }

  private Path file(String cluster) {
    return directory.resolve(cluster + ".json");
  }
}
