package io.rulemaker.tools.ticket;

import io.rulemaker.controller.Event;
import io.rulemaker.tools.common.ExitStatus;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code crm_ticket} that describe a change. Their order matters. */
final class TicketOptions {
  private final TicketUpdate update = new TicketUpdate();
  private String pendingName;
  private String pendingValue;

  @Option(
      names = {"-g", "--grant"},
      description = "Grant the ticket to this site.")
  void grant(boolean selected) {
    update.values.put(TicketUpdate.GRANTED, "true");
  }

  @Option(
      names = {"-r", "--revoke"},
      description = "Revoke the ticket from this site.")
  void revoke(boolean selected) {
    update.values.put(TicketUpdate.GRANTED, "false");
  }

  @Option(
      names = {"-s", "--standby"},
      description = "Put the ticket in standby, which gracefully stops its dependent resources.")
  void standby(boolean selected) {
    update.values.put("standby", "true");
  }

  @Option(
      names = {"-a", "--activate"},
      description = "Take the ticket out of standby.")
  void activate(boolean selected) {
    update.values.put("standby", "false");
  }

  @Option(
      names = {"-D", "--delete-attr"},
      paramLabel = "NAME",
      description = "Delete this ticket attribute.")
  void delete(String name) {
    update.removals.add(name);
  }

  @Option(
      names = {"-S", "--set-attr"},
      paramLabel = "NAME",
      description = "Set this ticket attribute to the value given by --attr-value.")
  void name(String name) {
    requireNoPendingName();
    pendingName = name;
    completePair();
  }

  @Option(
      names = {"-v", "--attr-value"},
      paramLabel = "VALUE",
      description = "Specify the value for --set-attr.")
  void value(String value) {
    pendingValue = value;
    completePair();
  }

  /** Returns the requested change, or fails if a name or a value is missing. */
  TicketUpdate update() {
    requireNoPendingName();
    if (pendingValue != null) {
      throw ExitStatus.USAGE.exception("Must supply attribute name with -S for -v " + pendingValue);
    }
    if (Stream.concat(update.values.keySet().stream(), update.removals.stream())
        .anyMatch(name -> !Event.TicketChanged.isAttributeName(name))) {
      throw ExitStatus.USAGE.exception("Invalid attribute name");
    }
    return update;
  }

  private void requireNoPendingName() {
    if (pendingName != null) {
      throw ExitStatus.USAGE.exception("Must supply value with -v for -S " + pendingName);
    }
  }

  private void completePair() {
    if (pendingName != null && pendingValue != null) {
      update.values.put(pendingName, pendingValue);
      pendingName = null;
      pendingValue = null;
    }
  }
}
