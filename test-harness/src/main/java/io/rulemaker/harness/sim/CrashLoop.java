package io.rulemaker.harness.sim;

import io.rulemaker.scenarios.virtual.RandomChoices;
import io.rulemaker.scenarios.virtual.SimulatedMachine;

/**
 * A service that dies soon after each start, and that the service manager restarts.
 *
 * @param untilMs the virtual time after which the service no longer dies
 */
record CrashLoop(SimulatedMachine machine, RandomChoices chance, long untilMs) {
  /** Kills the service, and schedules its restart and the next crash. */
  void crash() {
    if (machine.cluster().time().nowMs() >= untilMs || !machine.serves()) {
      return;
    }
    machine.kill();
    int downMs = chance.between(100, 2_000);
    machine.power().after(downMs, machine::start);
    machine.power().after(downMs + chance.between(100, 4_000), this::crash);
  }
}
