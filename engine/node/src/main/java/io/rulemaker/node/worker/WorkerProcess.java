package io.rulemaker.node.worker;

import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.agents.process.Deadline;
import io.rulemaker.analysis.survive.Progress;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.process.ConfinedProcess;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.node.worker.Frame.Failure;
import io.rulemaker.node.worker.Frame.Kind;
import io.rulemaker.rules.compiler.PolicyArtifact;
import io.rulemaker.rules.compiler.PolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One child process of a {@link Worker}. Only {@link #kill} may be called from other threads. */
final class WorkerProcess {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerProcess.class);

  /**
   * The exit status with which {@code -XX:+ExitOnOutOfMemoryError} terminates a JVM that runs out
   * of memory.
   */
  private static final int OUT_OF_MEMORY = 3;

  /** A process killed by a signal has this offset plus the signal number as its exit status. */
  private static final int SIGNAL_OFFSET = 128;

  /** How much of a process's standard error is logged. */
  private static final int MAX_LOGGED_BYTES = 64 * 1024;

  private static final Set<String> REPORTED_GAPS = ConcurrentHashMap.newKeySet();

  private final WorkerKind kind;
  private final WorkerLimits limits;
  private final TaskTimer timers;
  private final Process process;
  private final DataInputStream in;
  private final DataOutputStream out;
  private final long launchedNanos = System.nanoTime();
  private volatile boolean killed;

  /** Starts a process. It accepts analyses after {@link #awaitReady}. */
  WorkerProcess(WorkerKind kind, WorkerLimits limits, TaskTimer timers) throws IOException {
    this.kind = kind;
    this.limits = limits;
    this.timers = timers;
    ConfinedProcess child = kind.jvm(limits.heapMb()).start(kind.toString());
    child.gaps().stream()
        .filter(REPORTED_GAPS::add)
        .forEach(
            gap -> LOG.warn("The sandbox of the '{}' worker process is incomplete. {}", kind, gap));
    this.process = child.process();
    this.in = new DataInputStream(process.getInputStream());
    this.out = new DataOutputStream(process.getOutputStream());
    try {
      DaemonThread.beginOrFail(this::logErrors, kind + "-errors");
    } catch (IOException e) {
      kill();
      throw e;
    }
  }

  void awaitReady() {
    long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - launchedNanos);
    long remainingMs = Math.max(0, kind.startTimeoutMs() - elapsedMs);
    exchange(remainingMs, deadline -> Frame.read(in, kind.maxResultBytes()));
  }

  /**
   * Runs an analysis. If it exceeds a limit or the protocol fails, the process is dead afterwards.
   *
   * @throws AdminException if there is no result
   */
  <R> R run(Analysis<R> analysis, Progress progress) {
    return exchange(
        limits.timeoutMs(),
        deadline -> {
          Frame.of(Kind.ANALYSIS_TYPE, analysis.getClass().getName()).write(out);
          Frame.of(Kind.ANALYSIS, analysis).write(out);
          Frame reply = awaitReply(deadline, progress);
          if (reply.kind() == Kind.RESULT) {
            return reply.resultOf(analysis);
          }
          Failure failure = reply.value(Failure.class);
          throw new AdminException(failure.kind(), failure.message());
        });
  }

  private Frame awaitReply(Deadline deadline, Progress progress) throws IOException {
    while (true) {
      Frame frame = Frame.read(in, kind.maxResultBytes());
      if (frame.kind() == Kind.PROGRESS) {
        Frame.Advance advance = frame.value(Frame.Advance.class);
        progress.advanced(advance.done(), advance.total());
        continue;
      }
      if (frame.kind() != Kind.COMPILE) {
        return frame;
      }
      deadline.setSuspended(true); // The compiler has its own time limit.
      Frame artifacts = compile(List.of(frame.value(String[].class)));
      deadline.setSuspended(false);
      artifacts.write(out);
    }
  }

  private static Frame compile(List<String> texts) throws IOException {
    try {
      List<PolicyArtifact> artifacts = PolicyCompilers.current().compile(texts);
      return Frame.of(Kind.RESULT, artifacts.stream().map(PolicyArtifact::toBytes).toList());
    } catch (PolicyCompiler.Unavailable e) {
      return Frame.of(Kind.FAILURE, new Failure(UNAVAILABLE, e.getMessage()));
    }
  }

  private interface Exchange<R> {
    R run(Deadline deadline) throws IOException;
  }

  /** Exchanges messages with the process. Kills it on timeout, which unblocks any read or write. */
  private <R> R exchange(long timeoutMs, Exchange<R> exchange) {
    Deadline deadline = new Deadline(timers, timeoutMs, this::kill);
    try (deadline) {
      return exchange.run(deadline);
    } catch (AdminException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      AdminException failure =
          deadline.hasExpired()
              ? TIMEOUT.exception(e, "%s did not finish within %s s", subject(), timeoutMs / 1000.0)
              : UNAVAILABLE.exception(e, "%s %s", subject(), describe(e));
      kill();
      LOG.warn("Worker process {} failed: {}", process.pid(), failure.getMessage());
      throw failure;
    }
  }

  private String subject() {
    return kind == WorkerKind.DECISIONS ? "the decision" : "the analysis";
  }

  private String describe(Exception cause) {
    if (cause instanceof Frame.TooLargeException) {
      return "has a result of more than " + (kind.maxResultBytes() >> 20) + " MB";
    }
    if (!awaitExit()) {
      return "failed: " + cause;
    }
    int status = process.exitValue();
    if (status == OUT_OF_MEMORY) {
      return "ran out of memory (the limit is " + limits.heapMb() + " MB)";
    }
    return status > SIGNAL_OFFSET
        ? "failed: its worker process was killed by signal " + (status - SIGNAL_OFFSET)
        : "failed: its worker process exited with status " + status;
  }

  /** Waits briefly for the exit status, which becomes available after the pipes are closed. */
  private boolean awaitExit() {
    try {
      return process.waitFor(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void logErrors() {
    try (InputStream errors = process.getErrorStream()) {
      byte[] buffer = new byte[8192];
      long total = 0;
      for (int count = errors.read(buffer); count > 0; count = errors.read(buffer)) {
        total += count;
        if (total <= MAX_LOGGED_BYTES) {
          new String(buffer, 0, count, StandardCharsets.UTF_8)
              .lines()
              .map(line -> line.replaceAll("\\p{Cntrl}", " "))
              .forEach(line -> LOG.warn("Output of worker process {}: {}", process.pid(), line));
        }
      }
    } catch (IOException e) {
      LOG.debug(
          "Cannot read the standard error of worker process {}: {}", process.pid(), e.toString());
    }
  }

  boolean isUsable() {
    return !killed && process.isAlive();
  }

  long pid() {
    return process.pid();
  }

  void onExit(Runnable callback) {
    // The future fails if the JDK cannot create a thread to complete it.
    process.onExit().whenComplete((exited, noThread) -> callback.run());
  }

  /** Sends SIGKILL without closing the pipes, which could block. */
  void kill() {
    killed = true;
    process.toHandle().destroyForcibly();
  }
}
