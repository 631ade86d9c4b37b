package io.rulemaker.membership;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A client request to a member. The member forwards commands that only the leader can execute. */
public sealed interface Command extends Message {

  /** Returns this command without its {@link OnBehalfOf} wrapper, if it has one. */
  default Command unwrapped() {
    return this instanceof OnBehalfOf delegated ? delegated.command() : this;
  }

  /** Returns the event that this command submits, now or after a delay; null if it has none. */
  default @Nullable Event event() {
    return this instanceof Dampen request ? request.change() : null;
  }

  /** Returns whether this command requests a graceful shutdown of the given node. */
  default boolean requestsShutdownOf(String node) {
    return event() instanceof Event.ShutdownRequested request && request.node().equals(node);
  }

  /** Returns the node that this command changes, or null if it does not change a single node. */
  default @Nullable String targetNode() {
    if (this instanceof FenceNow request) {
      return request.node();
    } else if (this instanceof ConfirmDown confirmation) {
      return confirmation.node();
    } else if (this instanceof Leave leave) {
      return leave.node();
    } else if (event() instanceof Event.AttributeChanged change) {
      return change.node();
    } else if (event() instanceof Event.HistoryCleared cleared) {
      return cleared.node();
    } else if (event() instanceof Event.FailureReported failure) {
      return failure.node();
    }
    return event() instanceof Event.ShutdownRequested request ? request.node() : null;
  }

  /**
   * A command from a user who may be restricted by access control lists (L-37). The service that
   * receives the command identifies the user; the leader checks the ACLs when it executes the
   * command.
   *
   * @param groups the user's groups on the receiving service's machine
   */
  record OnBehalfOf(String user, List<String> groups, Command command) implements Command {
    public OnBehalfOf {
      Require.name(user, "user");
      groups = Require.all(groups, "groups");
      if (Require.present(command, "command") instanceof OnBehalfOf) {
        throw new Require.InvalidFieldException("a command cannot be sent on behalf of two users");
      }
    }
  }

  /** Requests the cluster state; the response is {@link Reply.State}. */
  record Query() implements Command {}

