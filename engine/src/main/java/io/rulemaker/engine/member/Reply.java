package io.rulemaker.engine.member;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Recording;
import io.rulemaker.engine.history.Incident;
import io.rulemaker.engine.history.Timeline;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.PeerLink;
import io.rulemaker.engine.port.Require;
import io.rulemaker.engine.survive.RuntimeFacts;
import io.rulemaker.engine.survive.Survival;
import io.rulemaker.rules.PolicySource;
import java.util.ArrayList;
import java.util.List;

/** The replies to clients. */
public sealed interface Reply extends Message {

  /**
   * The command was carried out.
   *
   * @param text for people; may be empty
   * @param warnings the consequences that people should know, a line for each
   */
  record Done(String text, List<String> warnings) implements Reply {
    public Done {
      warnings = Require.allOrNone(warnings, "warnings"); // an older service has none
    }

    /** Creates a reply without warnings. */
    public Done(String text) {
      this(text, List.of());
    }
  }

  /**
   * The command was refused.
   *
   * @param kind the reason, for programs
   * @param text one line: what [value], where, what to do
   */
  record Refused(Kind kind, String text) implements Reply {}

  /** Why a command was refused. */
  enum Kind {
    /** The configuration changed meanwhile: read it and try again. */
    CONFLICT,
    /** The members in touch are not quorate. */
    NO_QUORUM,
    /** There is no leader yet, or it was lost, and the command may have been carried out. */
    NO_LEADER,
    /** The request makes no sense, or failed by an internal error. */
    INVALID,
    /** The user may not do that (L-37). */
    DENIED
  }

  /**
   * The state of the cluster, as a member knows it.
   *
   * @param node this member
   * @param leader the node that leads; null if none is known
   * @param epoch of that leader
   * @param quorate whether the members in touch have quorum
   * @param members the members in touch, in order of seniority
   * @param settled whether the leader has nothing under way and nothing to decide
   * @param cib the whole CIB, status included
   * @param notes the newest notes of the leader, oldest first
   * @param fencings the newest fencings, oldest first
   * @param links from this member to the others, where members have several addresses each
   * @param policies the operator's, as they are in force at this member
   * @param findings what was found out beside the decisions
   * @param voting the votes that this member cannot count on
   */
  record State(
      String node,
      String leader,
      long epoch,
      boolean quorate,
      List<String> members,
      boolean settled,
      Element cib,
      List<String> notes,
      List<Fencing> fencings,
      List<PeerLink> links,
      List<PolicySource> policies,
      Findings findings,
      Voting voting)
      implements Reply {
    public State {
      members = Require.all(members, "members");
      notes = Require.all(notes, "notes");
      fencings = Require.all(fencings, "fencings");
      links = Require.allOrNone(links, "links"); // an older service names none
      policies = Require.allOrNone(policies, "policies");
      findings = findings == null ? Findings.NONE : findings;
      voting = voting == null ? Voting.NONE : voting;
    }

    /** Creates the state as a member knows it, without what only its service knows. */
    public State(
        String node,
        String leader,
        long epoch,
        boolean quorate,
        List<String> members,
        boolean settled,
        Element cib,
        List<String> notes,
        List<Fencing> fencings) {
      this(
          node,
          leader,
          epoch,
          quorate,
          members,
          settled,
          cib,
          notes,
          fencings,
          List.of(),
          List.of(),
          Findings.NONE,
          Voting.NONE);
    }

    /** What is known of the cluster beside its document. */
    public RuntimeFacts surroundings() {
      return findings.surroundings().with(Fencing.averageMs(fencings));
    }

    /** The same as another node tells it. */
    public State on(String other) {
      return new State(
          other, leader, epoch, quorate, members, settled, cib, notes, fencings, links, policies,
          findings, voting);
    }

    /** The same with another document and other notes. */
    public State with(Element other, List<String> others) {
      return new State(
          node, leader, epoch, quorate, members, settled, other, others, fencings, links, policies,
          findings, voting);
    }

    /** The same without what fence devices said, and without findings. */
    public State withoutDetails() {
      List<Fencing> bare = fencings.stream().map(Fencing::withoutDetail).toList();
      return new State(
          node,
          leader,
          epoch,
          quorate,
          members,
          settled,
          cib,
          notes,
          bare,
          links,
          policies,
          Findings.NONE,
          voting);
    }

    /** The same with what was found out beside the decisions. */
    public State with(Findings known) {
      return new State(
          node, leader, epoch, quorate, members, settled, cib, notes, fencings, links, policies,
          known, voting);
    }

    /** The same with the state of the votes. */
    public State with(Voting votes) {
      return new State(
          node, leader, epoch, quorate, members, settled, cib, notes, fencings, links, policies,
          findings, votes);
    }

    /** The same with links, and with the operator's policies. */
    public State with(List<PeerLink> known, List<PolicySource> inForce) {
      return new State(
          node, leader, epoch, quorate, members, settled, cib, notes, fencings, known, inForce,
          findings, voting);
    }
  }

  /**
   * What the leader found out beside its decisions, in processor time that was left.
   *
   * @param shadow what policies in shadow mode would have done; null if nothing is known
   * @param survival what would follow from each loss; null if nothing is known
   */
  record Findings(Shadow shadow, Survival survival) {
    public static final Findings NONE = new Findings(null, null);

    /** What the leader knew of the cluster beside its document. */
    public RuntimeFacts surroundings() {
      return survival == null ? RuntimeFacts.UNKNOWN : survival.surroundings();
    }

    public Findings with(Shadow news) {
      return new Findings(news, survival);
    }

