package io.rulemaker.simulator;

import io.rulemaker.controller.port.Clock;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Logs the events of a simulation as lines. Nothing is formatted if there is no listener. */
public final class Trace {
  private final Clock clock;
  private final long startMs;
  private final Consumer<String> lines;

  /** Creates a trace, which is disabled if {@code lines} is null. */
  public Trace(Clock clock, Consumer<String> lines) {
    this.clock = clock;
    this.startMs = clock.nowMs();
    this.lines = lines;
  }

  /** Returns the time since the start of the simulation, in ms. */
  public long sinceStartMs() {
    return clock.nowMs() - startMs;
  }

  /** Logs an event that occurred in the component {@code who}. */
  public void log(String who, Supplier<String> what) {
    if (lines != null) {
      lines.accept(
          String.format(Locale.ROOT, "%9.3f  %-8s %s", sinceStartMs() / 1000.0, who, what.get()));
    }
  }
}
