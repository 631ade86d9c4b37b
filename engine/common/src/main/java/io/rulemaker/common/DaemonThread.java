package io.rulemaker.common;

import java.io.IOException;

/** A daemon thread, which does not prevent the JVM from exiting. */
public final class DaemonThread extends Thread {
  private volatile boolean vital;

  /** Creates a thread without starting it. */
  public DaemonThread(Runnable task, String name) {
    super(task, name);
    setDaemon(true);
  }

  /** Creates and starts a thread. */
  public static DaemonThread begin(Runnable task, String name) {
    DaemonThread thread = new DaemonThread(task, name);
    thread.start();
    return thread;
  }

  /** Like {@link #begin}, for a thread whose connection or process fails without it. */
  public static void beginOrFail(Runnable task, String name) throws IOException {
    try {
      begin(task, name);
    } catch (ThreadShortageException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Marks this thread as one without which the node service must exit. */
  public DaemonThread vital() {
    vital = true;
    return this;
  }

  public boolean isVital() {
    return vital;
  }

  /**
   * Starts the thread. A shortage is an exception rather than an error, so that it fails only the
   * task that needs the thread.
   *
   * @throws ThreadShortageException if the host cannot create it
   */
  @Override
  public synchronized void start() {
    try {
      super.start();
    } catch (OutOfMemoryError e) {
      throw new ThreadShortageException(getName(), e);
    }
  }

  /** Waits at most {@code ms} for the thread to terminate. Returns early if interrupted. */
  public void await(long ms) {
    try {
      join(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
