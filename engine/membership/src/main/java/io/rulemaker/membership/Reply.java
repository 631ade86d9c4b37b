package io.rulemaker.membership;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.AnalysisResult;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The replies to clients. */
public sealed interface Reply extends Message {

  static Reply invalid(String reason) {
    return new Refused(Kind.INVALID, reason);
  }

  /** Returns whether this is a rejection for the given reason. */
  default boolean isRefused(Kind kind) {
    return this instanceof Refused refused && refused.kind() == kind;
  }

  /**
   * The command succeeded.
   *
   * @param text a human-readable message; may be empty
   * @param warnings consequences that the operator should be aware of, one line each
   */
  record Done(String text, List<String> warnings) implements Reply {
    public Done {
      warnings = Require.all(warnings, "warnings");
    }

    public Done(String text) {
      this(text, List.of());
    }

    /** Returns a copy with additional warnings. */
    public Done withWarnings(List<String> more) {
      return new Done(text, Stream.concat(warnings.stream(), more.stream()).toList());
    }
  }

  /** The command was rejected; the text is one line with the problem and its remedy. */
  record Refused(Kind kind, String text) implements Reply {}

  /** The reason a command was rejected. */
  enum Kind {
    /** The configuration was changed concurrently; read it again and retry. */
    CONFLICT,
    /** The connected members do not have quorum. */
    NO_QUORUM,
    /** There is no leader, or it was lost; the command may or may not have been executed. */
    NO_LEADER,
    /** An executor has had no leader for {@code without-leader}, so a retry is pointless. */
    ISOLATED,
    /** The request is invalid, or failed with an internal error. */
    INVALID,
    /** The user lacks permission (L-37). */
    DENIED
  }

  /**
   * The cluster state as seen by a member.
   *
   * @param node this member
   * @param leader the leader; null if unknown
   * @param term the leader's term
   * @param quorate whether the connected members have quorum
   * @param members the connected members, longest connected first
   * @param settled whether the leader has no pending actions or decisions
   * @param cib the whole CIB, including status
   * @param notes the conditions that the leader currently reports, oldest first
   * @param fencings the most recent fencings, oldest first
   * @param links the links from this member to the others, if members have several addresses each
   * @param policies the custom policies that are active on this member
   * @param findings the results of background analysis
   * @param voting the members that are recovering, and how the witness would vote
   * @param nearMisses the nodes that this member nearly lost, the most recent first
   */
  record State(
      String node,
      @Nullable String leader,
      long term,
      boolean quorate,
      List<String> members,
      boolean settled,
      @Nullable Element cib,
      List<String> notes,
      List<Fencing> fencings,
      List<PeerLink> links,
      List<PolicySource> policies,
      Findings findings,
      Voting voting,
      List<NearMissSummary> nearMisses)
      implements Reply {
    public State {
      members = Require.all(members, "members");
      notes = Require.all(notes, "notes");
      fencings = Require.all(fencings, "fencings");
      links = Require.all(links, "links");
      policies = Require.all(policies, "policies");
      Require.present(findings, "findings");
      Require.present(voting, "voting");
      nearMisses = Require.all(nearMisses, "nearMisses");
    }

    /** Returns the nodes whose fencing or unfencing has begun and has no result yet. */
    public List<String> fencingTargets() {
      return fencings.stream()
          .filter(each -> each.outcome().equals("pending"))
          .map(Fencing::target)
          .toList();
    }

    /** Creates a state without links, policies, findings, voting details or near misses. */
    public State(
        String node,
        @Nullable String leader,
        long term,
        boolean quorate,
        List<String> members,
        boolean settled,
        @Nullable Element cib,
        List<String> notes,
        List<Fencing> fencings) {
      this(
          node,
          leader,
          term,
          quorate,
          members,
          settled,
          cib,
          notes,
          fencings,
          List.of(),
          List.of(),
          Findings.NONE,
          Voting.NONE,
          List.of());
    }

    /** Returns a copy in which the reporting member is the given node. */
    public State on(String other) {
      return new State(
          other,
          leader,
          term,
          quorate,
          members,
          settled,
          cib,
          notes,
          fencings,
          links,
          policies,
          findings,
          voting,
          nearMisses);
    }

    /** Returns a copy with the information that only the local node service has. */
    public State withLocal(
        List<PeerLink> known, List<PolicySource> active, List<NearMissSummary> seen) {
      return new State(
          node, leader, term, quorate, members, settled, cib, notes, fencings, known, active,
          findings, voting, seen);
    }

    /** Returns a copy with the readable parts, and no notes, fence device output or findings. */
    public State restrictedTo(Element part, List<PolicySource> readable) {
      return new State(
          node,
          leader,
          term,
          quorate,
          members,
          settled,
          part,
          List.of(),
          fencings.stream().map(Fencing::withoutDetail).toList(),
          links,
          readable,
          new Findings(null, null, /* withheld= */ true),
          voting,
          nearMisses);
    }

    public State with(Element other, List<String> others) {
      return new State(
          node,
          leader,
          term,
          quorate,
          members,
          settled,
          other,
          others,
          fencings,
          links,
          policies,
          findings,
          voting,
          nearMisses);
    }
  }

