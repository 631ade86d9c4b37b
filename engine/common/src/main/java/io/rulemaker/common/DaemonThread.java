package io.rulemaker.common;

/** A daemon thread, which does not prevent the JVM from exiting. */
public final class DaemonThread extends Thread {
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

  /** Waits at most {@code ms} for the thread to terminate. Returns early if interrupted. */
  public void await(long ms) {
    try {
      join(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
