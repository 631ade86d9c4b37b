package io.rulemaker.engine.member;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.Require;
import java.util.List;

/**
 * The messages between members. Orders to executors and fencers are sent as they are: {@code
 * PerformOperation}, {@code FenceNode}, {@code LetLeave}. Sender and receiver share the elements in
 * a message: neither changes them or adds them to a document.
 */
public sealed interface MemberMessage extends Message {

  /** Whether members take this message from an executor, whose key is not that of a member. */
  static boolean mayComeFromExecutors(Message message) {
    return message instanceof Report || message instanceof Attend || message instanceof Forward;
  }

  /**
   * Says which instance runs here; sent to all nodes when the view changes, or a leader is silent.
   *
   * @param instance tells this run of the service from earlier ones
   * @param promised the highest epoch that this member promised
   * @param document the newest configuration that it knows of; null from an older version
   * @param members the members list of that configuration, as {@link
   *     io.rulemaker.engine.control.Members} writes it; null if it has none
   */
  record Hello(String instance, long promised, DocumentOrder document, String members)
      implements MemberMessage {
    public Hello {
      Require.epoch(promised, "promised");
      Require.name(instance, "instance");
    }
  }

  /**
   * Asks a member to follow in an epoch.
   *
   * @param document the version of the claimant's configuration; members with a newer one send it
   * @param statusEpoch the epoch of the claimant's copy of the status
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
   * Grants a claim. The sender has promised the epoch, and that is on its disk already.
   *
   * @param instance of the sender
   * @param sawAll whether it saw all members together, or a leader that did
   * @param leaving whether it was asked to leave
   * @param document the version of its configuration
   * @param newer its document if it is newer than the claimant's; null otherwise
   * @param writtenIn the epoch in which that document was written
   * @param statusEpoch of its copy of the status; 0 if it was just started and has none
   * @param status its copy if the claimant may not have it; null otherwise
   * @param taken the number of its last report that a leader took, as far as it knows
   * @param reports the reports of its executor and fencer that no leader took yet, oldest first
   * @param underWay keys of orders that its executor has not answered; null from an older version
   * @param recovering whether it follows without a vote, because it has not caught up yet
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
   * Refuses a claim.
   *
   * @param promised the highest epoch that the sender promised, or claimed itself
   * @param leader the leader that the sender follows; null for none
   */
  record Deny(long epoch, long promised, String leader, String why) implements MemberMessage {
    public Deny {
      Require.epoch(promised, "promised");
    }
  }

  /**
   * Says that the sender leads.
   *
   * @param sentMs by the leader's clock; comes back in {@link Alive}
   * @param followers the names of all followers, the leader included
   * @param quorate whether they have quorum
   * @param sawAll whether all members were seen together
   * @param document the version of the configuration in force
   * @param status number of the last {@link StatusUpdate} in this epoch; 0 if none was sent yet
   * @param fenced the nodes that are being fenced: they stop to feed their watchdogs
   * @param leaseMs the cluster-wide failure timeout, which the receivers adopt
   * @param watchdogsReleased whether a committed configuration turns watchdog fencing off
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
        throw new Require.NotMet("leaseMs [" + leaseMs + "] is not a valid failure timeout");
      }
      Require.epoch(epoch, "epoch");
      followers = Require.all(followers, "followers");
      fenced = Require.allOrNone(fenced, "fenced");
      Require.present(document, "document");
    }
  }

  /**
   * A follower's answer to a {@link Heartbeat}.
   *
   * @param watchdogMs the timeout of its armed watchdog, in ms; 0 if it does not promise to fence
   *     itself
   * @param policyProblem why it cannot use the policies of its configuration; null if it can
   * @param recovering whether it follows without a vote, because it has not caught up yet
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
   * Returns the vote to a recovering member.
   *
   * @param epoch the sender's epoch
   * @param instance the receiver's instance; a later one may have lost its disk again
   * @param document the oldest version that the receiver must have on its disk
   */
  record Readmit(long epoch, String instance, DocumentOrder document) implements MemberMessage {
    public Readmit {
      Require.epoch(epoch, "epoch");
      Require.name(instance, "instance");
      Require.present(document, "document");
    }
  }

  /** Says that the sender leads no more, so that its followers look for another leader. */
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
   * Says that the sender has stored a configuration, or could not.
   *
   * @param problem why it could not; null if it has
   */
  record StoredBy(long epoch, long number, String problem) implements MemberMessage {}

