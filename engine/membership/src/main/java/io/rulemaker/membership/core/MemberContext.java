package io.rulemaker.membership.core;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.rules.PolicySet;
import java.util.HashSet;
import java.util.Set;

/**
 * The components that a member has in every state. This is a parameter object for constructors: a
 * class keeps only the components that it uses, so its fields show its dependencies.
 *
 * @param forwarded detects duplicates of the commands that other nodes forward to this member,
 *     across terms
 */
public record MemberContext(
    LocalNode self,
    Outbox out,
    Disk disk,
    MemberView view,
    Contacts contacts,
    ReconnectGrace grace,
    JoinElections joinElections,
    Quorum quorum,
    WitnessVote witness,
    Watchdogs watchdog,
    PreferredSurvivor survivor,
    Handover handover,
    StatusReplica replica,
    Reports localReports,
    LocalActions localActions,
    LocalPolicies localPolicies,
    AlertSource alerts,
    ClientRequests requests,
    DuplicateFilter forwarded,
    ExecutorTerms executorTerms,
    PolicySet rules) {

  /** Creates the components from a member's persisted state, which must contain a CIB. */
  public static MemberContext create(
      MemberSettings settings, PolicySet rules, MemberDocument document) {
    Outbox out = new Outbox();
    Disk disk = new Disk(out, document);
    LocalNode self = new LocalNode(settings, out, document.requireCib());
    MemberView view = new MemberView(self, out, disk);
    Quorum quorum = new Quorum(self, view, rules);
    quorum.adopt(document);
    WitnessVote witness = new WitnessVote(self, out, disk, view, quorum);
    StatusReplica replica = new StatusReplica();
    self.tables().add(replica.acknowledgedNodes());
    Watchdogs watchdog = new Watchdogs(self, disk, quorum, witness);
    LocalActions actions = new LocalActions(out, view, replica, new ActivationRule(self, watchdog));
    self.tables().add(actions.fencedTargets());
    return new MemberContext(
        self,
        out,
        disk,
        view,
        new Contacts(self, view),
        new ReconnectGrace(self),
        new JoinElections(self.tables()),
        quorum,
        witness,
        watchdog,
        new PreferredSurvivor(),
        new Handover(),
        replica,
        new Reports(self.name(), self.instance()),
        actions,
        new LocalPolicies(out),
        new AlertSource(self, out, view, replica),
        new ClientRequests(out, self.instance()),
        new DuplicateFilter(),
        new ExecutorTerms(replica, self.tables()),
        rules);
  }

  /** Returns the nodes that are connected, or that the configuration, status or metadata names. */
  public Set<String> existingNodes() {
    Element cib = disk.latest().requireCib();
    Set<String> nodes = new HashSet<>(replica.nodeNames());
    nodes.add(self.name());
    nodes.addAll(view.members());
    nodes.addAll(view.executors());
    nodes.addAll(quorum.members().all().keySet());
    nodes.addAll(quorum.voters().members());
    nodes.addAll(quorum.metadataOf(cib).nodes().all().keySet());
    for (Element node : cib.child("configuration").childrenOf("nodes", "node")) {
      nodes.add(node.get("uname", ""));
    }
    return nodes;
  }
}
