package io.rulemaker.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.analysis.survive.DecisionDifference;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Program;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.Recording.SegmentBegun;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.recording.RecordingException;
import io.rulemaker.scenarios.recording.RecordingReader;
import io.rulemaker.scenarios.recording.RecordingReplay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Replays the decisions of a recording and prints the result. */
final class RecordingPrinter implements RecordingReplay.Listener {
  private final Console console;
  private final boolean quiet;
  private final ObjectNode json;
  private final boolean otherPolicies;
  private boolean recordedWithUserPolicies;

  /**
   * Creates a printer for one recording.
   *
   * @param quiet whether to show only differences
   * @param json receives all output instead of the console; null for text output
   * @param otherPolicies whether policies were given on the command line
   */
  RecordingPrinter(Console console, boolean quiet, ObjectNode json, boolean otherPolicies) {
    this.console = console;
    this.quiet = quiet;
    this.json = json;
    this.otherPolicies = otherPolicies;
  }

  /**
   * Replays a recording with the given policies and returns whether all decisions match the
   * recorded ones.
   */
  boolean run(Path file, PolicySet policies) throws CommandFailure {
    if (json != null) {
      json.put("file", file.toString());
    }
    RecordingReplay.Result result;
    try (RecordingReader reader = new RecordingReader(file, this::notice)) {
      title(file, reader);
      result = new RecordingReplay(policies, this).run(reader);
    } catch (RecordingException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, file + ": " + e.getMessage(), e);
    }
    if (result.segments() == 0) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT,
          file + ": the recording is empty: no transition completed while it was recorded");
    }
    verdict(file, result);
    return result.same();
  }

  private void title(Path file, RecordingReader reader) {
    String cluster = reader.header().cluster();
    if (json != null) {
      json.put("cluster", cluster).put("begun", reader.header().begun());
    } else if (!quiet) {
      line("Recording " + file + " of cluster " + cluster + ", started " + reader.header().begun());
    }
  }

  private void notice(String text) {
    console.error(Program.name() + ": " + text);
  }

  private void line(String text) {
    console.line(text);
    console.flush();
  }

  @Override
  public void segment(SegmentBegun beginning) {
    recordedWithUserPolicies |= beginning.ownPolicies() > 0;
    String leader = beginning.controller().node();
    if (json != null) {
      json.withArray("segments")
          .addObject()
          .put("at", time(beginning.atMs()))
          .put("leader", leader)
          .put("epoch", beginning.controller().term())
          .put("ownPolicies", beginning.ownPolicies());
    } else if (!quiet) {
      line(time(beginning.atMs()) + "  " + leader + " is the leader in term " + epoch(beginning));
    }
  }

  private static String epoch(SegmentBegun beginning) {
    int own = beginning.ownPolicies();
    return beginning.controller().term() + (own == 0 ? "" : ", with " + own + " custom rules");
  }

  @Override
  public void decided(long atMs, Recording.Decided then, DecisionDifference difference) {
    if (json != null) {
      ObjectNode decision =
          json.withArray("decisions")
              .addObject()
              .put("at", time(atMs))
              .put("transition", then.transition())
              .put("same", difference.none());
      texts(decision.putArray("causes"), then.causes());
      texts(decision.putArray("summary"), then.summary());
      if (!difference.none()) {
        texts(decision.putArray("onlyThen"), difference.onlyThen());
        texts(decision.putArray("onlyNow"), difference.onlyNow());
        decision.put("onlyInDetail", difference.onlyInDetail());
      }
      return;
    }
    if (quiet && difference.none()) {
      return;
    }
    line(
        time(atMs)
            + "  decision "
            + then.transition()
            + (difference.none() ? "  same       " : "  DIFFERENT  ")
            + String.join("; ", then.causes()));
    if (difference.none()) {
      then.summary().forEach(text -> line("      " + text.strip()));
    } else {
      difference.onlyThen().forEach(text -> line("    recorded: " + text));
      difference.onlyNow().forEach(text -> line("    replayed: " + text));
      if (difference.onlyInDetail()) {
        line("    the same actions with different parameters or ordering");
      }
    }
  }

  @Override
  public void lost(long atMs, String why) {
    if (json != null) {
      json.withArray("lost").addObject().put("at", time(atMs)).put("why", why);
    } else {
      line(
          "%s  DIFFERENT  %s; the rest of this term cannot be compared".formatted(time(atMs), why));
    }
  }

  private void verdict(Path file, RecordingReplay.Result result) {
    if (json != null) {
      json.put("passed", result.same())
          .put("steps", result.steps())
          .put("differences", result.differences());
      return;
    }
    String counts = result.decisions() + " decisions in " + result.steps() + " steps";
    if (result.same()) {
      line("SAME  " + file + ": " + counts + " match the recording");
    } else {
      line("DIFFERENT  " + file + ": " + result.differences() + " of " + counts);
      if (recordedWithUserPolicies && !otherPolicies) {
        line("      The cluster used custom policies; pass them with --policies.");
      }
    }
  }

  private static void texts(ArrayNode array, List<String> texts) {
    texts.forEach(array::add);
  }

  private static String time(long atMs) {
    return Instant.ofEpochMilli(atMs).toString();
  }
}
