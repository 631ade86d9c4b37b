package io.rulemaker.harness.mutation;

import io.rulemaker.harness.sim.ClusterShape;
import io.rulemaker.harness.sim.DisturbanceRun;
import io.rulemaker.harness.sim.LivenessRun;
import io.rulemaker.harness.sim.PlanRun;
import io.rulemaker.harness.sim.SimulationRun;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The simulation of one seed, and the entry point into a mutant's class loader. Its signatures use
 * only JDK types, because each loader has its own copy of the simulator's types.
 */
public record SeedRun(long seed, String run, boolean witness, boolean executors, String bus) {
  static SeedRun of(Mutant mutant, long seed) {
    return new SeedRun(seed, mutant.run(), mutant.witness(), mutant.executors(), mutant.bus());
  }

  /** Returns the violation, or null if the seed passes. A null {@code trace} disables tracing. */
  public String problem(Consumer<String> trace) {
    ClusterShape.Bus only =
        bus == null ? null : ClusterShape.Bus.valueOf(bus.toUpperCase(Locale.ROOT));
    ClusterShape shape = new ClusterShape(witness, executors, only);
    return switch (run) {
      case "liveness" -> LivenessRun.run(seed, shape, trace).problem();
      case "disturbances" -> DisturbanceRun.run(seed, shape, trace).problem();
      case "plans" -> PlanRun.run(seed, trace).problem();
      default -> SimulationRun.run(seed, shape, trace).problem();
    };
  }

  /** Calls {@link #problem} with the classes of another loader. */
  String problemIn(ClassLoader loader, Consumer<String> trace) {
    try {
      Class<?> type = loader.loadClass(SeedRun.class.getName());
      Object copy = type.getConstructors()[0].newInstance(seed, run, witness, executors, bus);
      return (String) type.getMethod("problem", Consumer.class).invoke(copy, trace);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "cannot simulate seed " + seed + ": " + Objects.requireNonNullElse(e.getCause(), e), e);
    }
  }
}
