package io.rulemaker.node.execution;

import io.rulemaker.agents.StartedResourceStore;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.transport.Envelope;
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
 * Records the start request of each resource on this machine, one file per resource. The directory
 * is on a memory file system ({@code /run}), so the files disappear on a reboot, which also stops
 * the resources. Only root can read the files, because parameters may be secret.
 */
public final class StartedFiles implements StartedResourceStore {
  private static final Logger LOG = LoggerFactory.getLogger(StartedFiles.class);

  private final Path directory;
  private final String node;
  private final WireFormat format = new WireFormat();
  private final List<OperationRequest> inherited = new ArrayList<>();

  /**
   * Reads the records that an earlier process left.
   *
   * @throws IOException if a record is unreadable. Ignoring it would make the node appear idle,
   *     which disarms its watchdog and lets it rejoin after storage fencing.
   */
  public StartedFiles(Path directory, String node) throws IOException {
    this.directory = directory;
    this.node = node;
    Files.createDirectories(directory, PrivateFiles.DIRECTORY_PERMISSIONS);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.json")) {
      for (Path file : files) {
        inherited.add(read(file));
      }
    }
  }

  @Override
  public List<OperationRequest> load() {
    return List.copyOf(inherited);
  }

  private OperationRequest read(Path file) throws IOException {
    try {
      Envelope stored = format.read(Files.readAllBytes(file)).orElse(null);
      if (stored != null && stored.message() instanceof PerformOperation operation) {
        return operation.request();
      }
      throw new IOException("it contains no start request");
    } catch (IOException | WireFormat.WireException e) {
      throw new IOException(
          ("Cannot read the start parameters in '%s': %s. Run the release that wrote the file,"
                  + " reboot this node, or stop that resource manually and delete the file.")
              .formatted(file, e.getMessage()),
          e);
    }
  }

  @Override
  public void keep(OperationRequest started) {
    Path file = file(started.resource());
    Path draft = directory.resolve("draft");
    TransitionKey none = new TransitionKey(0, 0, ExitCode.OK, node);
    PerformOperation operation = new PerformOperation(none, 0, node, started);
    try {
      Files.write(draft, format.write(new Envelope(node, 0, operation)));
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      LOG.warn(
          "Cannot save the start parameters of '{}' to '{}'; if Rulemaker restarts, the resource"
              + " will be stopped with its configured parameters instead: {}",
          started.resource(),
          file,
          e.toString());
    }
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