  /**
   * Replaces the configuration. The response is sent once a quorum has persisted the change.
   *
   * @param expected the version that the change is based on, {@code A.E} ({@code admin_epoch} and
   *     {@code epoch}); the change is rejected if the current version differs. Null to replace any
   *     version.
   * @param configuration the new {@code configuration} element
   * @param what a human-readable description, such as {@code resource web was moved to s2}
   * @param origin the program, such as {@code rulemaker on s1}
   * @param user the user of that program; null if unknown
   * @param undoAfterMs the time in ms after which the change is reverted unless {@link
   *     ConfirmChange} arrives first; 0 for a permanent change; {@link #REVERTS_UNCONFIRMED} to
   *     revert the unconfirmed change
   * @param written when the expected version was written, as recorded in its root element; null if
   *     unknown. The leader compares this time too, because an isolated member may have written a
   *     different configuration with the same version number.
   * @param forced whether the change overrides the validation of the admin API. The cluster's own
   *     checks still apply.
   * @param adminEpoch the value to which {@code admin_epoch} is raised; it is never lowered
   * @param base the expected version's {@code configuration}, as the client has read it. If that is
   *     outdated, the leader applies the differences from it to the current version, unless they
   *     conflict. Null if the change depends on the whole configuration.
   */
  record ChangeConfiguration(
      @Nullable String expected,
      Element configuration,
      String what,
      String origin,
      @Nullable String user,
      ChangePurpose purpose,
      long undoAfterMs,
      @Nullable String written,
      boolean forced,
      long adminEpoch,
      @Nullable Element base)
      implements Command {
    /** Special value of {@code undoAfterMs}: this change reverts the unconfirmed change. */
    public static final long REVERTS_UNCONFIRMED = -1;

    /** The maximum number of characters kept from a client-supplied origin. */
    private static final int MAX_ORIGIN_LENGTH = 200;

    public ChangeConfiguration {
      if (!Require.present(configuration, "configuration").is("configuration")) {
        throw new Require.InvalidFieldException(
            "invalid configuration '" + configuration.name() + "': expected <configuration>");
      }
      what = what == null ? "the configuration was changed" : line(what, "what");
      origin = origin == null ? "unknown" : line(origin, "origin");
      user = user == null ? null : line(user, "user");
      purpose = purpose == null ? ChangePurpose.EDIT : purpose;
      if (undoAfterMs != REVERTS_UNCONFIRMED) {
        Require.nonNegative(undoAfterMs, "undoAfterMs");
      }
    }

    /** Creates a permanent change. */
    public ChangeConfiguration(
        @Nullable String expected, Element configuration, String what, String origin) {
      this(
          expected, configuration, what, origin, null, ChangePurpose.EDIT, 0, null, false, 0, null);
    }

    /** Creates a change that is based on the CIB that a client has read. */
    public static ChangeConfiguration of(
        Element cib, Element configuration, String what, String origin, long undoAfterMs) {
      String expected = CibVersion.of(cib).configuration();
      String written = cib.get(CibVersion.WRITTEN);
      ChangePurpose edit = ChangePurpose.EDIT;
      return new ChangeConfiguration(
          expected, configuration, what, origin, null, edit, undoAfterMs, written, false, 0, null);
    }

    /** Returns a copy with the given {@code forced} flag and minimum admin epoch. */
    public ChangeConfiguration withOverrides(boolean force, long min) {
      return new ChangeConfiguration(
          expected,
          configuration,
          what,
          origin,
          user,
          purpose,
          undoAfterMs,
          written,
          force,
          min,
          base);
    }

    /** Returns a copy that the leader may merge with concurrent changes. */
    public ChangeConfiguration basedOn(Element read) {
      return new ChangeConfiguration(
          expected,
          configuration,
          what,
          origin,
          user,
          purpose,
          undoAfterMs,
          written,
          forced,
          adminEpoch,
          read);
    }

    public ChangeConfiguration by(@Nullable String who, ChangePurpose why) {
      return from(origin, who, why);
    }

    /** Returns the program and its user, as the history shows them. */
    public String author() {
      return user == null ? origin : origin + " by " + user;
    }

    /** Returns a copy whose author is the authenticated user, such as {@code ann over https}. */
    public ChangeConfiguration withOriginUser(String who) {
      ChangePurpose why =
          purpose.kind() == ChangePurpose.Kind.AUTOMATIC ? ChangePurpose.EDIT : purpose;
      String claimed = author().substring(0, Math.min(author().length(), MAX_ORIGIN_LENGTH));
      return who.equals(user) ? by(who, why) : from(who + " (" + claimed + ")", null, why);
    }

    private ChangeConfiguration from(String tool, @Nullable String who, ChangePurpose why) {
      return new ChangeConfiguration(
          expected,
          configuration,
          what,
          tool,
          who,
          why,
          undoAfterMs,
          written,
          forced,
          adminEpoch,
          base);
    }

    static String line(String text, String field) {
      return Require.textOrNull(text, field).replaceAll("\\p{Cntrl}", " ");
    }
  }

  /** Shuts down a member gracefully, unless the remaining nodes would lose their quorum. */
  record Leave(String node) implements Command {
    public Leave {
      Require.name(node, "node");
    }
  }

  /** Shuts down all connected members and executors gracefully. It may be repeated. */
  record StopCluster() implements Command {}

  /** Confirms a change that would otherwise be reverted. */
  record ConfirmChange() implements Command {}

  /** Makes the leader evaluate a disabled policy file again. */
  record EnablePolicy(String file) implements Command {
    public EnablePolicy {
      Require.name(file, "file");
    }
  }

