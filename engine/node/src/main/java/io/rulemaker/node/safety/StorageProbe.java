package io.rulemaker.node.safety;

import io.rulemaker.common.DurableFile;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.node.runtime.AttributePublisher;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.scheduler.config.LossDetection;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically tests that the configuration store can be written. An idle cluster writes nothing,
 * so a full, slow or read-only disk would otherwise go unnoticed until the next election needs it.
 */
public final class StorageProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StorageProbe.class);
  private static final long INTERVAL_MS = 5_000;
  private static final long TIMEOUT_MS = 15_000;

  /** The free space, in bytes, that is required in addition to the largest file. */
  private static final long RESERVE_BYTES = 1 << 20;

  private static final String FILE = "write-probe";

  private final Path directory;
  private final AttributePublisher publisher;
  private final Supplier<LossDetection> lossDetection;
  private final SlowDiskDetector slowDisk = new SlowDiskDetector();

  /** A dedicated thread for the probe, so that a hung disk does not delay the member's timers. */
  private final NodeTimers thread = new NodeTimers(1);

  /** Creates a probe for a directory. Write failures are published to all members. */
  public StorageProbe(
      Path directory, AttributePublisher publisher, Supplier<LossDetection> lossDetection) {
    this.directory = directory;
    this.publisher = publisher;
    this.lossDetection = lossDetection;
  }

  public void start(NodeTimers timers) {
    thread.every(INTERVAL_MS, () -> probe(timers));
    publisher.start(timers);
  }

  private void probe(TaskTimer timers) {
    String hanging = directory + ": a write takes more than " + TIMEOUT_MS / 1000 + " s";
    TaskTimer.Timer timeout = timers.after(TIMEOUT_MS, () -> report(hanging));
    long startNanos = System.nanoTime();
    String problem = problem(directory);
    long durationMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    timeout.cancel();
    String slow = slowDisk.record(durationMs, lossDetection.get());
    report(problem == null && slow != null ? directory + ": " + slow : problem);
  }

  private void report(String problem) {
    if (!publisher.set(problem)) {
      return;
    }
    if (problem == null) {
      LOG.info("The data directory is writable again");
    } else {
      LOG.error(
          "The data directory is not writable, so this node may fail to store changes or follow a"
              + " new leader: {}",
          problem);
    }
  }

  /** Returns why a directory is not writable; null if it is. */
  private static String problem(Path directory) {
    try {
      Path file = directory.resolve(FILE);
      DurableFile.writePrivate(file, FILE + ".tmp", new byte[] {'\n'});
      Files.delete(file);
      return hasRoom(directory) ? null : directory + ": the disk is almost full";
    } catch (IOException e) {
      return directory + ": " + reason(e);
    }
  }

  /**
   * Returns whether there is enough free space to store the configuration. Writing the small probe
   * file does not prove that.
   */
  private static boolean hasRoom(Path directory) {
    File location = directory.toFile();
    long largestBytes = 0;
    for (File file : Objects.requireNonNullElse(location.listFiles(), new File[0])) {
      largestBytes = Math.max(largestBytes, file.length());
    }
    boolean sizeUnknown = location.getTotalSpace() == 0;
    return sizeUnknown || location.getFreeSpace() >= RESERVE_BYTES + largestBytes;
  }

  private static String reason(IOException e) {
    if (e instanceof AccessDeniedException) {
      return "Permission denied";
    }
    return e instanceof FileSystemException failure && failure.getReason() != null
        ? failure.getReason()
        : e.getMessage();
  }

  @Override
  public void close() {
    thread.close();
  }
}
