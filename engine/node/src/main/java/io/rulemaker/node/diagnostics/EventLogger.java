package io.rulemaker.node.diagnostics;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Command;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the operator-facing log: one line for each event, decision and action. */
public final class EventLogger {
  private static final Logger LOG = LoggerFactory.getLogger("rulemaker");

  public void viewed(ClusterView view) {
    if (!view.cutOff()) { // the bus logs isolation itself
      LOG.info("Connected members: {}", String.join(", ", view.members()));
    }
  }

  /** Logs link state changes. */
  public void linked(List<PeerLink> before, List<PeerLink> now) {
    for (PeerLink link : now) {
      Optional<PeerLink> last =
          before.stream()
              .filter(other -> other.node().equals(link.node()) && other.number() == link.number())
              .findFirst();
      boolean wasUp = last.map(other -> !other.down()).orElse(true);
      if (link.awaited()) {
        if (!link.obstacle().equals(last.map(PeerLink::obstacle).orElse(null))) {
          LOG.warn("Waiting for {} at {}: {}", link.node(), link.address(), link.obstacle());
        }
      } else if (wasUp && !link.up()) {
        LOG.warn(
            "Link {} to {} ({}) is down: no traffic received; using the other links",
            link.number(),
            link.node(),
            link.address());
      } else if (!wasUp && link.up()) {
        LOG.info("Link {} to {} ({}) is up again", link.number(), link.node(), link.address());
      }
    }
  }

  public void ordered(Effect.PerformOperation operation) {
    OperationRequest request = operation.request();
    LOG.info(
        "{} {}{}: started", request.resource(), request.task(), interval(request.intervalMs()));
  }

  public void finished(Event event) {
    if (event instanceof Event.OperationFinished end) {
      operation(end.request(), end.result());
    } else if (event instanceof Event.FencingFinished end) {
      if (end.result().succeeded()) {
        LOG.warn(
            "Fencing ({}) of {}: completed by device {}",
            end.request().action(),
            end.request().target(),
            end.result().device());
      } else if (end.result().outcome() == FencingResult.Outcome.NO_DEVICE
          && !end.result().remaining().isEmpty()) {
        LOG.info(
            "Fencing ({}) of {}: devices {} must run on another node",
            end.request().action(),
            end.request().target(),
            end.result().remaining());
      } else {
        LOG.error(
            "Fencing ({}) of {}: FAILED: {}",
            end.request().action(),
            end.request().target(),
            end.result().reason());
      }
    }
  }

  private static void operation(OperationRequest request, OperationResult result) {
    String reason = result.exitReason().isEmpty() ? "" : ": " + result.exitReason();
    String status =
        result.status() == ExecutionStatus.DONE
            ? ""
            : ", " + result.status().name().toLowerCase(Locale.ROOT);
    LOG.info(
        "{} {}{}: returned {}{} after {} ms{}",
        request.resource(),
        request.task(),
        interval(request.intervalMs()),
        result.exitCode(),
        status,
        result.execTimeMs(),
        reason);
  }

  private static String interval(long ms) {
    if (ms == 0) {
      return "";
    }
    return ms % 1000 == 0 ? " every " + ms / 1000 + "s" : " every " + ms + "ms";
  }

  public void ordered(Effect.FenceNode operation) {
    LOG.warn(
        "Fencing ({}) of {}: started", operation.request().action(), operation.request().target());
  }

  public void logEffect(Effect effect) {
    if (effect instanceof Effect.Decided decided) {
      LOG.info(
          "Decision {}: {} actions, triggered by: {}",
          decided.transition(),
          decided.actions(),
          String.join("; ", decided.causes()));
      decided.summary().forEach(line -> LOG.info("  {}", line.strip()));
    } else if (effect instanceof Effect.TransitionEnded end) {
      LOG.info("Decision {}: {}", end.transition(), outcome(end.outcome()));
    } else if (effect instanceof Effect.Note note) {
      LOG.warn("{}", note.text());
    }
  }

  private static String outcome(TransitionRun.Outcome outcome) {
    return switch (outcome) {
      case COMPLETE -> "complete";
      case ABORTED -> "aborted because the cluster state changed";
      case TERMINATED -> "incomplete; the remaining actions are blocked";
    };
  }

  /** Returns whether a command is read-only. Such commands are too frequent to log. */
  private static boolean looks(Command command) {
    return command instanceof Command.Query
        || command instanceof Command.Record
        || command instanceof Command.GetIncidents;
  }

  /** Logs a client command. The user name may be null. */
  public void asked(String who, Command command) {
    String by = who == null ? "" : " by " + who;
    if (command instanceof Command.OnBehalfOf asked) {
      asked(who == null ? asked.user() : who, asked.command());
    } else if (command instanceof Command.ChangeConfiguration change) {
      LOG.info("Configuration change requested{}: {} ({})", by, change.what(), change.origin());
    } else if (!looks(command)) {
      LOG.info("Command requested{}: {}", by, command);
    }
  }

  public void leaving(boolean clean, String why) {
    if (clean) {
      LOG.info("Leaving the cluster: {}", why);
    } else {
      LOG.error("Leaving the cluster immediately: {}", why);
    }
  }
}
