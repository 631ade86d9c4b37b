package io.rulemaker.engine.member.configuration;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.PolicyRecord;
import io.rulemaker.engine.control.WatchdogPromise;
import java.util.Map;
import java.util.Set;

/** The view of the leader that {@link Replication} needs. */
public interface WritingLeader {
  /** Returns whether the followers form a quorum. */
  boolean quorate();

  /** Returns whether this member is still the leader. */
  boolean leads();

  /** Returns whether lost nodes are fenced. */
  boolean fences();

  /** Returns whether all members that are not followers are known to be down. */
  boolean othersAreDown();

  /** Returns the nodes that may be running resources, which the CIB must list. */
  Set<String> nodesToRegister();

  /** Returns the members' promises to self-fence, by node name, which the CIB must store. */
  Map<String, WatchdogPromise> watchdogPromises();

  /** Returns the record of the user policies, which is stored in the CIB. */
  PolicyRecord policyRecord();

  /** Adds the entries that the leader itself maintains to a configuration. */
  void complete(Element configuration);

  /** Sends the status to the followers, showing that a change is in progress. */
  void publish();

  void note(String text);

  /** Delivers an event that results from a committed change. */
  void take(Event event);

  /** Runs a callback as soon as this member's lease is known to be valid. */
  void whenSure(Runnable work);

  /** Called after a change has been committed. */
  void committed();
}
