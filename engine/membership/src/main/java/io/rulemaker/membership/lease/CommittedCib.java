package io.rulemaker.membership.lease;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import java.util.stream.Stream;

/** The newest configuration that a leader has committed or inherited. */
public final class CommittedCib {
  private MemberDocument document;
  private NodeRecords nodes;
  private NodeRecords proposedNodes;

  public CommittedCib(MemberDocument inherited) {
    set(inherited);
  }

  public void set(MemberDocument committed) {
    document = committed;
    nodes = NodeRecords.of(committed.requireCib());
    proposedNodes = nodes;
  }

  public MemberDocument document() {
    return document;
  }

  /** Returns the CIB, without status; callers must not modify it. */
  public Element cib() {
    return document.requireCib();
  }

  public Element configuration() {
    return cib().child("configuration");
  }

  public ConfigurationVersion version() {
    return ConfigurationVersion.of(document);
  }

  public boolean isWrittenIn(Term term) {
    return document.writtenIn() == term.number();
  }

  public NodeRecords nodes() {
    return nodes;
  }

  /** Records that a change is being replicated, which the next leader may or may not inherit. */
  public void propose(Element cib) {
    proposedNodes = NodeRecords.of(cib);
  }

  /**
   * Returns the committed record of a node, and its record in any change that is being replicated.
   */
  public Stream<NodeRecord> recordsOf(String node) {
    return Stream.of(nodes.get(node), proposedNodes.get(node));
  }
}
