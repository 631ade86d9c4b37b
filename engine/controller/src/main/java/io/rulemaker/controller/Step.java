package io.rulemaker.controller;

import java.util.ArrayList;
import java.util.List;

/** One step of the controller: its time and the effects collected so far. */
final class Step {
  private final long nowMs;
  private final List<Effect> effects = new ArrayList<>();

  Step(long nowMs) {
    this.nowMs = nowMs;
  }

  long nowMs() {
    return nowMs;
  }

  long nowSeconds() {
    return Math.floorDiv(nowMs, 1000L);
  }

  void add(Effect effect) {
    effects.add(effect);
  }

  Effects effects() {
    return new Effects(effects);
  }
}
