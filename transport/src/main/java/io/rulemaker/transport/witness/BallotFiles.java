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
import java.util.Arrays;
import java.util.UUID;

/**
 * Persists the witness's ballot for each cluster in a separate file, so that granted votes survive
 * a restart. If the file is missing, the witness starts a new ballot with a new identity.
 *
 * <p>A full disk does not prevent a vote. A ballot overwrites a reserve file that was allocated in
 * advance, and that is renamed only once its content is durable. The file of the previous ballot
 * then becomes the reserve.
 */
public final class BallotFiles {
  private static final VersionedJson JSON = new VersionedJson(new FormatVersion("witness vote", 1));
  private static final String RESERVE = ".reserve";
  private static final int RESERVED_BYTES = 4 << 10;

  private final Path directory;

  public BallotFiles(Path directory) throws IOException {
    this.directory = DurableFile.createDirectories(directory);
  }

  WitnessState read(String cluster) throws IOException {
    Path file = file(cluster);
    completeWrite(cluster);
    tryReserve(cluster);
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
    try {
      completeWrite(cluster);
      Path reserve = reserve(cluster);
      DurableFile.overwrite(reserve, pad(JSON.write(ballot), Files.size(reserve)));
      DurableFile.rename(reserve, next(cluster));
      completeWrite(cluster);
      tryReserve(cluster);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write '" + file + "': " + e.getMessage(), e);
    }
  }

  /** Activates the ballot that was written last, and keeps the previous file as the reserve. */
  private void completeWrite(String cluster) throws IOException {
    if (Files.exists(next(cluster))) {
      if (Files.exists(file(cluster))) {
        DurableFile.rename(file(cluster), directory.resolve(cluster + RESERVE));
      }
      DurableFile.rename(next(cluster), file(cluster));
    }
  }

  /** Returns the file that the next write overwrites, and allocates it if it is missing. */
  private Path reserve(String cluster) throws IOException {
    Path reserve = directory.resolve(cluster + RESERVE);
    if (!Files.exists(reserve)) {
      try (DurableFile durable = DurableFile.begin(reserve, cluster + ".part", Access.PRIVATE)) {
        durable.write(new byte[RESERVED_BYTES]).commit();
      }
    }
    return reserve;
  }

  private void tryReserve(String cluster) {
    try {
      reserve(cluster);
    } catch (IOException e) {
      return; // The next write repeats the allocation, and reports the error.
    }
  }

  /** Appends spaces, because truncating the file would release its space. */
  private static byte[] pad(byte[] json, long size) {
    byte[] padded = Arrays.copyOf(json, Math.max(json.length, Math.toIntExact(size)));
    Arrays.fill(padded, json.length, padded.length, (byte) ' ');
    return padded;
  }

  private Path next(String cluster) {
    return directory.resolve(cluster + ".next");
  }

  private Path file(String cluster) {
    return directory.resolve(cluster + ".json");
  }
}
