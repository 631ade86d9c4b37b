package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.PolicyRecord;
import io.rulemaker.engine.control.PolicyRecord.SetAside;
import io.rulemaker.engine.member.core.Core;
import java.util.Collection;
import java.util.Set;

/**
 * Chooses the operator's policies that a leader decides with: the newest set with which no decision
 * failed. A failed set is tried again after a pause, which doubles with each failure: the cause may
 * have been the value of an attribute, a slow machine or a loss of power, and not the policies.
 */
public final class PolicyChoice {
  /** The pause after the first failure of a set, in ms. */
  public static final long PAUSE_MS = 10 * 60_000;

  /** The pause if the leader's service ended over a decision, in ms: a trial may cost a node. */
  static final long LONG_PAUSE_MS = 24 * 60 * 60_000;

  private static final int MOST_DOUBLINGS = 10;

  /** How many failures of a set a clean-up by an operator ends early. */
  private static final int MOST_TRIALS = 3;

  private final Core core;
  private PolicyRecord known;

  /**
   * Begins with what earlier leaders found out.
   *
   * @param cib the configuration
   * @param alive the instances that are known to run
   */
  PolicyChoice(Core core, Element cib, Set<String> alive) {
    this.core = core;
    this.known = PolicyRecord.of(cib);
    if (known.tried() != null && !alive.contains(known.triedBy())) {
      setAside(known.tried(), LONG_PAUSE_MS, "the leader was lost while it decided with them");
    }
  }

  /** The record of these policies, to be replicated. */
  PolicyRecord known() {
    return known;
  }

  /** The set to decide with; null for the built-in policies alone. */
  String next() {
    for (String policies : core.policySets()) {
      SetAside failure = known.setAside(policies);
      if (policies.isEmpty()) {
        return null; // the operator removed all policies
      }
      if (failure == null || failure.untilMs() <= core.wallMs()) {
        return policies;
      }
    }
    return null;
  }

  /**
   * Notes whether a member can use the policies of the configuration.
   *
   * @param problem why it cannot; null if it can
   */
  void usableBy(String node, String problem) {
    known = known.usableBy(node, problem);
  }

  /** Forgets which policies other members can use, because only these are in touch. */
  void nobodyElse(Collection<String> members) {
    for (String node : known.unusableBy().keySet()) {
      if (!members.contains(node)) {
        known = known.usableBy(node, null);
      }
    }
  }

  /** Notes that a decision begins. */
  void begins(String policies) {
    if (policies != null && !policies.equals(known.good())) {
      known = known.trying(policies, core.settings.instance());
    }
  }

  /** Notes that a decision takes long, since it may end this service. */
  void lasts(String policies) {
    if (policies != null) {
      known = known.trying(policies, core.settings.instance());
    }
  }

  /** Notes that a decision was made. */
  void decided(String policies) {
    known = known.decided(policies);
    String newest = core.policySets().isEmpty() ? null : core.policySets().get(0);
    if (newest != null && newest.equals(policies == null ? "" : policies)) {
      known = known.corrected(policies);
    }
  }

  /**
   * Tries the newest set again, because the operator cleaned up. A set that has failed often has to
   * wait nevertheless: a script that cleans up all the time would keep the cluster from deciding.
   */
  void tryAgain() {
    SetAside last = core.policySets().isEmpty() ? null : known.setAside(core.policySets().get(0));
    if (last != null && last.times() <= MOST_TRIALS) {
      known = known.failed(new SetAside(last.policies(), last.times(), core.wallMs(), last.why()));
    }
  }

  /**
   * Notes that a decision failed.
   *
   * @return whether the operator has to be told
   */
  boolean failed(String policies, String why) {
    if (policies != null) {
      setAside(policies, PAUSE_MS, why);
      return true;
    }
    String before = known.undecided();
    known = known.undecided(why);
    return !known.undecided().equals(before);
  }

  private void setAside(String policies, long pauseMs, String why) {
    SetAside before = known.setAside(policies);
    int times = before == null ? 0 : before.times();
    long untilMs = core.wallMs() + (pauseMs << Math.min(times, MOST_DOUBLINGS));
    known = known.failed(new SetAside(policies, times + 1, untilMs, why));
  }
}
