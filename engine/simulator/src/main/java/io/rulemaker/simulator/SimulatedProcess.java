package io.rulemaker.simulator;

import io.rulemaker.controller.port.TaskTimer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * The single thread and the timers of a service. Tasks run in order, and only while the process is
 * alive and not paused. A paused process resumes with the state that it had before the pause.
 */
final class SimulatedProcess implements TaskTimer {
  private final SimulatedMachine machine;
  private final Deque<Runnable> inbox = new ArrayDeque<>();
  private final Map<String, Timer> timers = new HashMap<>();
  private boolean alive = true;
  private boolean paused;
  private boolean stalled;
  private boolean busy;

  SimulatedProcess(SimulatedMachine machine) {
    this.machine = machine;
  }

  boolean isAlive() {
    return alive;
  }

  boolean isPaused() {
    return paused;
  }

  boolean isStalled() {
    return stalled;
  }

  void setPaused(boolean paused) {
    this.paused = paused;
  }

  /** Holds back tasks like a pause, but without effect on {@link #isPaused}. */
  void setStalled(boolean stalled) {
    this.stalled = stalled;
  }

  void exit() {
    alive = false;
    inbox.clear();
  }

  /** Queues a task to run as soon as the process is unpaused and idle. */
  void runWhenIdle(Runnable task) {
    if (alive) {
      inbox.add(task);
      runQueuedTasks();
    }
  }

  void runQueuedTasks() {
    if (busy) {
      return;
    }
    busy = true;
    while (alive && !paused && !stalled && !inbox.isEmpty()) {
      inbox.poll().run();
    }
    busy = false;
  }

  @Override
  public Timer after(long delayMs, Runnable task) {
    return machine.power().after(delayMs, () -> runWhenIdle(task));
  }

  /** Starts a timer that replaces any timer of the same name. */
  void setTimer(String name, long delayMs, Runnable task) {
    cancelTimer(name);
    Timer[] self = new Timer[1];
    Runnable fire =
        () -> {
          // The timer may have been cancelled or rescheduled in the meantime.
          if (timers.remove(name, self[0])) {
            task.run();
          }
        };
    self[0] = after(delayMs, fire);
    timers.put(name, self[0]);
  }

  void cancelTimer(String name) {
    Timer timer = timers.remove(name);
    if (timer != null) {
      timer.cancel();
    }
  }
}
