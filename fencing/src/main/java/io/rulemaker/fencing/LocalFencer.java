package io.rulemaker.fencing;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Executes the fencing actions that a leader dispatches to this node, and rejects actions from a
 * superseded leader. Not thread-safe.
 */
public final class LocalFencer {
  private final DeviceFencer devices;
  private final TaskTimer timers;
  private final Consumer<FencingFinished> results;

  private record Running(FenceNode action, Cancellation cancellation) {}

  private final List<Running> running = new CopyOnWriteArrayList<>();

  private long highestTerm;

  /**
   * Creates a fencer.
   *
   * @param results receives exactly one result for each action, on any thread
   */
  public LocalFencer(DeviceFencer devices, TaskTimer timers, Consumer<FencingFinished> results) {
    this.devices = devices;
    this.timers = timers;
    this.results = results;
  }

  /**
   * Starts fencing on a timer thread, because reading the device configuration can be slow.
   *
   * @param proposed the CIB that defines the fence devices; null to use the stored CIB
   */
  public void fence(FenceNode action, Element proposed) {
    Consumer<FencingResult> report =
        result -> results.accept(new FencingFinished(action.key(), action.request(), result));
    if (action.term() < highestTerm) {
      String reason = "the request is from a leader that was superseded in term " + highestTerm;
      report.accept(new FencingResult(FencingResult.Outcome.FAILED, reason, null));
      return;
    }
    highestTerm = action.term();
    if (proposed == null) {
      Running fencing = new Running(action, new Cancellation());
      running.add(fencing);
      Consumer<FencingResult> finish = report.andThen(result -> running.remove(fencing));
      timers.after(0, () -> devices.fence(action.request(), fencing.cancellation(), finish));
    } else {
      timers.after(0, () -> devices.fenceWith(proposed, action.request(), report));
    }
  }

  /** Asks the devices whether a node is off. The answer arrives once, on any thread. */
  public void queryPower(String node, long timeoutMs, Consumer<Boolean> off) {
    CompletableFuture<Long> begun = new CompletableFuture<>();
    begun
        .thenCompose(ms -> devices.isOff(node, ms))
        .exceptionally(problem -> false)
        .thenAccept(off);
    timers.after(0, () -> begun.complete(timeoutMs));
  }

  /** Fails any fencing of a node that is waiting for that node's watchdog or fence device. */
  public void cancelWait(String node) {
    for (Running fencing : running) {
      if (fencing.action().request().target().equals(node) && running.remove(fencing)) {
        timers.after(0, fencing.cancellation()::recordRejoin);
      }
    }
  }

  /** Fails a fencing if it is waiting for a fence device, or when it would call the next one. */
  public void withdraw(TransitionKey key) {
    for (Running fencing : running) {
      if (key.equals(fencing.action().key())) {
        timers.after(0, fencing.cancellation()::withdraw);
      }
    }
  }
}
