package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.cli.console.Version;
import io.rulemaker.engine.admin.NameValueBlocks;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Recording;
import io.rulemaker.engine.control.Recording.SegmentBegun;
import io.rulemaker.engine.control.Recording.StepTaken;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.value.Durations;
import io.rulemaker.scenarios.recording.RecordingHeader;
import io.rulemaker.scenarios.recording.RecordingWriter;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Records the events and decisions of the running cluster for {@code replay}. */
@picocli.CommandLine.Command(
    name = "record",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Record the cluster's events and decisions until interrupted. Recording"
          + " continues across leader changes. 'rulemaker replay FILE' replays the"
          + " recording.",
      "The file contains the configuration and unredacted resource parameters,"
          + " including passwords. Only its owner can read it."
    },
    exitCodeList = {
      "0:done, or interrupted by the user",
      LiveExitCodes.USAGE,
      "74:the file cannot be written",
      LiveExitCodes.DENIED,
      LiveExitCodes.NOT_CONNECTED,
      LiveExitCodes.EXISTS,
      "124:the time was over before anything could be recorded"
    })
final class RecordCommand implements Callable<Integer> {
  /**
   * The polling interval in milliseconds when there are no new events; the member retains lines for
   * much longer.
   */
  private static final long PAUSE_MS = 250;

  private static final long END_MS = 5_000;

  @Mixin private LiveSession session;

  @Option(
      names = {"-o", "--out"},
      required = true,
      paramLabel = "FILE",
      description = "File to write; must not exist. Compressed if its name ends in .gz.")
  private Path file;

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      description = "Stop recording after this duration, such as 90s, 10m or PT1H.")
  private String duration;

  @Option(names = "--until-idle", description = "Stop recording when the cluster is idle.")
  private boolean untilIdle;

  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean interrupted;
  private long epoch;
  private long last;
  private int segments;
  private int steps;
  private int decisions;
  private boolean silent;

  @Override
  public Integer call() throws CommandFailure {
    long limitMs = limit();
    Reply.State state = session.state();
    Thread ending = new Thread(this::end, "ending");
    try (RecordingWriter writer = RecordingWriter.create(file, header(state))) {
      Runtime.getRuntime().addShutdownHook(ending);
      session.line("Recording to " + file + "; Ctrl-C ends it.");
      session.console().flush();
      record(writer, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs));
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(ExitCodes.EXISTS, "[" + file + "] exists; name a new file", e);
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.CANNOT_WRITE, "[" + file + "]: " + why(e), e);
    } finally {
      closed.countDown();
    }
    session.line(
        "[%s] decisions in [%s] steps under [%s] leaders: %s"
            .formatted(decisions, steps, segments, file));
    session.console().flush();
    if (!interrupted) {
      try {
        Runtime.getRuntime().removeShutdownHook(ending);
      } catch (IllegalStateException e) {
        return ExitCodes.OK; // shutdown has just begun: the hook will exit the process
      }
    }
    return segments == 0 && !interrupted ? ExitCodes.TIMEOUT : ExitCodes.OK;
  }

  private static RecordingHeader header(Reply.State state) throws IOException {
    return new RecordingHeader(
        RecordingHeader.FORMAT,
        RecordingHeader.SCHEMA,
        cluster(state.cib()),
        Instant.now().toString(),
        String.join(" ", new Version().getVersion()));
  }

  /**
   * The shutdown hook. An interrupt is the normal way to stop recording, so it exits with code 0
   * instead of a signal status.
   */
  private void end() {
    interrupted = true;
    try {
      if (closed.await(END_MS, TimeUnit.MILLISECONDS)) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MS); // let the summary line be printed
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().halt(ExitCodes.OK);
  }

  private long limit() throws CommandFailure {
    if (duration == null) {
      return TimeUnit.DAYS.toMillis(36_500);
    }
    long ms = Durations.interval(duration).orElse(0);
    if (ms == 0) {
      throw new CommandFailure(
          ExitCodes.USAGE, "--for [" + duration + "] is no time; write 90s, 10m or PT1H");
    }
    return ms;
  }

  private void record(RecordingWriter writer, long deadlineNanos)
      throws CommandFailure, IOException {
    boolean told = false;
    while (!interrupted && System.nanoTime() - deadlineNanos < 0) {
      Reply.Recorded page = next();
      if (page != null) {
        writer.write(page.leader(), page.lines());
        page.lines().forEach(this::count);
        if (page.epoch() == 0 && !told) {
          told = true;
          session.line("It begins with the next decision: a transition is under way.");
          session.console().flush();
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
  private Reply.Recorded next() throws CommandFailure {
    Reply reply;
    try {
      reply = session.ask(new Command.Record(epoch, last));
    } catch (CommandFailure e) {
      reportProblem(
          e.getMessage()); // the local service may be back soon, and the cluster keeps running
      return null;
    }
    if (reply instanceof Reply.Recorded page) {
      silent = false;
      epoch = page.epoch();
      last = page.last();
      return page;
    }
    if (reply instanceof Reply.Refused refused && refused.kind() == Reply.Kind.NO_LEADER) {
      reportProblem("no leader now; the recording continues with the next one");
      return null;
    }
    throw LiveSession.refused(reply);
  }

  private void reportProblem(String text) {
    if (!silent) {
      silent = true;
      session.console().error("rulemaker: " + text);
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
      TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      interrupted = true;
    }
  }

  private static String cluster(Element cib) {
    Element options = cib.getOrCreateChild("configuration").getOrCreateChild("crm_config");
    return NameValueBlocks.all(options, "cluster_property_set").getOrDefault("cluster-name", "");
  }

  private static String why(IOException e) {
    if (e instanceof NoSuchFileException) {
      return "its folder does not exist";
    }
    return e instanceof AccessDeniedException ? "no permission" : "cannot be written: " + e;
  }
}
