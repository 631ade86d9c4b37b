package io.rulemaker.engine.member.configuration;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.PolicyRecord;
import io.rulemaker.engine.control.WatchdogPromise;
import java.util.Map;
import java.util.Set;

/** The leader that {@link Replication} writes for. */
public interface WritingLeader {
  /** Whether the followers are a quorum. */
  boolean quorate();

  /** Whether this member still leads. */
  boolean leads();

  /** Whether lost nodes are fenced. */
  boolean fences();

  /** Whether all members that do not follow are known to be down. */
  boolean othersAreDown();

  /** The nodes that may run something, which the document has to name. */
  Set<String> nodesToName();

  /** The members' promises to fence themselves, by node name, which the document has to store. */
  Map<String, WatchdogPromise> watchdogPromises();

  /** The record of the operator's policies, which is a part of the document. */
  PolicyRecord policyRecord();

  /** Adds what a leader itself writes into a configuration. */
  void complete(Element configuration);

  /** Sends the status to the followers, which says that a change is under way. */
  void publish();

  void note(String text);

  /** Passes on that the configuration changed. */
  void take(Event event);

  /** Runs work as soon as this member is sure to lead. */
  void whenSure(Runnable work);

  /** Goes on after a change came into force. */
  void committed();
}
