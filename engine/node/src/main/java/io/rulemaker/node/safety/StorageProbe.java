package io.rulemaker.node.safety;

import io.rulemaker.common.DurableFile;
import io.rulemaker.fencing.disk.DiskMonitor;
import io.rulemaker.node.runtime.AttributePublisher;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.scheduler.config.DiskHealth;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link DiskMonitor} on the configuration store, and publishes its problem. */
public final class StorageProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StorageProbe.class);

  /** The free space, in bytes, that is required in addition to the largest file. */
  private static final long RESERVE_BYTES = 1 << 20;

  private static final String FILE = "write-probe";

  private final Path directory;
  private final AttributePublisher publisher;
  private final LongSupplier writeLimitMs;

  /** A dedicated thread for the probe, so that a hung disk does not delay the member's timers. */
  private final NodeTimers thread = new NodeTimers(1, "storage-probe");

  /** Creates a probe for a directory. Write failures are published to all members. */
  public StorageProbe(Path directory, AttributePublisher publisher, LongSupplier writeLimitMs) {
    this.directory = directory;
    this.publisher = publisher;
    this.writeLimitMs = writeLimitMs;
  }

  public void start(NodeTimers timers) {
    DiskMonitor monitor =
        new DiskMonitor(
            timers,
            () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
            whenDone -> thread.after(0, () -> whenDone.accept(problem(directory))),
            problem -> report(problem == null ? null : directory + ": " + problem));
    thread.every(DiskMonitor.INTERVAL_MS, () -> monitor.test(writeLimitMs.getAsLong()));
    publisher.start(timers);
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
      return hasRoom(directory) ? null : DiskHealth.FULL;
    } catch (IOException e) {
      return Files.isWritable(directory) && !hasRoom(directory) ? DiskHealth.FULL : reason(e);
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
        : Objects.requireNonNullElse(e.getMessage(), e.toString());
  }

  @Override
  public void close() {
    thread.close();
  }
}
