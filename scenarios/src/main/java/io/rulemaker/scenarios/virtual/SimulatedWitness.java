package io.rulemaker.scenarios.virtual;

import io.rulemaker.engine.control.Voters;
import io.rulemaker.engine.member.WitnessMessage.AskVote;
import io.rulemaker.engine.member.WitnessMessage.VoteAnswer;
import io.rulemaker.engine.member.voter.Witness;
import io.rulemaker.engine.member.voter.Witness.Ballot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A simulated witness on its own machine. It can be down, restart with or without its disk, have
 * high latency, and lose messages in either direction.
 */
public final class SimulatedWitness {
  private final VirtualTime time;
  private final RandomChoices chance;
  private final Trace trace;
  private final Set<String> unheard = new HashSet<>();
  private final Set<String> deaf = new HashSet<>();

  /**
   * The last holder of the vote, keyed by witness identity: a vote under a new identity does not
   * replace one under an old identity.
   */
  private final Map<String, String> holders = new HashMap<>();

  private Ballot disk;
  private Witness witness;
  private int memories;
  private long slowestMs = 20;

  SimulatedWitness(VirtualTime time, RandomChoices chance, Trace trace) {
    this.time = time;
    this.chance = chance;
    this.trace = trace;
    loseDisk();
    start();
  }

  /** Delivers a member's vote request. A response is not guaranteed. */
  void ask(String node, AskVote question, Consumer<VoteAnswer> whenAnswered) {
    after(
        () -> {
          if (witness == null || unheard.contains(node)) {
            return;
          }
          VoteAnswer answer = witness.answer(question, time.nowMs(), ballot -> disk = ballot);
          if (answer.refusal() == null) {
            holders.put(Voters.witness(answer.witness()), node);
          }
          trace.tell(
              "witness",
              () -> "is asked " + TraceText.of(question) + " and says " + TraceText.of(answer));
          after(
              () -> {
                if (!deaf.contains(node)) {
                  whenAnswered.accept(answer);
                }
              });
        });
  }

  private void after(Runnable arrival) {
    time.after(chance.messageMs(slowestMs), arrival);
  }

  /**
   * Returns whether a member is the current or most recent holder of a witness's vote.
   *
   * @param voter the identity of the witness
   */
  public boolean isHeldBy(String voter, String node) {
    return node.equals(holders.get(voter));
  }

  /** Terminates the witness process. */
  public void stop() {
    trace.tell("witness", () -> "is gone");
    witness = null;
  }

  /** Starts the witness from its persisted state, unless it is already running. */
  public void start() {
    if (witness == null) {
      trace.tell("witness", () -> "starts with " + disk);
      witness = new Witness(disk, time.nowMs());
    }
  }

  /** Erases the witness's disk, so that it has a new identity from its next start. */
  public void loseDisk() {
    disk = Ballot.blank("w" + ++memories);
  }

  /** Sets the maximum latency of a request or response, in ms. */
  public void slowestMs(long ms) {
    slowestMs = ms;
  }

  /**
   * Drops a member's requests unless {@code hears} is set, and the responses to it unless {@code
   * answers} is set.
   */
  public void cut(String node, boolean hears, boolean answers) {
    if (!hears) {
      unheard.add(node);
    }
    if (!answers) {
      deaf.add(node);
    }
  }

  /** Restores the connection between a member and the witness. */
  public void heal(String node) {
    unheard.remove(node);
    deaf.remove(node);
  }
}
