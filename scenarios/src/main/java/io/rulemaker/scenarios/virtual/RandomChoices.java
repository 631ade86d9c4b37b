package io.rulemaker.scenarios.virtual;

import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The source of all random choices in a simulation: whether an event happens and how long it takes.
 * The same seed gives the same choices on every machine. {@link None} makes fixed choices.
 */
public class RandomChoices {
  private final SplittableRandom random;

  public RandomChoices(long seed) {
    this(new SplittableRandom(seed));
  }

  private RandomChoices(SplittableRandom random) {
    this.random = random;
  }

  /**
   * Returns an independent random source, so that the choices of one component do not affect those
   * of another.
   */
  public RandomChoices split() {
    return new RandomChoices(random.split());
  }

  /** Returns true with the given probability in percent. */
  public boolean percent(int of100) {
    return random.nextInt(100) < of100;
  }

  /** Returns true with the given probability per thousand. */
  public boolean permille(int of1000) {
    return random.nextInt(1000) < of1000;
  }

  /** Returns a random number in an inclusive range. */
  public int between(int low, int high) {
    return random.nextInt(low, high + 1);
  }

  /** Returns a random number in an inclusive range, biased toward small values. */
  public long skewedLow(long low, long high) {
    double share = random.nextDouble();
    return low + Math.round((high - low) * share * share * share);
  }

  /**
   * Returns the fraction of {@code pcmk_delay_max}, from 0 to 1, that a machine waits before
   * fencing.
   */
  public double fencingDelayShare(boolean isFirstMachine) {
    return random.nextDouble();
  }

  public <T> T pick(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  /** Returns how long an agent takes for a task, in ms. */
  public long operationMs(String task) {
    return skewedLow(5, task.equals("monitor") ? 400 : 3_000);
  }

  /** Returns how long a fence device takes to switch the power, in ms. */
  public long fencingMs() {
    return skewedLow(300, 4_000);
  }

  /** Returns how long a member takes to detect that another member's process has exited, in ms. */
  public long exitDetectionMs() {
    return between(20, 400);
  }

  /** Returns how long a machine takes to boot after a reset, in ms; negative if it stays off. */
  public long rebootMs() {
    return between(2_000, 12_000);
  }

  /**
   * Returns how long a member with the given loss detection time takes to detect an unresponsive
   * peer, in ms.
   */
  public long lossMs(long timeoutMs) {
    return timeoutMs * between(40, 95) / 100;
  }

  /** Returns how long a message between two members takes, in ms. */
  public long messageLatencyMs(long slowestMs) {
    return skewedLow(0, slowestMs);
  }

  /**
   * A non-random source that always picks the likelier outcome and the lowest number, and uses
   * fixed durations for operations and failure detection.
   */
  public static class None extends RandomChoices {
    private final Timing timing;

    public None(Timing timing) {
      super((SplittableRandom) null);
      this.timing = timing;
    }

    @Override
    public RandomChoices split() {
      return this;
    }

    @Override
    public boolean percent(int of100) {
      return of100 >= 50;
    }

    @Override
    public boolean permille(int of1000) {
      return of1000 >= 500;
    }

    @Override
    public int between(int low, int high) {
      return low;
    }

    @Override
    public long skewedLow(long low, long high) {
      return low;
    }

    @Override
    public double fencingDelayShare(boolean isFirstMachine) {
      // Equal delays would cause the fence race that the random delay exists to prevent.
      return isFirstMachine ? 0 : 1;
    }

    @Override
    public <T> T pick(List<T> list) {
      return list.get(0);
    }

    @Override
    public long operationMs(String task) {
      return timing.of(task);
    }

    @Override
    public long fencingMs() {
      return timing.fencingMs();
    }

    @Override
    public long lossMs(long timeoutMs) {
      boolean raised = timeoutMs > LossDetection.DEFAULT.ms();
      return raised ? Math.max(timing.lossMs(), timeoutMs) : timing.lossMs();
    }

    @Override
    public long exitDetectionMs() {
      return timing.lossMs();
    }

    @Override
    public long rebootMs() {
      return timing.rebootMs();
    }
  }
}
