package io.rulemaker.node.execution;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes agent output to the service log and to one file per resource. Recurring operations are
 * logged only when their result changes.
 */
public final class AgentLog implements AgentRunner {
  private static final Logger LOG = LoggerFactory.getLogger("agent");

  /** The size at which a file is rotated, replacing the previously rotated file. */
  private static final long LIMIT_BYTES = 256 * 1024;

  private static final int MAX_LOGS = 2_000;
  private static final String SUFFIX = ".log";
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  private final AgentRunner agents;
  private final Path directory;
  private final Clock clock;
  private final Executor writer;

  /** The last exit code of each recurring operation, by resource and operation key. */
  private final Map<String, Map<String, Integer>> lastExitCodes = new ConcurrentHashMap<>();

  /** Deletes the least recently written logs, so that those of deleted resources do not pile up. */
  private void makeRoom() throws IOException {
    List<String> resources = resources(directory);
    if (resources.size() < MAX_LOGS) {
      return;
    }
    List<Path> oldest =
        resources.stream()
            .map(resource -> file(directory, resource))
            .sorted(Comparator.comparingLong(file -> file.toFile().lastModified()))
            .limit(resources.size() + 1L - MAX_LOGS)
            .toList();
    for (Path file : oldest) {
      Files.deleteIfExists(old(file));
      Files.delete(file);
    }
  }

  /**
   * Wraps a runner. Only root can read the log directory, because agents may print passwords.
   *
   * @param writer writes the files, one at a time; may reject a task if it is behind
   */
  AgentLog(AgentRunner agents, Path directory, Clock clock, Executor writer) {
    this.writer = writer;
    this.agents = agents;
    this.directory = directory;
    this.clock = clock;
  }

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    agents.perform(
        request,
        result -> {
          if (shouldReportResult(request, result)) {
            write(request, result);
          }
          whenDone.accept(result);
        });
  }

  private boolean shouldReportResult(OperationRequest request, OperationResult result) {
    if (request.is(Task.META_DATA)) {
      return false;
    }
    if (request.is(Task.STOP)) {
      lastExitCodes.remove(request.resource());
    }
    boolean recurring = request.recurring();
    Integer before =
        recurring
            ? lastExitCodes
                .computeIfAbsent(request.resource(), any -> new ConcurrentHashMap<>())
                .put(request.key(), result.exitCode())
            : null;
    boolean absent = request.is(Task.MONITOR) && result.exitCode() == ExitCode.NOT_RUNNING;
    boolean succeeded =
        result.status() == ExecutionStatus.DONE
            && (result.exitCode() == ExitCode.OK
                || !recurring && absent); // a probe found the resource stopped
    return before == null
        ? !succeeded || !recurring && !result.output().isBlank()
        : before != result.exitCode();
  }

  private void write(OperationRequest request, OperationResult result) {
    String operation = request.resource() + " " + request.task();
    StringBuilder text = new StringBuilder();
    text.append(TIME.format(LocalDateTime.now(clock)))
        .append(
            " %s: exit code %d after %d ms%n"
                .formatted(request.task(), result.exitCode(), result.execTimeMs()));
    for (String line : result.output().lines().toList()) {
      if (!line.isBlank()) {
        LOG.info("Output of '{}': {}", operation, line);
        text.append("  ").append(line).append('\n');
      }
    }
    Path file = file(directory, request.resource());
    try {
      writer.execute(() -> append(file, operation, text));
    } catch (RejectedExecutionException e) {
      warnUnwritten(operation, file, "the write queue is full");
    }
  }

  private void append(Path file, String operation, CharSequence text) {
    try {
      Files.createDirectories(directory, PrivateFiles.DIRECTORY_PERMISSIONS);
      if (Files.notExists(file)) {
        makeRoom();
      } else if (Files.size(file) > LIMIT_BYTES) {
        Files.move(file, old(file), StandardCopyOption.REPLACE_EXISTING);
      }
      Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      warnUnwritten(operation, file, e.toString());
    }
  }

  private static void warnUnwritten(String operation, Path file, String reason) {
    LOG.warn(
        "Cannot write the output of '{}' to '{}'; it is only in the service log: {}",
        operation,
        file,
        reason);
  }

  public static List<String> resources(Path directory) {
    String[] files = directory.toFile().list((in, name) -> name.endsWith(SUFFIX));
    return files == null
        ? List.of()
        : Arrays.stream(files)
            .map(name -> name.substring(0, name.length() - SUFFIX.length()))
            .sorted()
            .toList();
  }

  public static Path file(Path directory, String resource) {
    return directory.resolve(resource.replaceAll("[^A-Za-z0-9._:-]", "_") + SUFFIX);
  }

  public static Path old(Path file) {
    return file.resolveSibling(file.getFileName() + ".1");
  }
}