  /**
   * Injects an event: {@code AttributeChanged} (transient), {@code TicketChanged}, {@code
   * HistoryCleared}, {@code FailureReported} or {@code ShutdownRequested}. Clients cannot submit
   * other events.
   */
  record SubmitEvent(Event event) implements Command {
    public SubmitEvent {
      Require.present(event, "event");
      boolean allowed =
          event instanceof Event.AttributeChanged
              || event instanceof Event.TicketChanged
              || event instanceof Event.HistoryCleared
              || event instanceof Event.FailureReported
              || event instanceof Event.ShutdownRequested;
      if (!allowed) {
        throw new Require.InvalidFieldException(
            "event '" + event.getClass().getSimpleName() + "' cannot be submitted by a client");
      }
    }
  }

  /**
   * Changes a transient attribute after a dampening delay (L-26). Any further change to the same
   * attribute, on any node, restarts the delay. The response is sent once the change has taken
   * effect.
   *
   * @param delayMs the dampening delay, in ms
   */
  record Dampen(Event.AttributeChanged change, long delayMs) implements Command {
    private static final long MAX_DELAY_MS = 24 * 3_600_000L;

    public Dampen {
      Require.present(change, "change");
      if (delayMs < 0 || delayMs > MAX_DELAY_MS) {
        throw new Require.InvalidFieldException(
            "invalid delayMs '%d': expected 0 to %d (one day)".formatted(delayMs, MAX_DELAY_MS));
      }
    }
  }

  /**
   * Fences a node immediately, regardless of policies.
   *
   * @param action {@code off}, {@code reboot} or {@code on}
   * @param tag identifies the client in the log and the fencing history; may be null
   */
  record FenceNow(String node, String action, @Nullable String tag) implements Command {
    private static final Set<String> ACTIONS = Set.of("off", "reboot", "on");

    public FenceNow(String node, String action) {
      this(node, action, null);
    }

    public FenceNow {
      Require.name(node, "node");
      Require.nameOrNull(tag, "tag");
      if (!ACTIONS.contains(Require.name(action, "action"))) {
        throw new Require.InvalidFieldException(
            "invalid action '" + action + "': expected off, reboot or on");
      }
    }
  }

  /**
   * Removes completed fencings from the history.
   *
   * @param node null for all nodes
   */
  record ClearFencingHistory(@Nullable String node) implements Command {
    public ClearFencingHistory {
      Require.nameOrNull(node, "node");
    }
  }

  /** Adds members or changes their addresses. A new member can vote once it is a follower. */
  record AddMembers(List<MemberAddress> members) implements Command {
    public AddMembers {
      members = Require.all(members, "members");
    }
  }

  /**
   * The addresses of a member.
   *
   * @param addresses {@code host:port} for each link; empty if the bus does not need addresses
   */
  record MemberAddress(String node, List<String> addresses) {
    public MemberAddress {
      if (!Require.name(node, "node").matches("[A-Za-z0-9._-]+")) {
        throw new Require.InvalidFieldException(
            "invalid node name '" + node + "': use letters, digits, '.', '_' and '-'");
      }
      addresses = Require.copyOrEmpty(addresses, "addresses");
      for (String address : addresses) {
        if (!address.matches("[^\\s,#]+:\\d{1,5}")) {
          throw new Require.InvalidFieldException(
              "invalid address '" + address + "': expected host:port");
        }
      }
    }
  }

  /**
   * Removes a member: it loses its vote, shuts down gracefully if it is connected, and is then
   * removed from the member list. The response is sent once the removal has started.
   */
  record RemoveMember(String node) implements Command {
    public RemoveMember {
      Require.name(node, "node");
    }
  }

  /**
   * Changes quorum settings. {@code two_node} must be changed on its own.
   *
   * @param settings the new values by option name; an empty one restores the default
   */
  record ChangeQuorum(Map<String, String> settings) implements Command {
    public ChangeQuorum {
      settings = Require.all(settings, "settings");
    }
  }

