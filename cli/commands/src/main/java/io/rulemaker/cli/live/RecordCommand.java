package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;
import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.RecordingRedactor;
import io.rulemaker.common.Version;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.Recording.SegmentBegun;
import io.rulemaker.controller.Recording.StepTaken;
import io.rulemaker.membership.Reply;
import io.rulemaker.scenarios.recording.RecordingHeader;
import io.rulemaker.scenarios.recording.RecordingWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Records the events and decisions of the running cluster for {@code replay}. */
@Command(
    name = "record",
    description = {
      "Record the cluster's events and decisions until interrupted. Recording continues across"
          + " leader changes. 'rulemaker replay FILE' replays the recording.",
      "The file contains the configuration, with pseudonyms in place of recognized passwords."
          + " Only its owner can read it."
    },
    exitCodeList = {
      "0:success, or interrupted by the user",
      LiveExitCodes.USAGE,
      "74:the file cannot be written",
      LiveExitCodes.DENIED,
      LiveExitCodes.NOT_CONNECTED,
      LiveExitCodes.EXISTS,
      "124:the --for duration expired before anything was recorded"
    })
public final class RecordCommand implements Callable<Integer> {
  /**
   * The delay after a poll that returned no new events. The member retains events much longer than
   * this, so none are missed.
   */
  private static final long POLL_INTERVAL_MS = 250;

  private static final long CLOSE_TIMEOUT_MS = 5_000;

  @Mixin private LiveSession session;

  @Option(
      names = {"-o", "--out"},
      required = true,
      paramLabel = "FILE",
      description =
          "Recording file to create; must not exist. It is compressed if its name ends in .gz.")
  private Path file;

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      description = "Stop recording after this duration, such as 10m (default: no limit).")
  private String duration;

  @Option(
      names = "--until-idle",
      description = "Stop recording when the cluster has no pending actions.")
  private boolean untilIdle;

  @Option(
      names = "--keep-passwords",
      description = "Record passwords as they are, for example to replay a policy that reads one.")
  private boolean keepPasswords;

  private final RecordingRedactor redactor = new RecordingRedactor();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean interrupted;
  private long term;
  private long last;
  private int segments;
  private int steps;
  private int decisions;
  private boolean paused;

  private record Summary(String file, int decisions, int steps, int terms) {}

  @Override
  public Integer call() {
    long limitMs =
        duration == null ? TimeUnit.DAYS.toMillis(36_500) : Arguments.durationMs("--for", duration);
    session.output.rejectXml();
    Reply.State state = session.admin().state();
    Thread hook = new Thread(this::onShutdown, "record-shutdown");
    try (RecordingWriter writer = new RecordingWriter(file, header(state))) {
      Runtime.getRuntime().addShutdownHook(hook);
      session.output.progress("Recording to " + file + ". Press Ctrl-C to stop.");
      record(writer, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs));
    } catch (IOException e) {
      throw AdminException.cannotWrite(file, e);
    } finally {
      closed.countDown();
    }
    session.output.show(
        new Summary(file.toString(), decisions, steps, segments),
        "Recorded %s decisions in %s steps and %s leader terms to %s"
            .formatted(decisions, steps, segments, file));
    session.output.console.flush();
    if (!interrupted) {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException e) {
        return ExitCodes.OK; // Shutdown has begun, so the hook will exit the process.
      }
    }
    return segments == 0 && !interrupted ? ExitCodes.TIMEOUT : ExitCodes.OK;
  }

  private static RecordingHeader header(Reply.State state) throws IOException {
    return new RecordingHeader(
        RecordingHeader.FORMAT,
        RecordingHeader.SCHEMA,
        Cibs.properties(state.cib()).getOrDefault("cluster-name", ""),
        Instant.now().toString(),
        Version.text());
  }

  /**
   * Handles Ctrl-C, the normal way to stop recording: waits for the recording to be closed, then
   * exits with 0.
   */
  private void onShutdown() {
    interrupted = true;
    try {
      if (closed.await(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        // Give the main thread time to print the summary before the JVM halts.
        TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().halt(ExitCodes.OK);
  }

  private void record(RecordingWriter writer, long deadlineNanos) throws IOException {
    boolean announced = false;
    while (!interrupted && System.nanoTime() - deadlineNanos < 0) {
      Reply.Recorded page = next();
      if (page != null) {
        writer.write(
            page.leader(),
            keepPasswords ? page.lines() : page.lines().stream().map(redactor::redact).toList());
        page.lines().forEach(this::count);
        if (page.term() == 0 && !announced) {
          announced = true;
          session.output.progress(
              "A transition is in progress; recording starts with the next decision.");
        }
        if (untilIdle && page.settled() && page.lines().isEmpty() && segments > 0) {
          return;
        }
      }
      if (page == null || page.lines().isEmpty()) {
        pause();
      }
    }
  }

  /** Returns the new events, or null if no member can respond at the moment. */
  private Reply.Recorded next() {
    try {
      Reply.Recorded page = session.admin().history().recording(term, last);
      paused = false;
      term = page.term();
      last = page.last();
      return page;
    } catch (AdminException e) {
      if (e.kind() != UNREACHABLE && e.kind() != TRY_AGAIN) {
        throw e;
      }
      if (!paused) {
        paused = true;
        session.output.console.warn(
            "recording paused until a leader is reachable: " + e.getMessage());
      }
      return null;
    }
  }

  private void count(Recording line) {
    if (line instanceof SegmentBegun) {
      segments++;
    } else if (line instanceof StepTaken step) {
      steps++;
      decisions += step.decisions().size();
    }
  }

  private void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      interrupted = true;
    }
  }
}