  /**
   * Asks whether the receiver, which may run another version, can use new policies.
   *
   * @param number comes back in {@link PoliciesChecked}
   * @param policies as they stand in the configuration
   */
  record CheckPolicies(long epoch, long number, Element policies) implements MemberMessage {
    public CheckPolicies {
      Require.present(policies, "policies");
    }
  }

  /**
   * The answer to {@link CheckPolicies}.
   *
   * @param problem why the sender cannot use them; null if it can
   */
  record PoliciesChecked(long epoch, long number, String problem) implements MemberMessage {}

  /** The whole status, for a follower that has none or an old one. */
  record StatusFull(StatusCopy status) implements MemberMessage {
    public StatusFull {
      Require.present(status, "status");
    }
  }

  /**
   * What changed in the status.
   *
   * @param number one more than that of the last update in this epoch
   * @param root attributes of the document
   * @param nodes the changes by node
   * @param gone the names of nodes that have no status any more
   * @param tickets the tickets if they changed; null otherwise
   * @param taken the reports that the leader has taken
   * @param notes new notes
   * @param fencings the newest fencings if they changed; null otherwise
   * @param settled whether the leader has nothing under way and nothing to decide
   * @param findings what was found out beside the decisions if that changed; null otherwise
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
      gone = Require.allOrNone(gone, "gone"); // an older leader names none
      taken = Require.all(taken, "taken");
      notes = Require.all(notes, "notes");
      fencings = fencings == null ? null : Require.all(fencings, "fencings");
    }
  }

  /** Asks for the whole status, because the sender missed an update. */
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
   * @param instance of the sender
   * @param number counts its reports; by {@link Taken} the leader says which it took
   * @param event what happened
   * @param about for a fencing: the instance that ran on the target when it began; null if unknown
   */
  record Report(String instance, long number, Event event, String about) implements MemberMessage {
    public Report {
      Require.name(instance, "instance");
      Require.present(event, "event");
    }

    /** Whether it is about this node only, so that an executor may send it about itself. */
    public boolean isAbout(String node) {
      return event instanceof Event.OperationFinished end && end.request().node().equals(node)
          || event instanceof Event.AttributeChanged change && change.node().equals(node)
          || event instanceof Event.RemoteJoined joined && joined.node().equals(node);
    }
  }

  /** Says that an instance was fenced. If it still runs, it ends: its resources start elsewhere. */
  record FencedInstance(long epoch, String node, String instance) implements MemberMessage {
    public FencedInstance {
      Require.name(node, "node");
      Require.name(instance, "instance");
    }
  }

  /**
   * Says that a follower, which the leader allowed to leave by {@code LetLeave}, runs nothing and
   * obeys no more. From then on it does not count as lost.
   */
  record Farewell(long epoch, String instance) implements MemberMessage {
    public Farewell {
      Require.name(instance, "instance");
    }
  }

  /** Answers a {@link Farewell}: the follower may end. */
  record Dismissed(long epoch, String instance) implements MemberMessage {
    public Dismissed {
      Require.name(instance, "instance");
    }
  }

  /**
   * Says that an executor obeys a leader from now on; that is on its disk already.
   *
   * @param instance tells this run of its service from earlier ones
   * @param taken the number of its last report that a leader took, as far as it knows; it has kept
   *     only later ones
   * @param reported the number of its last report; it will send those after {@code taken}
   * @param busy the resources of the orders that it has not answered yet
   */
  record Attend(long epoch, String instance, long taken, long reported, List<String> busy)
      implements MemberMessage {
    public Attend {
      Require.epoch(epoch, "epoch");
      Require.name(instance, "instance");
      busy = Require.allOrNone(busy, "busy");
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
   * Says that an executor was probed for everything that may run there since its instance came up:
   * now it knows from its own orders what runs.
   */
  record Probed(long epoch, String instance) implements MemberMessage {
    public Probed {
      Require.name(instance, "instance");
    }
  }

  /** The number of the last report of an instance that the leader took. */
  record Taken(String node, String instance, long number) {
    public Taken {
      Require.name(node, "node");
      Require.name(instance, "instance");
    }
  }

  /**
   * The state of a node, as the leader knows it.
   *
   * @param head {@code node_state} with its attributes only
   * @param attributes {@code transient_attributes}; null if there are none
   * @param histories each {@code lrm_resource}
   * @param stampEpoch the epoch in which it was last certain that the node is up, or down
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
   * The changes of a node's state.
   *
   * @param head as in {@link NodeCopy}
   * @param attributes {@code transient_attributes}, changed or not; null if there are none
   * @param histories each changed {@code lrm_resource}
   * @param forgotten ids of histories that are gone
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

  /** The whole status of a cluster, with what {@link StatusUpdate} says. */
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
