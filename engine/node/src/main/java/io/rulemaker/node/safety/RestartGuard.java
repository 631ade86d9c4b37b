package io.rulemaker.node.safety;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.OperationRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Keeps a node that may have been fenced from its storage out of the cluster until it has rebooted.
 * A rejoining node is unfenced before it is probed, so resources that survived a crash of the
 * service would regain access to storage that another node has taken over.
 *
 * @param marker a file that exists while the service runs and remains after a crash; it must be on
 *     a file system that a reboot clears
 */
public record RestartGuard(Path marker) implements AutoCloseable {
  /**
   * Checks that the service may start.
   *
   * @param storageFencing returns whether the cluster fences with a device that provides unfencing
   * @param started the resources that earlier processes started and did not stop
   * @throws CommandFailure if the node must reboot first
   */
  public void admit(BooleanSupplier storageFencing, List<OperationRequest> started)
      throws CommandFailure {

    List<String> active =
        started.stream()
            .filter(start -> !start.agent().standard().equals("stonith"))
            .map(OperationRequest::resource)
            .sorted()
            .toList();
    if (Files.exists(marker) && !active.isEmpty() && storageFencing.getAsBoolean()) {
      throw new CommandFailure(
          ExitCodes.UNAVAILABLE,
          ("Cannot rejoin: the service failed while %s ran here, and the cluster uses"
                  + " storage fencing. Reboot this node, or stop these resources manually and delete %s.")
              .formatted(active, marker));
    }
  }

  /** Records that the service is running, and returns false if its previous run has failed. */
  public boolean mark() throws CommandFailure {
    try {
      return marker.toFile().createNewFile();
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.TEMPORARY, "Cannot create " + marker + ": " + e, e);
    }
  }

  /** Records that the service has shut down gracefully. */
  @Override
  public void close() throws IOException {
    Files.deleteIfExists(marker);
  }
}
