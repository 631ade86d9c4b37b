package io.rulemaker.analysis.survive;

/** Receives the progress of a {@link FailureReport}, from any thread but one call at a time. */
@FunctionalInterface
public interface Progress {
  Progress NONE = (done, total) -> {};

  /** Called whenever a forecast is complete. */
  void advanced(int done, int total);

  /** Returns a thread-safe task that reports the completion of one more of all forecasts. */
  default Runnable counter(int total) {
    return new Runnable() {
      private int done;

      @Override
      public synchronized void run() {
        advanced(++done, total);
      }
    };
  }
}
