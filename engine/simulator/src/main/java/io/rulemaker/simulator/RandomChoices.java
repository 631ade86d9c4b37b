package io.rulemaker.simulator;

import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The source of all random choices in a simulation: whether an event happens and how long it takes.
 * The same seed gives the same choices on every machine. {@link None} makes fixed choices.
 */
public class RandomChoices {
  /** The upper limit of {@link #fencingMs}. */
  public static final long MAX_FENCING_MS = 4_000;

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
    return skewedLow(300, MAX_FENCING_MS);
  }

  /** Returns how long a machine takes to boot after a reset, in ms; negative if it stays off. */
  public long rebootMs() {
    return between(2_000, 12_000);
  }

  /** Returns the loss detection time of the nodes if the configuration sets none. */
  public LossDetection lossDetection() {
    return LossDetection.DEFAULT;
  }

  /**
   * Returns how long after a peer has fallen silent the bus reports it as lost, in ms. The bus
   * counts from the last heartbeat, which came a little earlier.
   */
  public long lossMs(LossDetection timeout) {
    return timeout.ms() - between(0, (int) (timeout.ms() - timeout.toleratedMs()) / 2);
  }

  /** Returns how long a message between two members takes, in ms. */
  public long messageLatencyMs(long slowestMs) {
    return skewedLow(0, slowestMs);
  }

  /** Returns how long a large message takes to decode, in ms. Some outlast a heartbeat interval. */
  public long decodingMs(LossDetection timeout) {
    return skewedLow(0, percent(10) ? Math.min(1_000, timeout.leaseMs() / 2) : 10);
  }

  /**
   * A non-random source that always picks the likelier outcome and the lowest number, and uses
   * fixed durations for operations and failure detection.
   */
  public static class None extends RandomChoices {
    /** A shorter {@link Timing#lossMs} speeds up only the bus, not the member protocol. */
    private static final long MIN_FIXED_LOSS_DETECTION_MS = 1_000;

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
    public LossDetection lossDetection() {
      return new LossDetection(Math.max(timing.lossMs(), MIN_FIXED_LOSS_DETECTION_MS));
    }

    @Override
    public long lossMs(LossDetection timeout) {
      return timeout.equals(lossDetection()) ? timing.lossMs() : timeout.ms();
    }

    @Override
    public long rebootMs() {
      return timing.rebootMs();
    }
  }
}