  /**
   * The results of the analyses that the leader runs in the background.
   *
   * @param survival the predicted impact of each failure; null if unknown or withheld
   * @param causes the causes of the latest decisions; null if unknown or withheld
   * @param withheld whether the client may not read the results
   */
  record Findings(
      @Nullable AnalysisResult survival, @Nullable AnalysisResult causes, boolean withheld) {
    public static final Findings NONE = new Findings(null);

    public Findings(@Nullable AnalysisResult survival) {
      this(survival, null, false);
    }

    /** Returns a copy with the results that an update contains. */
    public Findings updatedBy(Findings update) {
      return new Findings(
          update.survival == null ? survival : update.survival,
          update.causes == null ? causes : update.causes,
          withheld);
    }
  }

  /**
   * The steps of the leader's controller since the client's previous request.
   *
   * @param term the leader's term; 0 if recording cannot start yet because actions are in progress
   * @param last the number of the last line
   * @param lines the lines in order; the first line of each term is {@code SegmentBegun}
   * @param settled whether these are the newest lines and the leader has no actions in progress and
   *     no deferred work
   * @param completeMs the leader's time, in ms since the Unix epoch, if these are the newest lines
   *     and it has processed all events that it has received; otherwise 0
   */
  record Recorded(
      String leader, long term, long last, List<Recording> lines, boolean settled, long completeMs)
      implements Reply {
    public Recorded {
      lines = Require.all(lines, "lines");
    }

    public Recorded with(List<Recording> others) {
      return new Recorded(leader, term, last, others, settled, completeMs);
    }
  }

  /** The result of an analysis that the client requested. */
  record Analyzed(AnalysisResult result) implements Reply {
    public Analyzed {
      Require.present(result, "result");
    }
  }

  /**
   * One chunk of the archive that {@link Command.GetDiagnostics} requests; {@code last} is true for
   * the final chunk.
   */
  record Chunk(String base64, boolean last) implements Reply {
    public Chunk {
      Require.present(base64, "base64");
    }
  }

  /** The agents and files of a {@link Command.FindMissing} that are not installed. */
  record Missing(List<String> agents, List<String> files) implements Reply {
    public Missing {
      agents = List.copyOf(Require.present(agents, "agents"));
      files = List.copyOf(Require.present(files, "files"));
    }
  }

