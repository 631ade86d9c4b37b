package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.executor.AwaitedExecutors;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The executors that are registered with a leader, and those that were up and are still awaited.
 */
final class RegisteredExecutors {
  private final Core core;
  private final AwaitedExecutors awaited;
  private final Map<String, String> instances = new TreeMap<>();

  /** Creates an instance with the awaited executors and no registered ones. */
  RegisteredExecutors(Core core, AwaitedExecutors awaited) {
    this.core = core;
    this.awaited = awaited;
  }

  AwaitedExecutors awaited() {
    return awaited;
  }

  /** Registers an executor; returns the instance previously registered for its node, or null. */
  String add(String node, String instance) {
    return instances.put(node, instance);
  }

  void remove(String node) {
    instances.remove(node);
  }

  /** Returns the names of the registered executors. */
  Collection<String> names() {
    return Collections.unmodifiableSet(instances.keySet());
  }

  boolean has(String node) {
    return instances.containsKey(node);
  }

  /** Returns the instance registered for a node, or null if there is none. */
  String instance(String node) {
    return instances.get(node);
  }

  /** Returns whether an executor is neither connected nor awaited. */
  boolean isAway(String node) {
    return !isExecutorConnected(node) && !awaited.has(node);
  }

  /** Returns whether an executor is connected, whether or not it has registered. */
  boolean isExecutorConnected(String node) {
    return has(node) || core.executors().contains(node);
  }

  /** Returns whether an executor is awaited and not connected yet. */
  boolean isUnseen(String node) {
    return awaited.has(node) && !core.executors().contains(node);
  }
}
