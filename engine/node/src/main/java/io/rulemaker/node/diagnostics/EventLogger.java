package io.rulemaker.node.diagnostics;

import io.rulemaker.admin.status.LinkStatus;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingRequest;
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
import org.slf4j.event.Level;

/** Writes the operator-facing log: one line for each event, decision and action. */
public final class EventLogger {
  public static final Logger LOG = LoggerFactory.getLogger("rulemaker");

  private EventLogger() {}

  public static void linksChanged(List<PeerLink> before, List<PeerLink> now) {
    for (PeerLink link : now) {
      Optional<PeerLink> last =
          before.stream()
              .filter(other -> other.node().equals(link.node()) && other.number() == link.number())
              .findFirst();
      boolean wasUp = last.map(other -> !other.down()).orElse(true);
      if (link.dropsLargePackets() && link.pathMtu() != last.map(PeerLink::pathMtu).orElse(0)) {
        LOG.warn(
            "Link {} to {} ({}): {}",
            link.number(),
            link.node(),
            link.address(),
            LinkStatus.mtuAdvice(link));
      }
      if (link.awaited()) {
        if (!link.obstacle().equals(last.map(PeerLink::obstacle).orElse(null))) {
          LOG.warn(
              "Waiting for a connection to {} at {}: {}",
              link.node(),
              link.address(),
              link.obstacle());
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

  public static void started(Effect.PerformOperation operation) {
    LOG.info("Running operation '{}'", describe(operation.request()));
  }

  public static void started(Effect.FenceNode fencing) {
    LOG.warn("Started fencing {}", describe(fencing.request()));
  }

  public static void finished(Event event) {
    if (event instanceof Event.OperationFinished finished) {
      operation(finished.request(), finished.result());
    } else if (event instanceof Event.FencingFinished finished) {
      FencingResult result = finished.result();
      String fencing = describe(finished.request());
      if (result.fellBack()) {
        LOG.error("Fenced {} with device {}: {}", fencing, result.device(), result.detail());
      } else if (result.succeeded() && result.byWatchdog()) {
        LOG.warn("Fenced {} with device {}: {}", fencing, result.device(), result.detail());
      } else if (result.wasCanceled()) {
        LOG.warn("Canceled fencing {}: {}", fencing, result.reason());
      } else if (result.succeeded()) {
        LOG.warn("Fenced {} with device {}", fencing, result.device());
      } else if (result.outcome() == FencingResult.Outcome.NO_DEVICE
          && !result.remaining().isEmpty()) {
        LOG.info(
            "Cannot fence {} from this node: it is not allowed to use the fence devices {}",
            fencing,
            result.remaining());
      } else {
        LOG.error("Failed to fence {}: {}", fencing, result.reason());
      }
    }
  }

  private static void operation(OperationRequest request, OperationResult result) {
    String reason = result.exitReason().isEmpty() ? "" : ": " + result.exitReason();
    String outcome =
        switch (result.status()) {
          case DONE -> "returned exit code " + result.exitCode();
          case TIMEOUT -> "timed out";
          case CANCELLED -> "was cancelled";
          default ->
              "failed (" + result.status().name().toLowerCase(Locale.ROOT).replace('_', ' ') + ")";
        };
    LOG.atLevel(isFailure(request, result) ? Level.WARN : Level.INFO)
        .log(
            "Operation '{}' {} after {} ms{}",
            describe(request),
            outcome,
            result.execTimeMs(),
            reason);
  }

  private static boolean isFailure(OperationRequest request, OperationResult result) {
    return switch (result.status()) {
      case CANCELLED -> false;
      // A probe only reports the resource's state, so no exit code counts as a failure.
      case DONE -> !request.probes() && request.isUnexpectedExitCode(result.exitCode());
      default -> true;
    };
  }

  private static String describe(OperationRequest request) {
    long ms = request.intervalMs();
    String interval = ms % 1000 == 0 ? ms / 1000 + "s" : ms + "ms";
    return request.resource() + " " + request.task() + (ms == 0 ? "" : " every " + interval);
  }

  private static String describe(FencingRequest request) {
    return request.target() + " (" + request.action() + ")";
  }

  public static void effect(Effect effect) {
    if (effect instanceof Effect.Decided decided) {
      LOG.info(
          "Decision {}: {} action(s), triggered by: {}",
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
      case WAITING -> "waiting for the actions of an earlier decision";
      case TERMINATED -> "incomplete; the remaining actions are blocked";
    };
  }

  /** Logs a client's command, except for frequent queries. The user name may be null. */
  public static void requested(String user, Command command) {
    String by = user == null ? "" : " by " + user;
    if (command instanceof Command.OnBehalfOf delegated) {
      requested(user == null ? delegated.user() : user, delegated.command());
    } else if (command instanceof Command.ChangeConfiguration change) {
      LOG.info("Configuration change requested{}: {} ({})", by, change.what(), change.author());
    } else if (!(command instanceof Command.Query
        || command instanceof Command.GetRecording
        || command instanceof Command.GetWatchdog
        || command instanceof Command.FindMissing
        || command instanceof Command.GetIncidents)) {
      LOG.info("Command requested{}: {}", by, CommandText.of(command));
    }
  }
}
