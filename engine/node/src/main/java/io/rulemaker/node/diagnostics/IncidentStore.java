package io.rulemaker.node.diagnostics;

import io.rulemaker.cib.value.FormatVersion;
import io.rulemaker.common.DurableFile;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.transport.VersionedJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the latest incident reports, one in each file, and a checkpoint of the timeline, which
 * shows what was running before this member went down. Thread-safe.
 */
record IncidentStore(Path directory) {
  static final VersionedJson JSON = new VersionedJson(new FormatVersion("timeline", 1));

  private static final Logger LOG = LoggerFactory.getLogger(IncidentStore.class);
  private static final int MAX_REPORTS = 100;
  private static final String ID_PATTERN = "[0-9TZ:.-]{1,40}";
  private static final String SUFFIX = ".json";

  /** Returns the report files, newest first. Logs an error if they cannot be listed. */
  List<Path> files() {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(SUFFIX))
          .sorted(Comparator.reverseOrder())
          .toList();
    } catch (IOException e) {
      LOG.error(
          "Cannot list the incident reports in '{}'; stored incidents are not shown: {}",
          directory,
          e.getMessage());
      return List.of();
    }
  }

  /** Returns the ID of the newest stored incident, or an empty string if there is none. */
  String newestId() {
    return files().stream()
        .findFirst()
        .map(file -> file.getFileName().toString().replace(SUFFIX, ""))
        .orElse("");
  }

  /** Reads one of the {@link #files}. The report contains at least one incident. */
  Incidents read(Path file) throws IOException {
    Incidents report = JSON.read(Files.readAllBytes(file), Incidents.class);
    if (report.incidents().isEmpty()) {
      throw new IOException("it contains no incident");
    }
    return report;
  }

  /** Reads the report of an incident. The ID may come from an untrusted client. */
  Optional<Incidents> find(String id) throws IOException {
    return id.matches(ID_PATTERN) && Files.exists(fileOf(id))
        ? Optional.of(read(fileOf(id)))
        : Optional.empty();
  }

  /** Stores or replaces the report of one incident, and deletes the reports beyond the limit. */
  void save(Incidents report) throws IOException {
    write(fileOf(report.incidents().get(0).id()), JSON.write(report));
    for (Path old : files().stream().skip(MAX_REPORTS).toList()) {
      Files.deleteIfExists(exportOf(old));
      Files.delete(old);
    }
  }

  void saveExport(String id, IncidentExport export) throws IOException {
    write(exportOf(fileOf(id)), compress(JSON.write(export)));
  }

  /** Reads the scenario of an incident. The ID may come from an untrusted client. */
  Optional<IncidentExport> findExport(String id) throws IOException {
    return id.matches(ID_PATTERN) && Files.exists(exportOf(fileOf(id)))
        ? Optional.of(
            JSON.read(decompress(Files.readAllBytes(exportOf(fileOf(id)))), IncidentExport.class))
        : Optional.empty();
  }

  private static Path exportOf(Path report) {
    return Path.of(report + ".export.gz");
  }

  private static byte[] compress(byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(content);
    }
    return bytes.toByteArray();
  }

  private static byte[] decompress(byte[] content) throws IOException {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(content))) {
      return in.readAllBytes();
    }
  }

  /** Reads the checkpoint, if there is one. Logs a warning if it is unreadable. */
  Optional<Timeline> readCheckpoint() {
    try {
      return Files.exists(checkpoint())
          ? Optional.ofNullable(JSON.read(Files.readAllBytes(checkpoint()), Timeline.class))
          : Optional.empty();
    } catch (IOException e) {
      LOG.warn(
          "Cannot read the saved timeline '{}'; downtime before this restart will not be"
              + " reported: {}",
          checkpoint(),
          e.getMessage());
      return Optional.empty();
    }
  }

  void saveCheckpoint(Timeline timeline) throws IOException {
    write(checkpoint(), JSON.write(timeline));
  }

  private Path checkpoint() {
    return directory.resolve("timeline.checkpoint");
  }

  private Path fileOf(String id) {
    return directory.resolve(id + SUFFIX);
  }

  private synchronized void write(Path file, byte[] content) throws IOException {
    DurableFile.writePrivate(file, "unfinished", content);
  }
}