  /**
   * Declares the configuration of the receiving member authoritative and restores the votes of all
   * connected members that are recovering. Changes that only other members have stored are lost.
   * This command is not forwarded, and it is rejected in a partition with quorum.
   *
   * @param lost the members that are permanently lost and powered off, and are removed
   */
  record Recover(List<String> lost) implements Command {
    public Recover {
      lost = Require.copyOrEmpty(lost, "lost");
    }
  }

  /**
   * Confirms manually that a node is down (L-32). The cluster trusts the operator and does not
   * verify this.
   */
  record ConfirmDown(String node) implements Command {
    public ConfirmDown {
      Require.name(node, "node");
    }
  }

  /** Confirms manually that an instance is stopped on a node that is reported as its holder. */
  record ReleaseResource(String resource, String node) implements Command {
    public ReleaseResource {
      Require.name(resource, "resource");
      Require.name(node, "node");
    }
  }

  /**
   * Requests earlier versions of the configuration. The receiving service responds with {@link
   * Reply.Versions} from its own disk.
   *
   * @param version the version to return, {@code A.E} ({@code admin_epoch} and {@code epoch}); null
   *     to list all
   */
  record GetVersions(@Nullable String version) implements Command {
    public GetVersions {
      Require.textOrNull(version, "version");
    }
  }

  /**
   * Requests the human-readable history of the cluster. The receiving service responds with {@link
   * Reply.Analyzed}.
   *
   * @param incident the incident to return, with its timeline; null for the incidents of the last
   *     day
   * @param export whether to return the files of the incident's scenario instead of its report
   */
  record GetIncidents(@Nullable String incident, boolean export) implements Command {
    public GetIncidents(@Nullable String incident) {
      this(incident, false);
    }

    public GetIncidents {
      Require.textOrNull(incident, "incident");
    }
  }

  /**
   * Requests a chunk of a node's records for a time range, for use in a report. The receiving
   * service forwards the command to that node; the response is {@link Reply.Chunk}.
   *
   * @param node the node that has the records
   * @param fromMs the start of the range, in ms since the Unix epoch
   * @param toMs the end of the range, in ms since the Unix epoch
   * @param offset the number of bytes that the client has already received
   */
  record GetDiagnostics(String node, long fromMs, long toMs, long offset) implements Command {
    public GetDiagnostics {
      Require.name(node, "node");
      Require.nonNegative(fromMs, "fromMs");
      Require.nonNegative(toMs, "toMs");
      Require.nonNegative(offset, "offset");
    }
  }

  /**
   * Requests the state of a member's watchdog, without accessing the device. The receiving service
   * forwards the command to that member; the response is {@link Reply.WatchdogStatus}.
   */
  record GetWatchdog(String node) implements Command {
    public GetWatchdog {
      Require.name(node, "node");
    }
  }

  /**
   * Asks which agents and files a member lacks. The receiving service forwards the command to that
   * member; the response is {@link Reply.Missing}.
   */
  record FindMissing(String node, List<String> agents, List<String> files) implements Command {
    public FindMissing {
      Require.name(node, "node");
      agents = List.copyOf(Require.present(agents, "agents"));
      files = List.copyOf(Require.present(files, "files"));
    }
  }

  /**
   * Requests the recorded steps of the leader's controller; the response is {@link Reply.Recorded}.
   * A client builds a recording by polling with the position from the previous response.
   *
   * @param term the term from the previous response; initially 0
   * @param after the number of the last line in the previous response; initially 0
   * @param fencingOnly whether to reduce each transition graph to its fencing actions. That is
   *     enough for a timeline, but not for a replay.
   * @param patches whether to send changed configurations as {@code RecordingPatches}
   */
  record GetRecording(long term, long after, boolean fencingOnly, boolean patches)
      implements Command {
    public GetRecording(long term, long after, boolean fencingOnly) {
      this(term, after, fencingOnly, false);
    }

    public GetRecording {
      Require.nonNegative(term, "term");
      Require.nonNegative(after, "after");
    }
  }
}
