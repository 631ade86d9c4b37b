package io.rulemaker.engine.member;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.Require;
import java.util.List;

/**
 * The messages exchanged between members. Requests to executors and fencers ({@code
 * PerformOperation}, {@code FenceNode}, {@code LetLeave}) are sent unwrapped. Sender and receiver
 * share the elements in a message, so neither may modify them or attach them to a document.
 */
public sealed interface MemberMessage extends Message {

  /**
   * Returns whether members accept this message from an executor, which does not hold a member key.
   */
  static boolean isAllowedFromExecutor(Message message) {
    return message instanceof Report || message instanceof Attend || message instanceof Forward;
  }

  /**
   * Announces the instance running on the sender. Broadcast when the view changes or the leader is
   * silent.
   *
   * @param instance distinguishes this run of the service from earlier ones
   * @param promised the highest epoch that the sender has promised
   * @param document the version of the newest configuration it has seen; null if sent by an older
   *     release
   * @param members the member list of that configuration, as written by {@link
   *     io.rulemaker.engine.control.Members}; null if it has none
   */
  record Hello(String instance, long promised, DocumentOrder document, String members)
      implements MemberMessage {
    public Hello {
      Require.epoch(promised, "promised");
      Require.name(instance, "instance");
    }
  }

  /**
   * A vote request from a candidate for an epoch.
   *
   * @param document the version of the candidate's configuration; a member with a newer one returns
   *     it
   * @param statusEpoch the epoch of the candidate's copy of the status
   * @param statusNumber the number of the last update in that copy
   */
  record Claim(long epoch, DocumentOrder document, long statusEpoch, long statusNumber)
      implements MemberMessage {
    public Claim {
      Require.epoch(epoch, "epoch");
      Require.present(document, "document");
    }
  }

  /**
   * Grants a vote. The sender has already persisted its promise for the epoch.
   *
   * @param instance the sender's instance
   * @param sawAll whether it, or a leader it followed, has seen all members connected at once
   * @param leaving whether it was asked to shut down
   * @param document the version of its configuration
   * @param newer its CIB if that is newer than the candidate's; null otherwise
   * @param writtenIn the epoch in which that CIB was written
   * @param statusEpoch the epoch of its copy of the status; 0 if it has just started and has none
   * @param status its copy of the status if the candidate may lack it; null otherwise
   * @param taken the number of its last report known to be acknowledged by a leader
   * @param reports the unacknowledged reports of its executor and fencer, oldest first
   * @param underWay the keys of the actions pending on its executor; null if sent by an older
   *     release
   * @param recovering whether it is a non-voting follower because it has not caught up yet
   */
  record Grant(
      long epoch,
      String instance,
      boolean sawAll,
      boolean leaving,
      DocumentOrder document,
      Element newer,
      long writtenIn,
      long statusEpoch,
      StatusCopy status,
      long taken,
      List<Report> reports,
      List<String> underWay,
      boolean recovering)
      implements MemberMessage {
    public Grant {
      Require.name(instance, "instance");
      Require.present(document, "document");
      newer = newer == null ? null : Require.document(newer, "newer");
      reports = Require.all(reports, "reports");
      underWay = underWay == null ? null : Require.all(underWay, "underWay");
    }
  }

  /** Asks a candidate to wait: the sender grants its vote as soon as it has persisted it. */
  record VotePending(long epoch) implements MemberMessage {
    public VotePending {
      Require.epoch(epoch, "epoch");
    }
  }

  /**
   * Rejects a vote request.
   *
   * @param promised the highest epoch that the sender has promised or campaigned for
   * @param leader the leader that the sender follows; null if none
   */
  record Deny(long epoch, long promised, String leader, String why) implements MemberMessage {
    public Deny {
      Require.epoch(promised, "promised");
    }
  }

  /**
   * The leader's heartbeat.
   *
   * @param sentMs the send time on the leader's clock; echoed in {@link Alive}
   * @param followers the names of all followers, including the leader
   * @param quorate whether they have quorum
   * @param sawAll whether all members have been seen connected at once
   * @param document the version of the active configuration
   * @param status the number of the last {@link StatusUpdate} in this epoch; 0 if none has been
   *     sent
   * @param fenced the nodes being fenced, which must stop feeding their watchdogs
   * @param leaseMs the cluster-wide failure timeout, which the receivers adopt
   * @param watchdogsReleased whether a committed configuration disables watchdog fencing
   */
  record Heartbeat(
      long epoch,
      long sentMs,
      List<String> followers,
      boolean quorate,
      boolean sawAll,
      DocumentOrder document,
      long status,
      List<String> fenced,
      long leaseMs,
      boolean watchdogsReleased)
      implements MemberMessage {
    public Heartbeat {
      if (!FailureTimeout.isValid(leaseMs)) {
        throw new Require.InvalidFieldException(
            "leaseMs [" + leaseMs + "] is not a valid failure timeout");
      }
      Require.epoch(epoch, "epoch");
      followers = Require.all(followers, "followers");
      fenced = Require.copyOrEmpty(fenced, "fenced");
      Require.present(document, "document");
    }
  }

