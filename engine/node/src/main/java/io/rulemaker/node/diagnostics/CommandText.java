package io.rulemaker.node.diagnostics;

import static java.util.stream.Collectors.joining;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Describes a client's command for the log. */
final class CommandText {
  private CommandText() {}

  static String of(Command command) {
    if (command instanceof Command.SubmitEvent submitted) {
      return event(submitted.event());
    } else if (command instanceof Command.Dampen dampen) {
      return attribute(dampen.change()) + " after " + dampen.delayMs() + " ms";
    } else if (command instanceof Command.FenceNow fence) {
      return "fence %s (%s)%s"
          .formatted(fence.node(), fence.action(), optional(" for client ", fence.tag()));
    } else if (command instanceof Command.ConfirmDown down) {
      return "confirm that " + down.node() + " is down";
    } else if (command instanceof Command.ReleaseResource release) {
      return "release " + release.resource() + " on " + release.node();
    } else if (command instanceof Command.ClearFencingHistory clear) {
      return "clear the fencing history" + optional(" of ", clear.node());
    } else if (command instanceof Command.AddMembers add) {
      return "add or update members "
          + add.members().stream().map(CommandText::member).collect(joining(", "));
    } else if (command instanceof Command.RemoveMember remove) {
      return "remove member " + remove.node();
    } else if (command instanceof Command.ChangeQuorum change) {
      return "change the quorum settings " + new TreeMap<>(change.settings());
    } else if (command instanceof Command.Recover recover && !recover.lost().isEmpty()) {
      return "recover without " + String.join(", ", recover.lost());
    } else if (command instanceof Command.EnablePolicy enable) {
      return "enable policy " + enable.file();
    } else if (command instanceof Command.GetVersions get) {
      return "read the configuration history" + optional(" at version ", get.version());
    } else if (command instanceof Command.GetDiagnostics get) {
      return "read the diagnostics of " + get.node() + " from byte " + get.offset();
    }
    return words(command.getClass());
  }

  private static String event(Event event) {
    if (event instanceof Event.AttributeChanged change) {
      return attribute(change);
    } else if (event instanceof Event.TicketChanged change) {
      return ticket(change);
    } else if (event instanceof Event.HistoryCleared clear) {
      return (clear.failuresOnly() ? "clear the failures" : "clear the operation history")
          + optional(" of ", clear.resource())
          + optional(" on ", clear.node())
          + optional(" for operation ", clear.operation());
    } else if (event instanceof Event.FailureReported failure) {
      return "mark " + failure.resource() + " as failed on " + failure.node();
    } else if (event instanceof Event.ShutdownRequested shutdown) {
      return "shut down " + shutdown.node();
    }
    return words(event.getClass());
  }

  private static String attribute(Event.AttributeChanged change) {
    return (change.value() == null ? "delete attribute " : "set attribute ")
        + change.name()
        + optional("=", change.value())
        + optional(" in set ", change.set())
        + " on "
        + change.node();
  }

  private static String ticket(Event.TicketChanged change) {
    StringJoiner text = new StringJoiner(", ", "update ticket " + change.ticket() + ": ", "");
    if (change.granted() != null) {
      text.add(change.granted() ? "grant" : "revoke");
    }
    if (change.standby() != null) {
      text.add(change.standby() ? "standby" : "activate");
    }
    change.others().forEach((name, value) -> text.add(name + "=" + value));
    return text.toString();
  }

  private static String member(Command.MemberAddress member) {
    return (member.node() + " " + String.join(" ", member.addresses())).strip();
  }

  private static String optional(String prefix, String value) {
    return value == null ? "" : prefix + value;
  }

  /** Names a command without arguments, such as "confirm change". */
  private static String words(Class<?> type) {
    return type.getSimpleName().replaceAll("\\B(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
  }
}
