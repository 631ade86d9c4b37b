package io.rulemaker.node.safety;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.HeldResource;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.Incarnation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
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

  /**
   * Returns the ID of this run of the service. It continues the {@link Incarnation} of the previous
   * run if that has left resources behind, so that the members recognize it if it was fenced.
   *
   * @param started the resources that earlier processes have left
   */
  public String nextInstance(List<HeldResource> started) throws IOException {
    Path last = Files.exists(marker) ? marker : stoppedMarker();
    String unique = UUID.randomUUID().toString();
    String previous = Files.exists(last) ? Files.readString(last).strip() : "";
    return previous.isEmpty() ? unique : Incarnation.nextInstance(unique, previous, started);
  }

  /** Records that the service is running, and returns false if its previous run has failed. */
  public boolean mark(String instance) throws CommandFailure {
    try {
      boolean wasClean = !Files.exists(marker);
      // Replace the marker atomically, because the next instance must find its predecessor.
      Files.move(
          Files.writeString(stoppedMarker(), instance), marker, StandardCopyOption.ATOMIC_MOVE);
      return wasClean;
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.TEMPORARY, "Cannot create " + marker + ": " + e, e);
    }
  }

  /** Records that the service has shut down gracefully. */
  @Override
  public void close() throws IOException {
    if (Files.exists(marker)) {
      Files.move(marker, stoppedMarker(), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private Path stoppedMarker() {
    return marker.resolveSibling(marker.getFileName() + ".stopped");
  }
}