  /**
   * A follower's response to a {@link Heartbeat}.
   *
   * @param watchdogMs the timeout of its armed watchdog, in ms; 0 if it does not promise to
   *     self-fence
   * @param policyProblem why it cannot use the policies in its configuration; null if it can
   * @param recovering whether it is a non-voting follower because it has not caught up yet
   */
  record Alive(
      long epoch,
      long sentMs,
      String instance,
      long watchdogMs,
      String policyProblem,
      boolean recovering)
      implements MemberMessage {
    public Alive {
      Require.name(instance, "instance");
    }
  }

  /**
   * Announces that the sender has no vote, because its disk was empty or restored from a backup.
   *
   * @param document the version of the configuration on its disk
   */
  record Recovering(String instance, DocumentOrder document) implements MemberMessage {
    public Recovering {
      Require.name(instance, "instance");
      Require.present(document, "document");
    }
  }

  /**
   * Restores the vote of a recovering member.
   *
   * @param epoch the sender's epoch
   * @param instance the receiver's instance; a later instance may have lost its disk again
   * @param document the minimum configuration version that the receiver must have persisted
   */
  record Readmit(long epoch, String instance, DocumentOrder document) implements MemberMessage {
    public Readmit {
      Require.epoch(epoch, "epoch");
      Require.name(instance, "instance");
      Require.present(document, "document");
    }
  }

  /** Announces that the leader has stepped down, so that its followers elect a new one. */
  record Resign(long epoch, String why) implements MemberMessage {}

  /**
   * Has a follower store a configuration.
   *
   * @param number increases with each configuration that the leader sends in this epoch
   * @param writtenIn the epoch in which it was written
   * @param cib without status
   */
  record Replicate(long epoch, long number, long writtenIn, Element cib) implements MemberMessage {
    public Replicate {
      Require.document(cib, "cib");
    }
  }

  /**
   * Reports whether the sender persisted a replicated configuration.
   *
   * @param problem why it failed; null on success
   */
  record StoredBy(long epoch, long number, String problem) implements MemberMessage {}

  /**
   * Checks whether the receiver, which may run a different version, can use new policies.
   *
   * @param number the request number, echoed in {@link PoliciesChecked}
   * @param policies the policies element from the configuration
   */
  record CheckPolicies(long epoch, long number, Element policies) implements MemberMessage {
    public CheckPolicies {
      Require.present(policies, "policies");
    }
  }

  /**
   * The response to {@link CheckPolicies}.
   *
   * @param problem why the sender cannot use the policies; null if it can
   */
  record PoliciesChecked(long epoch, long number, String problem) implements MemberMessage {}

  /** A full status snapshot, for a follower whose copy is missing or stale. */
  record StatusFull(StatusCopy status) implements MemberMessage {
    public StatusFull {
      Require.present(status, "status");
    }
  }

  /**
   * An incremental status update.
   *
   * @param number the sequence number, consecutive within the epoch
   * @param root the attributes of the CIB root element
   * @param nodes the changes by node
   * @param gone the names of the nodes whose status was removed
   * @param tickets the tickets if they changed; null otherwise
   * @param taken the reports that the leader has acknowledged
   * @param notes new notes
   * @param fencings the most recent fencings if they changed; null otherwise
   * @param settled whether the leader has no pending actions or decisions
   * @param findings the results of background analysis if they changed; null otherwise
   */
  record StatusUpdate(
      long epoch,
      long number,
      Element root,
      List<NodeChange> nodes,
      List<String> gone,
      Element tickets,
      List<Taken> taken,
      List<String> notes,
      List<Reply.Fencing> fencings,
      boolean settled,
      Reply.Findings findings)
      implements MemberMessage {
    public StatusUpdate {
      Require.present(root, "root");
      nodes = Require.all(nodes, "nodes");
      gone = Require.copyOrEmpty(gone, "gone"); // not sent by older leaders
      taken = Require.all(taken, "taken");
      notes = Require.all(notes, "notes");
      fencings = fencings == null ? null : Require.all(fencings, "fencings");
    }
  }

  /** Requests a full status snapshot after the sender missed an update. */
  record Resync(long epoch) implements MemberMessage {}

  /** Forwards a client's command to the leader. */
  record Forward(long id, Command command) implements MemberMessage {
    public Forward {
      Require.present(command, "command");
    }
  }

  /** The reply to a {@link Forward}. */
  record Answered(long id, Reply reply) implements MemberMessage {
    public Answered {
      Require.present(reply, "reply");
    }
  }

  /**
   * Reports an event on the sender's node.
   *
   * @param instance the sender's instance
   * @param number the sequence number, which the leader acknowledges with {@link Taken}
   * @param event the event
   * @param about for a fencing, the instance that ran on the target when it began; null if unknown
   */
  record Report(String instance, long number, Event event, String about) implements MemberMessage {
    public Report {
      Require.name(instance, "instance");
      Require.present(event, "event");
    }

