package io.rulemaker.fencing;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Executes the fencing actions that a leader dispatches to this node, and rejects actions from a
 * superseded leader. Not thread-safe.
 */
public final class LocalFencer {
  private final DeviceFencer devices;
  private final TaskTimer timers;
  private final Consumer<FencingFinished> results;

  /** For each fencing target, a future that completes when the node rejoins. */
  private final Map<String, CompletableFuture<Void>> rejoins = new ConcurrentHashMap<>();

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
      CompletableFuture<Void> rejoined =
          rejoins.computeIfAbsent(action.request().target(), node -> new CompletableFuture<>());
      timers.after(0, () -> devices.fence(action.request(), rejoined, report));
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
    CompletableFuture<Void> rejoined = rejoins.remove(node);
    if (rejoined != null) {
      timers.after(0, () -> rejoined.complete(null));
    }
  }
}