  /**
   * The state of a member's watchdog.
   *
   * @param armed whether the member has armed the device
   * @param requestedMs the timeout that the member requested when it armed the device
   * @param confirmedMs the timeout that the device uses; 0 if it is not armed or reports none
   * @param resetMs the longest time from a feed to the reset; 0 like {@code confirmedMs}
   * @param problem why the watchdog cannot fence the member, with the remedy; empty if it can
   * @param risks why watchdog fencing is unsafe on the member, each with its remedy
   */
  record WatchdogStatus(
      boolean armed,
      long requestedMs,
      long confirmedMs,
      long resetMs,
      String problem,
      List<String> risks)
      implements Reply {
    public WatchdogStatus {
      Require.present(problem, "problem");
      risks = Require.copyOrEmpty(risks, "risks");
    }

    /** Returns the status of a device that is not armed. */
    public static WatchdogStatus disarmed(String problem, List<String> risks) {
      return new WatchdogStatus(false, 0, 0, 0, problem, risks);
    }
  }

  /** The stored versions of the configuration, newest first. */
  record Versions(List<StoredVersion> versions) implements Reply {
    public Versions {
      versions = Require.all(versions, "versions");
    }
  }

  /**
   * A version of the configuration.
   *
   * @param version {@code A.E} ({@code admin_epoch} and {@code epoch})
   * @param written when it was written, as recorded in the CIB; null for a member's initial
   *     configuration
   * @param origin the program and the user that made it
   * @param what a human-readable description of the change
   * @param policies the custom policies in this version
   * @param configuration the {@code configuration} element; null in a list of versions
   */
  record StoredVersion(
      String version,
      @Nullable String written,
      String origin,
      String what,
      ChangePurpose purpose,
      List<PolicySource> policies,
      @Nullable Element configuration) {
    public StoredVersion {
      Require.present(version, "version");
      Require.present(purpose, "purpose");
      policies = Require.all(policies, "policies");
    }

    /** Describes the version of a stored CIB. */
    public static StoredVersion of(Element cib, @Nullable Element configuration) {
      return new StoredVersion(
          CibVersion.of(cib).configuration(),
          cib.get(CibVersion.WRITTEN),
          cib.get("update-client", "unknown"),
          cib.get("update-reason", "unknown"),
          ChangePurpose.of(cib),
          ConfiguredPolicies.of(cib),
          configuration);
    }
  }

  /**
   * A completed or pending fencing operation.
   *
   * @param atMs when it completed, or when it started if still pending; in ms since the Unix epoch
   * @param outcome {@code pending}, {@code done}, {@code failed} or {@code confirmed}
   * @param tookMs its duration in ms; 0 if pending or unknown
   * @param deviceDigest a digest of the configuration of the devices that fenced the node; null if
   *     none did
   * @param watchdogWait how the watchdog wait ended; null unless that determined the outcome
   * @param fellBack whether it succeeded only after a device had failed
   * @param overdue whether the last call of a device needed more than the configured timeout
   */
  record Fencing(
      String target,
      String action,
      String origin,
      long atMs,
      String outcome,
      String detail,
      long tookMs,
      @Nullable String deviceDigest,
      @Nullable WatchdogWait watchdogWait,
      boolean fellBack,
      boolean overdue) {
    /** The end of a watchdog wait, which neither confirms nor rules out a reboot. */
    public enum WatchdogWait {
      /** The target is assumed to run no resources. */
      ELAPSED,
      /** The target rejoined. */
      CANCELED
    }

    public Fencing(
        String target,
        String action,
        String origin,
        long atMs,
        String outcome,
        String detail,
        long tookMs) {
      this(target, action, origin, atMs, outcome, detail, tookMs, null, null, false, false);
    }

    public Fencing {
      Require.name(target, "target");
      Require.present(outcome, "outcome");
    }

    Fencing withoutDetail() {
      return new Fencing(
          target,
          action,
          origin,
          atMs,
          outcome,
          "",
          tookMs,
          deviceDigest,
          watchdogWait,
          fellBack,
          overdue);
    }

    /** Returns the average duration of successful fencings, without unfencings; 0 if unknown. */
    public static long averageMs(List<Fencing> fencings) {
      return (long)
          fencings.stream()
              .filter(each -> each.outcome.equals("done") && !"on".equals(each.action))
              .mapToLong(Fencing::tookMs)
              .filter(ms -> ms > 0)
              .average()
              .orElse(0);
    }
  }
}
