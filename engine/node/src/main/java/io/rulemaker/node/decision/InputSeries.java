package io.rulemaker.node.decision;

import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.membership.MemberOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores scheduler inputs as {@code pe-input-N.bz2}, {@code pe-warn-N.bz2} and {@code
 * pe-error-N.bz2} (L-12), so that {@code simulate} and {@code explain} can later show why a
 * decision was made. Numbers wrap around when a series reaches its configured length. A separate
 * thread compresses the inputs; if its queue is full, inputs are dropped so that failover is never
 * delayed.
 */
public final class InputSeries implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(InputSeries.class);

  private static final Pattern FILE_NAME_PATTERN = Pattern.compile("(.+)-(\\d{1,9})\\.bz2");
  private static final int MAX_QUEUE_SIZE = 20;

  private final Path directory;
  private final InputCompressor compressor = new InputCompressor();
  private final Map<String, Long> next = new HashMap<>();
  private final ThreadPoolExecutor writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_QUEUE_SIZE),
          task -> ThreadPriority.computeThread(task, "input-series"),
          (task, pool) ->
              LOG.warn(
                  "Discarded the scheduler input of a decision because the write queue is"
                      + " full; 'rulemaker explain' cannot show that decision"));

  /** Creates a series in a directory. */
  public InputSeries(Path directory) {
    this.directory = directory;
  }

  void start() {
    writer.prestartCoreThread();
  }

  /** Stores an input asynchronously, unless its series limit is 0. */
  public void save(MemberOutput.SaveInput input) {
    if (input.limit() != 0) {
      writer.execute(() -> write(input));
    }
  }

  private void write(MemberOutput.SaveInput input) {
    String series = input.series();
    try {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
      long number = next.containsKey(series) ? next.get(series) : readCounter(series);
      if (input.limit() > 0) {
        number %= input.limit();
      }
      next.put(series, number + 1);
      Path unfinished = directory.resolve(series + ".unfinished");
      Files.write(unfinished, compressor.compress(input.cib()));
      Path file = directory.resolve(series + "-" + number + ".bz2");
      Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
      Files.writeString(directory.resolve(series + ".last"), Long.toString(number + 1));
      LOG.info(
          "Decision {}{}: scheduler input saved to {}", input.decision(), logSuffix(series), file);
    } catch (IOException e) {
      LOG.warn(
          "Decision {}: cannot save the scheduler input, so it will not be available to"
              + " 'rulemaker explain': {}",
          input.decision(),
          e.toString());
    }
  }

  private static String logSuffix(String series) {
    return switch (series) {
      case "pe-error" -> ", with errors in the configuration";
      case "pe-warn" -> ", with warnings";
      default -> "";
    };
  }

  private long readCounter(String series) throws IOException {
    try {
      return Long.parseLong(Files.readString(directory.resolve(series + ".last")).strip());
    } catch (IOException | NumberFormatException e) {
      return nextSequenceNumber(series); // The counter file is missing or corrupt.
    }
  }

  private long nextSequenceNumber(String series) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> FILE_NAME_PATTERN.matcher(file.getFileName().toString()))
          .filter(name -> name.matches() && name.group(1).equals(series))
          .mapToLong(name -> Long.parseLong(name.group(2)) + 1)
          .max()
          .orElse(0);
    }
  }

  @Override
  public void close() {
    writer.shutdown();
    try {
      writer.awaitTermination(2, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
