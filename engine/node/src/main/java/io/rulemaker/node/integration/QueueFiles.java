package io.rulemaker.node.integration;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.rulemaker.admin.status.IntegrationReport.Totals;
import io.rulemaker.common.DurableFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the queue and the totals of each integration in a file, so that they survive a restart.
 */
final class QueueFiles {
  private static final Logger LOG = LoggerFactory.getLogger(QueueFiles.class);
  private static final int FORMAT = 1;
  private static final String SUFFIX = ".json";
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private final Path directory;

  /** The content of a file. */
  record Content(int format, Totals totals, List<EventQueue.Queued> events) {
    static final Content EMPTY = new Content(Totals.NONE, List.of());

    Content {
      Objects.requireNonNull(totals);
      events = List.copyOf(events);
    }

    Content(Totals totals, List<EventQueue.Queued> events) {
      this(FORMAT, totals, events);
    }
  }

  QueueFiles(Path directory) {
    this.directory = directory;
  }

  /** Reads all files, by integration. An unreadable file is skipped with an error in the log. */
  Map<String, Content> readAll() {
    Map<String, Content> contents = new HashMap<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(directory, "[A-Za-z]*" + SUFFIX)) {
        for (Path file : files) {
          String name = file.getFileName().toString();
          contents.put(name.substring(0, name.length() - SUFFIX.length()), read(file));
        }
      } catch (IOException e) {
        LOG.error("Cannot read the queued events in '{}': {}", directory, e.toString());
      }
    }
    return contents;
  }

  private static Content read(Path file) {
    try {
      JsonNode json = MAPPER.readTree(file.toFile());
      if (json.path("format").asInt() != FORMAT) {
        throw new IOException("its format is not version " + FORMAT);
      }
      return MAPPER.treeToValue(json, Content.class);
    } catch (IOException e) {
      LOG.error(
          "Cannot read '{}', so this member will not send its events: {}", file, e.toString());
      return Content.EMPTY;
    }
  }

  void write(String id, Content content) throws IOException {
    DurableFile.write(
        DurableFile.createDirectories(directory).resolve(id + SUFFIX),
        MAPPER.writeValueAsBytes(content),
        DurableFile.Access.PRIVATE);
  }

  void delete(String id) throws IOException {
    Files.deleteIfExists(directory.resolve(id + SUFFIX));
  }
}
