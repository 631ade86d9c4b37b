package io.rulemaker.node.execution;

import io.rulemaker.agents.StartedResourceStore;
import io.rulemaker.cib.value.FormatVersion;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.port.HeldResource;
import io.rulemaker.transport.VersionedJson;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what this machine may be running, one file per resource. The directory is on a memory
 * file system ({@code /run}), so the files disappear on a reboot, which also stops the resources.
 * Only root can read the files, because parameters may be secret.
 */
public final class StartedFiles implements StartedResourceStore {
  private static final Logger LOG = LoggerFactory.getLogger(StartedFiles.class);

  private static final VersionedJson JSON =
      new VersionedJson(
          new FormatVersion("start parameters", 1), WireFormat.mapperBuilder().build());

  private final Path directory;

  private final List<HeldResource> inherited = new ArrayList<>();

  /**
   * Reads the records that an earlier process left.
   *
   * @throws IOException if a record is unreadable. Ignoring it would make the node appear idle,
   *     which disarms its watchdog and lets it rejoin after storage fencing.
   */
  public StartedFiles(Path directory) throws IOException {
    this.directory = directory;

    Files.createDirectories(directory, PrivateFiles.DIRECTORY_PERMISSIONS);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.json")) {
      for (Path file : files) {
        inherited.add(read(file));
      }
    }
  }

  @Override
  public List<HeldResource> load() {
    return List.copyOf(inherited);
  }

  private HeldResource read(Path file) throws IOException {
    try {
      return JSON.read(Files.readAllBytes(file), HeldResource.class);
    } catch (IOException e) {
      throw new IOException(
          ("Cannot read the start parameters in '%s': %s. Run the release that wrote the file,"
                  + " reboot this node, or stop that resource manually and delete the file.")
              .formatted(file, e.getMessage()),
          e);
    }
  }

  @Override
  public void keep(HeldResource started) throws IOException {
    Path draft = Files.write(directory.resolve("draft"), JSON.write(started));
    Files.move(draft, file(started.hold().resource()), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void forget(String resource) {
    try {
      Files.deleteIfExists(file(resource));
    } catch (IOException e) {
      LOG.warn(
          "Cannot delete '{}', the saved start parameters of a stopped resource: {}",
          file(resource),
          e.toString());
    }
  }

  private Path file(String resource) {
    return directory.resolve(URLEncoder.encode(resource, StandardCharsets.UTF_8) + ".json");
  }
}
