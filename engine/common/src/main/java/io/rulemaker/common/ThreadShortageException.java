package io.rulemaker.common;

import java.util.concurrent.RejectedExecutionException;

/** Thrown when the host cannot create a thread. A later attempt may succeed. */
public final class ThreadShortageException extends RejectedExecutionException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception from the error with which the JVM reports the shortage. */
  public ThreadShortageException(String thread, OutOfMemoryError cause) {
    super("cannot create thread '" + thread + "': the host is out of threads or memory", cause);
  }
}
