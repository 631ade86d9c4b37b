package io.rulemaker.scenarios.virtual;

import io.rulemaker.engine.config.FailureTimeout;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Answers the open questions of a simulation: whether an event happens, and how long it takes. The
 * same seed gives the same answers on every machine. {@link None} always gives the same answer.
 */
public class RandomChoices {
  private final SplittableRandom random;

  public RandomChoices(long seed) {
    this(new SplittableRandom(seed));
  }

  private RandomChoices(SplittableRandom random) {
    this.random = random;
  }

  /** Returns a source of its own for a part, so that it does not change the others' numbers. */
  public RandomChoices split() {
    return new RandomChoices(random.split());
  }

  /** Returns true in that many of 100 cases. */
  public boolean percent(int of100) {
    return random.nextInt(100) < of100;
  }

  /** Returns true in that many of 1000 cases. */
  public boolean permille(int of1000) {
    return random.nextInt(1000) < of1000;
  }

  /** Returns a number of a range, both ends included. */
  public int between(int low, int high) {
    return random.nextInt(low, high + 1);
  }

  /** Returns a number of a range, both ends included; small ones are the most frequent. */
  public long mostlyShort(long low, long high) {
    double share = random.nextDouble();
    return low + Math.round((high - low) * share * share * share);
  }

  /** Returns a number from 0 inclusive to 1 exclusive. */
  public double fraction() {
    return random.nextDouble();
  }

  /** Returns an element of a list. */
  public <T> T pick(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  /** Returns how long an agent takes for a task, in ms. */
  public long operationMs(String task) {
    return mostlyShort(5, task.equals("monitor") ? 400 : 3_000);
  }

  /** Returns how long a fence device takes, in ms. */
  public long fencingMs() {
    return mostlyShort(300, 4_000);
  }

  /** Returns after which time a member notices that the process of another one ended, in ms. */
  public long goneMs() {
    return between(20, 400);
  }

  /** Returns after which time a machine is up again after a reset, in ms; negative for never. */
  public long rebootMs() {
    return between(2_000, 12_000);
  }

  /** Returns after how many ms a member with this failure timeout notices another's silence. */
  public long lossMs(long timeoutMs) {
    return timeoutMs * between(40, 95) / 100;
  }

  /** Returns how long a message between two members takes, in ms. */
  public long messageMs(long slowestMs) {
    return mostlyShort(0, slowestMs);
  }

  /**
   * Always gives the likelier answer and the lowest number, and fixed times for operations and
   * losses.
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
    public long mostlyShort(long low, long high) {
      return low;
    }

    @Override
    public double fraction() {
      return 0;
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
      boolean raised = timeoutMs > FailureTimeout.DEFAULT.ms();
      return raised ? Math.max(timing.lossMs(), timeoutMs) : timing.lossMs();
    }

    @Override
    public long goneMs() {
      return timing.lossMs();
    }

    @Override
    public long rebootMs() {
      return timing.rebootMs();
    }
  }
}
