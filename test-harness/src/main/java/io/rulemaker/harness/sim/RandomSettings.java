package io.rulemaker.harness.sim;

import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.RandomChoices;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates random quorum settings and loss detection times for simulated clusters. */
final class RandomSettings {
  private RandomSettings() {}

  /**
   * Returns random quorum settings. Two members usually get {@code two_node}; other clusters
   * occasionally get less common options.
   */
  static QuorumCounter.Settings quorum(List<String> names, RandomChoices random) {
    boolean twoNode = names.size() == 2 && random.percent(80);
    boolean majority = names.size() > 1 && !twoNode;
    boolean waitForAll = twoNode || majority && random.percent(15);
    boolean tieBreaker = majority && random.percent(20);
    long windowMs = majority && random.percent(20) ? random.between(1_000, 10_000) : 0;
    boolean downscale = majority && random.percent(20);
    Map<String, Integer> votes = new TreeMap<>();
    names.forEach(name -> votes.put(name, 1));
    return new QuorumCounter.Settings(
        votes, twoNode, waitForAll, tieBreaker, null, windowMs, downscale);
  }

  /** Returns a random initial loss detection time, most often 1 s or the default. */
  static LossDetection initialTimeout(RandomChoices random) {
    // With a short time, more of the random faults last long enough to cause a failover.
    if (random.percent(40)) {
      return new LossDetection(1_000);
    }
    return random.percent(40) ? LossDetection.DEFAULT : anyTimeout(random);
  }

  /** Returns a random loss detection time between 0.5 and 10 seconds. */
  static LossDetection anyTimeout(RandomChoices random) {
    return new LossDetection(
        random.percent(15) ? random.between(5, 9) * 100L : random.between(1, 10) * 1_000L);
  }
}
