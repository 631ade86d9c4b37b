package io.rulemaker.membership.leader.executors;

import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.election.Takeover;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The executors that are registered with a leader, and those that it is still waiting for. */
public final class RegisteredExecutors {
  private final MemberView view;
  private final AwaitedExecutors awaited;
  private final Map<String, String> instances = new TreeMap<>();

  /**
   * The executors that were lost under this leader or an earlier leader and have not registered
   * since.
   */
  private final Set<String> lost = new HashSet<>();

  public RegisteredExecutors(MemberView view, Takeover start) {
    this.view = view;
    this.awaited = new AwaitedExecutors(start.registeredExecutors());
    lost.addAll(start.lostExecutors());
    start.acknowledgedExecutorReports().forEach(report -> lost.add(report.node()));
    lost.removeAll(view.executors());
  }

  public AwaitedExecutors awaited() {
    return awaited;
  }

  /** Registers an executor. Returns the instance previously registered for its node, or null. */
  public String add(String node, String instance) {
    return instances.put(node, instance);
  }

  public void remove(String node) {
    instances.remove(node);
    recordLost(node);
  }

  public void recordLost(String node) {
    lost.add(node);
  }

  /** Clears an executor's lost mark. Returns true if the executor was marked as lost. */
  public boolean clearLost(String node) {
    return lost.remove(node);
  }

  /** Returns the executors that were lost and have reconnected, but not registered. */
  public List<String> reconnected() {
    return lost.stream().filter(node -> view.executors().contains(node) && !has(node)).toList();
  }

  public Collection<String> names() {
    return Collections.unmodifiableSet(instances.keySet());
  }

  public boolean has(String node) {
    return instances.containsKey(node);
  }

  /** Returns the instance registered for a node, or null if there is none. */
  public String instance(String node) {
    return instances.get(node);
  }

  /** Returns whether an executor is neither connected nor awaited. */
  public boolean isAbsent(String node) {
    return !isExecutorConnected(node) && !awaited.has(node);
  }

  /** Returns whether an executor is connected, whether or not it has registered. */
  public boolean isExecutorConnected(String node) {
    return has(node) || view.executors().contains(node);
  }

  /** Returns whether an executor is awaited and not connected yet. */
  public boolean isUnseen(String node) {
    return awaited.has(node) && !view.executors().contains(node);
  }
}