    /**
     * Returns whether the report concerns only the given node, so that the executor on that node is
     * allowed to send it.
     */
    public boolean isAbout(String node) {
      return event instanceof Event.OperationFinished end && end.request().node().equals(node)
          || event instanceof Event.AttributeChanged change && change.node().equals(node)
          || event instanceof Event.RemoteJoined joined && joined.node().equals(node);
    }
  }

  /**
   * Announces that an instance was fenced. If it is still running, it must exit, because its
   * resources are being started elsewhere.
   */
  record FencedInstance(long epoch, String node, String instance) implements MemberMessage {
    public FencedInstance {
      Require.name(node, "node");
      Require.name(instance, "instance");
    }
  }

  /**
   * Announces that a follower, permitted to leave by {@code LetLeave}, runs no resources and
   * accepts no further actions. From then on, its absence is not treated as a failure.
   */
  record Farewell(long epoch, String instance) implements MemberMessage {
    public Farewell {
      Require.name(instance, "instance");
    }
  }

  /** Acknowledges a {@link Farewell}; the follower may now exit. */
  record Dismissed(long epoch, String instance) implements MemberMessage {
    public Dismissed {
      Require.name(instance, "instance");
    }
  }

  /**
   * Registers an executor with a leader. The executor has already persisted that it accepts this
   * leader.
   *
   * @param instance distinguishes this run of its service from earlier ones
   * @param taken the number of its last report known to be acknowledged by a leader; it retains
   *     only later reports
   * @param reported the number of its last report; it will send those after {@code taken}
   * @param busy the resources that have pending actions on it
   */
  record Attend(long epoch, String instance, long taken, long reported, List<String> busy)
      implements MemberMessage {
    public Attend {
      Require.epoch(epoch, "epoch");
      Require.name(instance, "instance");
      busy = Require.copyOrEmpty(busy, "busy");
    }
  }

  /**
   * Says that the leader counts on an executor, and took its reports.
   *
   * @param taken the number of the last report that was taken
   * @param noQuorumPolicy the policy that the executor follows if it hears no leader for long
   * @param missed whether its earlier reports are lost, so that it has to look for what it started
   * @param storageFencing whether the cluster unfences nodes; null if the leader does not know yet
   */
  record Attended(
      long epoch,
      String instance,
      long taken,
      String noQuorumPolicy,
      boolean missed,
      Boolean storageFencing)
      implements MemberMessage {
    public Attended {
      Require.name(instance, "instance");
    }
  }

  /**
   * Notifies an executor that, since its instance started, it has been probed for every resource
   * that may run there. From then on, it can derive what is running from the actions it has
   * executed.
   */
  record Probed(long epoch, String instance) implements MemberMessage {
    public Probed {
      Require.name(instance, "instance");
    }
  }

  /** Acknowledges the reports of an instance up to the given number. */
  record Taken(String node, String instance, long number) {
    public Taken {
      Require.name(node, "node");
      Require.name(instance, "instance");
    }
  }

  /**
   * The leader's view of a node's state.
   *
   * @param head the {@code node_state} element, without children
   * @param attributes the {@code transient_attributes} element; null if there is none
   * @param histories all {@code lrm_resource} elements
   * @param stampEpoch the last epoch in which the node was known for certain to be up or down
   * @param stampNumber the number of that update
   */
  record NodeCopy(
      Element head,
      Element attributes,
      List<Element> histories,
      long stampEpoch,
      long stampNumber) {
    public NodeCopy {
      Require.name(Require.present(head, "head").get("uname"), "uname");
      histories = Require.all(histories, "histories");
    }

    public String name() {
      return head.get("uname");
    }
  }

  /**
   * The changes to a node's state.
   *
   * @param head as in {@link NodeCopy}
   * @param attributes the {@code transient_attributes} element, even if unchanged; null if there is
   *     none
   * @param histories the changed {@code lrm_resource} elements
   * @param forgotten the ids of the removed histories
   */
  record NodeChange(
      Element head,
      Element attributes,
      List<Element> histories,
      List<String> forgotten,
      long stampEpoch,
      long stampNumber) {
    public NodeChange {
      Require.name(Require.present(head, "head").get("uname"), "uname");
      histories = Require.all(histories, "histories");
      forgotten = Require.all(forgotten, "forgotten");
    }
  }

  /** A full snapshot of the cluster status. See {@link StatusUpdate} for the shared fields. */
  record StatusCopy(
      long epoch,
      long number,
      Element root,
      List<NodeCopy> nodes,
      Element tickets,
      List<Taken> taken,
      List<String> notes,
      List<Reply.Fencing> fencings,
      boolean settled,
      Reply.Findings findings) {
    public StatusCopy {
      Require.present(root, "root");
      nodes = Require.all(nodes, "nodes");
      taken = Require.all(taken, "taken");
      notes = Require.all(notes, "notes");
      fencings = Require.all(fencings, "fencings");
      findings = findings == null ? Reply.Findings.NONE : findings;
    }
  }
}
