package io.rulemaker.membership.lease;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.PossiblyActiveNodes;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ConfigurationVersion;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** The newest configuration that a leader has committed or inherited. */
public final class CommittedCib {
  private MemberDocument document;
  private Set<String> activeNodes;

  public CommittedCib(MemberDocument inherited) {
    set(inherited);
  }

  public void set(MemberDocument committed) {
    document = committed;
    activeNodes =
        Collections.unmodifiableSet(new HashSet<>(PossiblyActiveNodes.of(committed.cib())));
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

  /** Returns the nodes that the committed CIB lists as possibly running resources. */
  public Set<String> activeNodes() {
    return activeNodes;
  }
}
