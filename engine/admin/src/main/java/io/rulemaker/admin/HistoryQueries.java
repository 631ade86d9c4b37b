package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.ConfigurationText;
import io.rulemaker.admin.common.Pseudonyms;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Queries for the history that the contacted member stores. Of these, only the incident queries are
 * available to viewers.
 */
public final class HistoryQueries {
  private final LiveConnection connection;
  private final Caller caller;

  HistoryQueries(LiveConnection connection, Caller caller) {
    this.connection = connection;
    this.caller = caller;
  }

  /**
   * A configuration change.
   *
   * @param version the resulting version, {@code ADMIN_EPOCH.EPOCH}
   * @param written when it was made; null for a member's initial configuration
   * @param what the description of the change
   * @param origin the program and user that made the change
   */
  public record Revision(String version, String written, String what, String origin) {
    static Revision of(Reply.StoredVersion past) {
      return new Revision(past.version(), past.written(), past.what(), past.origin());
    }
  }

  /** Returns the configuration changes, newest first. */
  public List<Revision> versions() {
    caller.requireOperator();
    return stored(connection).stream().map(Revision::of).toList();
  }

  /** Returns the last change that an operator made. */
  public OperatorChange lastChange() {
    caller.requireOperator();
    return OperatorChange.last(connection);
  }

  /**
   * Returns a configuration version as crmsh statements, followed by its policies and its
   * integrations. Integration secrets are redacted.
   */
  public String text(String version) {
    caller.requireOperator();
    return ConfigurationText.of(configuration(connection, version));
  }

  /**
   * Returns an incident and its timeline. If the ID is null, returns all incidents and the recent
   * timeline.
   */
  public Incidents incidents(String id) {
    return ask(new Command.GetIncidents(id), Incidents.class);
  }

  /**
   * Returns the files of a scenario that reproduces an incident. Requires the operator role.
   *
   * @param keepValues whether to hide only the recognized secrets, and not use {@link Pseudonyms}
   */
  public IncidentExport export(String id, boolean keepValues) {
    caller.requireOperator();
    IncidentExport export = ask(new Command.GetIncidents(id, true), IncidentExport.class);
    return keepValues ? export : Pseudonyms.apply(export);
  }

  private <T> T ask(Command.GetIncidents request, Class<T> type) {
    Reply reply = connection.ask(request);
    if (reply instanceof Reply.Analyzed analyzed && type.isInstance(analyzed.result())) {
      return type.cast(analyzed.result());
    }
    AdminException failure = AdminException.of(reply);
    throw request.incident() != null && failure.kind() == INVALID_INPUT
        ? NOT_FOUND.exception(failure.getMessage())
        : failure;
  }

  /**
   * Returns the recorded controller steps that follow a position. Pass 0 for both arguments in the
   * first call, and the position from the previous reply in each later call.
   */
  public Reply.Recorded recording(long term, long after) {
    caller.requireOperator();
    return connection.ask(
        new Command.GetRecording(term, after, /* fencingOnly= */ false), Reply.Recorded.class);
  }

  /**
   * Downloads a node's diagnostic archive for a time range in milliseconds since the Unix epoch.
   *
   * @return the reason why the download failed; empty on success
   */
  public Optional<String> diagnostics(String node, long fromMs, long toMs, OutputStream out)
      throws IOException {
    caller.requireOperator();
    for (long offset = 0; ; ) {
      Reply reply = connection.ask(new Command.GetDiagnostics(node, fromMs, toMs, offset));
      if (!(reply instanceof Reply.Chunk chunk)) {
        return Optional.of(AdminException.of(reply).getMessage());
      }
      byte[] content = Base64.getDecoder().decode(chunk.base64());
      out.write(content);
      offset += content.length;
      if (chunk.last()) {
        return Optional.empty();
      }
    }
  }

  static List<Reply.StoredVersion> stored(LiveConnection connection) {
    return connection.ask(new Command.GetVersions(null), Reply.Versions.class).versions();
  }

  static Element configuration(LiveConnection connection, String version) {
    List<Reply.StoredVersion> found =
        connection.ask(new Command.GetVersions(version), Reply.Versions.class).versions();
    if (found.isEmpty()) {
      throw NOT_FOUND.exception(
          "Configuration version '%s' not found on this member. See 'rulemaker configure history'.",
          version);
    }
    return found.get(0).configuration();
  }
}
