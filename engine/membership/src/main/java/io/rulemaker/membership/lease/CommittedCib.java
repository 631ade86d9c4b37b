package io.rulemaker.membership.lease;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ClusterMetadata;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.stream.Stream;

/** The newest configuration that a leader has committed or inherited. */
public final class CommittedCib {
  private final MemberSettings settings;
  private MemberDocument document;
  private ClusterMetadata metadata;
  private ClusterMetadata proposed;
  private PolicyRecord policies;

  public CommittedCib(MemberDocument inherited, MemberSettings settings) {
    this.settings = settings;
    set(inherited);
  }

  public void set(MemberDocument committed) {
    document = committed;
    metadata = ClusterMetadata.read(committed.requireCib(), settings);
    proposed = metadata;
    policies = PolicyRecord.of(committed.requireCib());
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

  public ClusterMetadata metadata() {
    return metadata;
  }

  /** Returns the metadata of the change that is being replicated, or else the committed one. */
  public ClusterMetadata proposed() {
    return proposed;
  }

  public PolicyRecord policies() {
    return policies;
  }

  public NodeRecords nodes() {
    return metadata.nodes();
  }

  /** Records that a change is being replicated, which the next leader may or may not inherit. */
  public void propose(Element cib) {
    proposed = ClusterMetadata.read(cib, settings);
  }

  /**
   * Returns the committed record of a node, and its record in any change that is being replicated.
   */
  public Stream<NodeRecord> recordsOf(String node) {
    return Stream.of(nodes().get(node), proposed.nodes().get(node));
  }
}
