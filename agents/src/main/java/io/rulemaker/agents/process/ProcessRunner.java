package io.rulemaker.agents.process;

import io.rulemaker.agents.process.ProcessOutcome.Ending;
import io.rulemaker.agents.process.RunningAgents.Obstacle;
import io.rulemaker.common.process.ChildProcesses;
import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.controller.port.TaskTimer;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs child processes in parallel. Each child gets its own session and therefore its own process
 * group, so that a timeout kills the agent's helper processes but not the node service. Daemons
 * left by an agent that exits in time keep running, because starting them is the agent's job.
 */
public final class ProcessRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessRunner.class);

  private static final long POLL_INTERVAL_MS = 20;

  private static final long SHORTAGE_RETRY_MS = 250;

  /** The smallest capacity of a pipe. */
  private static final int PIPE_BYTES = 4_096;

  /** How long a result waits for a process to exit after SIGKILL. */
  private static final long EXIT_WAIT_MS = 1_000;

  private static final long MIN_OUTPUT_POLL_MICROS = 10;
  private static final long MAX_OUTPUT_POLL_MICROS = 20_000;
  private static final int OUTPUT_LIMIT_BYTES = 256 * 1024;

  private static final List<String> NORMAL_PRIORITY = List.of("chrt", "-o", "0");
  private static final List<String> OWN_SESSION = List.of("setsid", "--");

  /** The message that {@code setsid} prints if it cannot start the program. */
  private static final String EXEC_FAILURE_MESSAGE = "setsid: failed to execute ";

  private final long killGraceMs;
  private final FixedPool worker;

  /** Runs what may block: the callers' callbacks, and input that does not fit into a pipe. */
  private final ElasticPool callbacks =
      new ElasticPool(1, "process-result").discardingAfterShutdown();

  private final RunningAgents agents;
  private final List<String> wrapper;

  /**
   * Creates a runner with its own thread pool.
   *
   * @param killGraceMs the delay in milliseconds between TERM and KILL after a timeout
   * @param threads the number of threads for output, input and timeouts; a running child does not
   *     occupy one
   */
  public ProcessRunner(long killGraceMs, int threads) {
    this(killGraceMs, threads, new RunningAgents());
  }

  /**
   * Creates a runner that also waits for orphans: agent processes left by a previous run of the
   * node service. A new agent process does not start until the orphans of its resource have exited.
   */
  public ProcessRunner(long killGraceMs, int threads, RunningAgents agents) {
    this(killGraceMs, threads, agents, List.of());
  }

  /** Creates a runner that starts all programs through a command that must exec its arguments. */
  public ProcessRunner(long killGraceMs, List<String> wrapper) {
    this(killGraceMs, 1, new RunningAgents(), wrapper);
  }

  private ProcessRunner(long killGraceMs, int threads, RunningAgents agents, List<String> wrapper) {
    this.wrapper = List.copyOf(wrapper);
    this.agents = agents;
    this.killGraceMs = killGraceMs;
    // A thread that a caller started would pass the nice value of that caller on to the agents.
    this.worker = new FixedPool(threads, "process").discardingAfterShutdown();
  }

  /**
   * Runs a child process. While the host is out of processes, descriptors or memory, the start is
   * repeated until the timeout.
   *
   * @param whenDone receives the outcome once, on a thread that it may block
   */
  public void run(ProcessSpec spec, Consumer<ProcessOutcome> whenDone) {
    long usedMs = TimeBudget.usedMs(spec);
    worker.execute(
        () -> start(spec, usedMs, outcome -> callbacks.execute(() -> whenDone.accept(outcome))));
  }

  /** Runs a task after a delay, on a thread that it may block. */
  public void runLater(long delayMs, Runnable task) {
    after(delayMs, () -> callbacks.execute(task));
  }

  /** Starts a process that has used {@code waitedMs} of its timeout waiting for its turn. */
  private void start(ProcessSpec spec, long waitedMs, Consumer<ProcessOutcome> whenDone) {
    if (waitedMs > 0 && waitedMs >= spec.timeoutMs()) {
      whenDone.accept(
          new ProcessOutcome(Ending.TIMED_OUT, ProcessOutcome.BLOCKED, "", "", waitedMs));
      return;
    }
    Obstacle obstacle = agents.obstacle(spec);
    if (obstacle != Obstacle.NONE) {
      long usedMs = obstacle == Obstacle.KILLED_AGENT ? POLL_INTERVAL_MS : 0;
      after(POLL_INTERVAL_MS, () -> start(spec, waitedMs + usedMs, whenDone));
      return;
    }
    List<String> command = new ArrayList<>(NORMAL_PRIORITY);
    command.addAll(AgentIsolation.prefix());
    command.addAll(OWN_SESSION);
    command.addAll(wrapper);
    command.addAll(spec.command());
    ProcessBuilder builder = new ProcessBuilder(command);
    if (spec.input().isEmpty()) {
      builder.redirectInput(new File("/dev/null"));
    }
    Process process;
    try {
      builder.environment().clear();
      builder.environment().putAll(spec.environment());
      process = ChildProcesses.start(builder);
    } catch (ChildProcesses.ShortageException e) {
      if (waitedMs + SHORTAGE_RETRY_MS < spec.timeoutMs()) {
        after(SHORTAGE_RETRY_MS, () -> start(spec, waitedMs + SHORTAGE_RETRY_MS, whenDone));
      } else {
        whenDone.accept(ProcessOutcome.notStarted(e.getMessage()));
      }
      return;
    } catch (IOException | IllegalArgumentException e) {
      whenDone.accept(ProcessOutcome.notStarted(e.getMessage()));
      return;
    }
    agents.add(process.pid(), spec.resource(), spec.timeoutMs());
    new Child(process, spec, whenDone).begin(spec.timeoutMs() - waitedMs);
  }

  private TaskTimer.Timer after(long delayMs, Runnable task) {
    ScheduledFuture<?> scheduled = worker.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    return () -> scheduled.cancel(false);
  }

  /** Shuts down the thread pool. Running child processes are not stopped. */
  @Override
  public void close() {
    worker.shutdownNow();
    callbacks.shutdown();
  }

  /** A running child process. */
  private final class Child {
    private final Process process;
    private final ProcessSpec spec;
    private final Consumer<ProcessOutcome> whenDone;
    private final BoundedOutputBuffer output = new BoundedOutputBuffer(OUTPUT_LIMIT_BYTES);
    private final BoundedOutputBuffer errors = new BoundedOutputBuffer(OUTPUT_LIMIT_BYTES);
    private final long startedNanos = System.nanoTime();
    private final ProcessGroup group;

    private final AtomicBoolean finished = new AtomicBoolean();
    private Deadline deadline;
    private volatile boolean timedOut;

    Child(Process process, ProcessSpec spec, Consumer<ProcessOutcome> whenDone) {
      this.process = process;
      this.group = new ProcessGroup(process.pid());
      this.spec = spec;
      this.whenDone = whenDone;
    }

    void begin(long timeoutMs) {
      deadline = new Deadline(ProcessRunner.this::after, timeoutMs, this::timeOut);
      pollOutputAfter(MAX_OUTPUT_POLL_MICROS);
      // This needs a new thread, so it only shortens the wait for the poll that notices the exit.
      process.onExit().thenRunAsync(this::finish, worker);
      byte[] input = spec.input().getBytes(StandardCharsets.UTF_8);
      if (input.length <= PIPE_BYTES) {
        writeInput(input);
      } else {
        callbacks.execute(() -> writeInput(input));
      }
    }

    private void writeInput(byte[] input) {
      try (OutputStream in = process.getOutputStream()) {
        in.write(input);
      } catch (IOException e) {
        LOG.debug("Command {} did not read its standard input: {}", spec.command(), e.getMessage());
      }
    }

    /** Polls quickly while output arrives, because the child blocks whenever its pipe is full. */
    private void pollOutputAfter(long delayMicros) {
      Runnable poll =
          () -> {
            if (!process.isAlive()) {
              finish();
            } else if (!finished.get()) {
              pollOutputAfter(
                  readOutput()
                      ? MIN_OUTPUT_POLL_MICROS
                      : Math.min(2 * delayMicros, MAX_OUTPUT_POLL_MICROS));
            }
          };
      worker.schedule(poll, delayMicros, TimeUnit.MICROSECONDS);
    }

    private boolean readOutput() {
      boolean hadOutput = readStream(process.getInputStream(), output);
      return readStream(process.getErrorStream(), errors) || hadOutput;
    }

    private boolean readStream(InputStream from, BoundedOutputBuffer into) {
      try {
        return into.readAvailable(from);
      } catch (IOException e) {
        LOG.debug("Failed to read the output of {}: {}", spec.command(), e.getMessage());
        return false;
      }
    }

    /** Sends TERM, then KILL after the grace period unless the group leader has exited by then. */
    private void timeOut() {
      timedOut = true;
      group.terminate();
      worker.schedule(this::killIfAlive, killGraceMs, TimeUnit.MILLISECONDS);
    }

    private void killIfAlive() {
      if (process.isAlive()) {
        group.kill();
        after(EXIT_WAIT_MS, this::finish);
      }
    }

    private void finish() {
      if (finished.getAndSet(true)) {
        return;
      }
      agents.remove(process.pid());

      deadline.close();
      readOutput();
      if (timedOut) {
        // Helper processes that ignored TERM must not outlive the agent.
        group.kill().forEach(survivor -> agents.addSurvivor(survivor.pid(), spec));
      }
      int exitCode = process.isAlive() ? ProcessOutcome.BLOCKED : process.exitValue();
      if (exitCode == ProcessOutcome.BLOCKED) {
        LOG.error(
            "Command {} timed out and cannot be killed; it may be blocked on I/O", spec.command());
      }
      long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
      whenDone.accept(
          new ProcessOutcome(ending(), exitCode, output.text(), errors.text(), elapsedMs));
    }

    private Ending ending() {
      if (timedOut) {
        return Ending.TIMED_OUT;
      }
      boolean cannotExecute = process.exitValue() == 126 || process.exitValue() == 127;
      return cannotExecute && errors.text().startsWith(EXEC_FAILURE_MESSAGE)
          ? Ending.NOT_STARTED
          : Ending.EXITED;
    }
  }
}
