package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The agent calls in a lab, as recorded by the agents themselves and thus independent of the
 * cluster services. Checks that no action runs twice or on behalf of a superseded leader.
 */
public final class ActionLog {
  /** The actions that require quorum, and so can come from only one leader at a time. */
  private static final Set<String> NEEDS_QUORUM = Set.of("start", "promote", "migrate_to");

  private static final String NO_KEY = "-";

  private final List<Call> calls = new ArrayList<>();

  /**
   * An agent call.
   *
   * @param atUs the start time, in microseconds since the Unix epoch
   * @param boot identifies one boot of the host
   * @param intervalMs 0 for non-recurring operations
   * @param term the term of the leader that dispatched the action
   * @param key identifies the action and its transition; {@code -} if unknown
   */
  public record Call(
      long atUs,
      String host,
      String boot,
      String resource,
      String task,
      long intervalMs,
      long term,
      String key) {
    /** Parses a line returned by {@link io.rulemaker.harness.lab.LabFaults#agentCalls}. */
    public static Call read(String host, String line) {
      String[] words = line.split(" ");
      return new Call(
          Long.parseLong(words[0]),
          host,
          words[1],
          words[2],
          words[3],
          Long.parseLong(words[4]),
          Long.parseLong(words[5]),
          words[6]);
    }

    @Override
    public String toString() {
      return resource + " " + task + " on " + host + " (term " + term + ", " + key + ")";
    }
  }

  /** The number of actions checked and the violations found, one line each. */
  public record Findings(int actions, List<String> duplicates, List<String> stale) {
    public Findings {
      duplicates = List.copyOf(duplicates);
      stale = List.copyOf(stale);
    }

    boolean isSafe() {
      return duplicates.isEmpty() && stale.isEmpty();
    }
  }

  ActionLog(List<Call> calls) {
    calls.stream()
        .filter(call -> call.intervalMs() == 0 && !call.key().equals(NO_KEY))
        .sorted(Comparator.comparingLong(Call::atUs))
        .forEach(this.calls::add);
  }

  /**
   * Reads the calls made on all hosts since the given time, in ms since the Unix epoch. All hosts
   * must be powered on.
   */
  static ActionLog since(Lab lab, long sinceMs) throws LabException {
    List<Call> calls = new ArrayList<>();
    for (LabHost host : lab.plan().hosts()) {
      lab.faults().agentCalls(host.name()).stream()
          .map(line -> Call.read(host.name(), line))
          .filter(call -> call.atUs() >= sinceMs * 1000)
          .forEach(calls::add);
    }
    return new ActionLog(calls);
  }

  /** Returns the duplicate and stale-leader actions, checking the calls in order of start time. */
  Findings findings() {
    List<String> duplicates = new ArrayList<>();
    List<String> stale = new ArrayList<>();
    Map<String, Call> byKey = new HashMap<>();
    Map<String, Call> started = new HashMap<>();
    Map<String, Call> newestOnHost = new HashMap<>();
    Call newest = null;
    for (Call call : calls) {
      Call same = byKey.putIfAbsent(call.term() + " " + call.key(), call);
      if (same != null) {
        duplicates.add(call + " duplicates an earlier action: " + same);
      }
      String lifetimeKey = call.host() + " " + call.boot() + " " + call.resource();
      if (call.task().equals("stop")) {
        started.remove(lifetimeKey);
      } else if (call.task().equals("start")) {
        Call before = started.put(lifetimeKey, call);
        if (before != null && same == null) {
          duplicates.add(call + " was started and not stopped: " + before);
        }
      }
      Call newestOnThisHost = newestOnHost.get(call.host());
      if (newestOnThisHost != null && call.term() < newestOnThisHost.term()) {
        stale.add(call + " came after " + newestOnThisHost);
      } else {
        newestOnHost.put(call.host(), call);
      }
      if (NEEDS_QUORUM.contains(call.task())) {
        if (newest != null && call.term() < newest.term() && newestOnThisHost != newest) {
          stale.add(call + " came after " + newest);
        } else if (newest == null || call.term() > newest.term()) {
          newest = call;
        }
      }
    }
    return new Findings(calls.size(), duplicates, stale);
  }
}
