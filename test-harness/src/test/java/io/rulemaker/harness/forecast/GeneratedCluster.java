package io.rulemaker.harness.forecast;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.scenarios.StepAction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A small random cluster of two to five members.
 *
 * @param degradation the failures that it has already had; they leave it a quorum
 */
record GeneratedCluster(String cib, List<StepAction> degradation) {

  static GeneratedCluster of(long seed) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    List<String> nodes =
        new ArrayList<>(
            IntStream.rangeClosed(1, 2 + random.nextInt(4)).mapToObj(i -> "n" + i).toList());
    Element cib = SmallClusters.cib(seed, nodes, random.nextInt(8) > 0);
    if (random.nextInt(4) == 0) {
      SmallClusters.set(cib, "no-quorum-policy", random.nextBoolean() ? "freeze" : "demote");
    }
    if (random.nextInt(4) == 0) {
      cib.findAll(each -> "stonith".equals(each.get("class")))
          .forEach(device -> device.set("type", "fence_ipmilan"));
    }
    Collections.shuffle(nodes, random);
    int tolerated = Math.max(1, (nodes.size() - 1) / 2);
    List<StepAction> degradation = new ArrayList<>();
    for (String node : nodes.subList(0, random.nextInt(tolerated + 1))) {
      degradation.add(
          random.nextInt(4) == 0
              ? new StepAction.SetNodeAttribute(List.of(node), "standby", "on")
              : new StepAction.LoseNodes(List.of(node)));
    }
    return new GeneratedCluster(CibWriter.write(cib), degradation);
  }
}
