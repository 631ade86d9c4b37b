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
 * A witness on a machine of its own. It may be down, restart with or without its disk, and be far
 * away, and messages from and to it may be lost.
 */
public final class SimulatedWitness {
  private final VirtualTime time;
  private final RandomChoices chance;
  private final Trace trace;
  private final Set<String> unheard = new HashSet<>();
  private final Set<String> deaf = new HashSet<>();

  /**
   * The last holder of the vote, by the witness's identity: a new identity gives no vote to others.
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

  /** Passes the question of a member; the answer may never come. */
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
   * Returns whether a member has the vote of a witness, or had it last.
   *
   * @param voter the identity of the witness
   */
  public boolean isHeldBy(String voter, String node) {
    return node.equals(holders.get(voter));
  }

  /** Ends the process. */
  public void stop() {
    trace.tell("witness", () -> "is gone");
    witness = null;
  }

  /** Starts the witness with the content of its disk, if it does not run. */
  public void start() {
    if (witness == null) {
      trace.tell("witness", () -> "starts with " + disk);
      witness = new Witness(disk, time.nowMs());
    }
  }

  /** Deletes its disk: from its next start on it has another identity. */
  public void loseDisk() {
    disk = Ballot.blank("w" + ++memories);
  }

  /** Sets the longest time that a question or an answer takes, in ms. */
  public void slowestMs(long ms) {
    slowestMs = ms;
  }

  /** Drops the questions of a member, or the answers to it. */
  public void cut(String node, boolean hears, boolean answers) {
    if (!hears) {
      unheard.add(node);
    }
    if (!answers) {
      deaf.add(node);
    }
  }

  /** Connects a member with the witness again. */
  public void heal(String node) {
    unheard.remove(node);
    deaf.remove(node);
  }
}