    public Findings with(Survival news) {
      return new Findings(shadow, news);
    }
  }

  /**
   * The steps of the leader's controller since the client asked last.
   *
   * @param leader the node that leads
   * @param epoch of that leader; 0 if a recording cannot begin yet, because actions are under way
   * @param last the number of the last line
   * @param lines in order; the first of an epoch is {@code SegmentBegun}
   * @param settled whether these are all, and the leader has nothing under way
   */
  record Recorded(String leader, long epoch, long last, List<Recording> lines, boolean settled)
      implements Reply {
    public Recorded {
      lines = Require.all(lines, "lines");
    }
  }

  /**
   * The history of the cluster, for people.
   *
   * @param incidents those that are not over first, then the newest first
   * @param sinceMs since when the member has followed the cluster, ms; what happened shortly before
   *     it may not know; 0 if that does not matter
   */
  record Account(Timeline timeline, List<Incident> incidents, long sinceMs) implements Reply {
    public Account {
      Require.present(timeline, "timeline");
      incidents = Require.all(incidents, "incidents");
    }

    /** Creates one that is complete. */
    public Account(Timeline timeline, List<Incident> incidents) {
      this(timeline, incidents, 0);
    }
  }

  /**
   * A part of an archive.
   *
   * @param base64 the next bytes
   * @param last whether these are the last ones
   */
  record Part(String base64, boolean last) implements Reply {
    public Part {
      Require.present(base64, "base64");
    }
  }

  /** Versions of the configuration, the newest first. */
  record Versions(List<Past> versions) implements Reply {
    public Versions {
      versions = Require.all(versions, "versions");
    }
  }

  /**
   * A version of the configuration.
   *
   * @param version {@code A.E} ({@code admin_epoch} and {@code epoch})
   * @param written when, as the document says
   * @param origin the program and the user that made it
   * @param what how it differs from the one before, for people
   * @param policies the operator's policies in this version
   * @param configuration the element {@code configuration}; null in a list
   */
  record Past(
      String version,
      String written,
      String origin,
      String what,
      List<PolicySource> policies,
      Element configuration) {
    public Past {
      Require.present(version, "version");
      policies = Require.allOrNone(policies, "policies");
    }
  }

  /**
   * A fencing that ended or is under way.
   *
   * @param atMs when it ended, or began if it did not end yet; ms since the epoch
   * @param outcome {@code pending}, {@code done}, {@code failed} or {@code confirmed}
   * @param tookMs how long it took, in ms; 0 if it did not end yet, or that is not known
   * @param deviceDigest identifies the configuration of the devices that fenced the node; null if
   *     none did
   * @param instance the instance of the service that devices fenced; null if unknown or none
   */
  record Fencing(
      String target,
      String action,
      String origin,
      long atMs,
      String outcome,
      String detail,
      long tookMs,
      String deviceDigest,
      String instance) {
    /** Creates an entry that no device completed. */
    public Fencing(
        String target,
        String action,
        String origin,
        long atMs,
        String outcome,
        String detail,
        long tookMs) {
      this(target, action, origin, atMs, outcome, detail, tookMs, null, null);
    }

    public Fencing {
      Require.name(target, "target");
      Require.present(outcome, "outcome");
    }

    Fencing withoutDetail() {
      return new Fencing(target, action, origin, atMs, outcome, "", tookMs, deviceDigest, instance);
    }

    /** How long fencings took on average that switched a node off, in ms; 0 if none is known. */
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

  /**
   * What policies in shadow mode would have done.
   *
   * @param policies the set, named by its content
   * @param sinceMs when its first decision was made, ms since the epoch
   * @param decisions how many it made beside the policies in force
   * @param different how many of them would have been different
   * @param missed how many it did not make, because decisions followed each other too fast or there
   *     was no time
   * @param last the newest differences, oldest first
   */
  record Shadow(
      String policies,
      long sinceMs,
      int decisions,
      int different,
      int missed,
      List<ShadowDifference> last) {
    private static final int MOST = 20;

    public Shadow {
      Require.present(policies, "policies");
      last = Require.all(last, "last");
    }

    /**
     * With one more decision.
     *
     * @param before what was known; null for nothing
     */
    public static Shadow after(Shadow before, MemberInput.ShadowDecided news, long nowMs) {
      Shadow known =
          before != null && before.policies.equals(news.policies())
              ? before
              : new Shadow(news.policies(), nowMs, 0, 0, 0, List.of());
      if (news.difference() == null) {
        return new Shadow(
            known.policies,
            known.sinceMs,
            known.decisions,
            known.different,
            known.missed + 1,
            known.last);
      }
      boolean differs = !news.difference().isEmpty();
      List<ShadowDifference> last = new ArrayList<>(known.last);
      if (differs) {
        last.add(new ShadowDifference(nowMs, news.decision(), news.difference()));
      }
      return new Shadow(
          known.policies,
          known.sinceMs,
          known.decisions + 1,
          known.different + (differs ? 1 : 0),
          known.missed,
          last.subList(Math.max(0, last.size() - MOST), last.size()));
    }
  }

  /**
   * A decision that would have been different.
   *
   * @param atMs when that was found out, ms since the epoch
   * @param decision its number
   * @param lines what only the policies in force did, after {@code "- "}, and what only those in
   *     shadow mode would have done, after {@code "+ "}; or why they would have been set aside
   */
  record ShadowDifference(long atMs, long decision, List<String> lines) {
    public ShadowDifference {
      lines = Require.all(lines, "lines");
    }
  }
}
