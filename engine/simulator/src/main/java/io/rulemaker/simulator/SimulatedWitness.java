package io.rulemaker.simulator;

import io.rulemaker.controller.Voters;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.membership.voter.Witness;
import io.rulemaker.membership.voter.Witness.WitnessState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A simulated witness on its own machine. The witness can be down, restart with or without its
 * disk, have high latency, and lose messages in either direction.
 */
public final class SimulatedWitness {
  private final VirtualCluster cluster;
  private final VirtualTime time;
  private final RandomChoices random;
  private final Trace trace;
  private final Set<String> inboundBlocked = new HashSet<>();
  private final Set<String> outboundBlocked = new HashSet<>();

  /**
   * The member that most recently received the vote, by witness identity. A witness gets a new
   * identity when its disk is wiped.
   */
  private final Map<String, String> holders = new HashMap<>();

  private WitnessState disk;
  private Witness witness;
  private int diskGeneration;
  private long slowestMs = 20;

  SimulatedWitness(VirtualCluster cluster, RandomChoices random) {
    this.cluster = cluster;
    this.time = cluster.time();
    this.random = random;
    this.trace = cluster.trace();
    wipeDisk();
    start();
  }

  /** Delivers a member's vote request. A response is not guaranteed. */
  void ask(String node, WitnessVoteRequest request, Consumer<WitnessVoteResponse> whenAnswered) {
    afterLatency(
        () -> {
          if (witness != null && !inboundBlocked.contains(node)) {
            respond(node, request, whenAnswered);
          }
        });
  }

  private void respond(
      String node, WitnessVoteRequest request, Consumer<WitnessVoteResponse> whenAnswered) {
    WitnessVoteResponse response =
        witness.response(request, time.runningMs(), state -> disk = state);
    if (response.refusal() == null) {
      holders.put(Voters.witness(response.witness()), node);
    }
    cluster.notifyWatchers(watcher -> watcher.witnessResponded(request, response));
    trace.log(
        "witness",
        () ->
            "received %s and responded %s"
                .formatted(TraceFormatter.of(request), TraceFormatter.of(response)));
    afterLatency(
        () -> {
          if (!outboundBlocked.contains(node)) {
            whenAnswered.accept(response);
          }
        });
  }

  private void afterLatency(Runnable arrival) {
    time.after(random.messageLatencyMs(slowestMs), arrival);
  }

  /** Returns whether the witness named {@code voter} last granted its vote to the given member. */
  public boolean isHeldBy(String voter, String node) {
    return node.equals(holders.get(voter));
  }

  public void stop() {
    trace.log("witness", () -> "stopped");
    witness = null;
  }

  /** Starts the witness from its persisted state, unless it is already running. */
  public void start() {
    if (witness == null) {
      trace.log("witness", () -> "started with " + disk);
      witness = new Witness(disk, time.runningMs());
    }
  }

  /** Erases the witness's disk, so that it has a new identity from its next start. */
  public void wipeDisk() {
    disk = WitnessState.blank("w" + ++diskGeneration);
  }

  /** Sets the maximum latency of a request or response, in ms. */
  public void slowestMs(long ms) {
    slowestMs = ms;
  }

  /**
   * Drops a member's requests to the witness if {@code receives} is false, and the witness's
   * responses if {@code answers} is false.
   */
  public void cut(String node, boolean receives, boolean answers) {
    if (!receives) {
      inboundBlocked.add(node);
    }
    if (!answers) {
      outboundBlocked.add(node);
    }
  }

  /** Restores the connection between a member and the witness. */
  public void heal(String node) {
    inboundBlocked.remove(node);
    outboundBlocked.remove(node);
  }
}
