package io.rulemaker.harness.lab.compare;

import java.util.List;

/** The size of a cluster with many resources. */
record ScaleCase(int nodes, int resources) {
  static final List<ScaleCase> ALL =
      List.of(
          new ScaleCase(3, 100),
          new ScaleCase(3, 300),
          new ScaleCase(3, 1000),
          new ScaleCase(16, 300));

  String title() {
    return nodes + " nodes, " + resources + " resources";
  }

  /** Returns the benchmarks for Rulemaker and for Pacemaker, in that order. */
  List<ScaleBenchmark> benchmarks() {
    return List.of(
        new ScaleBenchmark(this, Contender.RULEMAKER),
        new ScaleBenchmark(this, Contender.PACEMAKER));
  }
}
