package io.rulemaker.fencing;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Effect.FenceNode;
import io.rulemaker.engine.control.Event.FencingFinished;
import io.rulemaker.engine.port.FencingResult;
import io.rulemaker.engine.port.TaskTimer;
import java.util.function.Consumer;

/**
 * Executes the fencing actions that a leader dispatches to this node, and rejects those of a
 * replaced leader. Call it from one thread at a time.
 */
public final class LocalFencer {
  private final DeviceFencer devices;
  private final TaskTimer timers;
  private final Consumer<FencingFinished> results;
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
   * @param proposed the CIB whose devices to use; null for the stored one
   */
  public void fence(FenceNode action, Element proposed) {
    Consumer<FencingResult> report =
        result -> results.accept(new FencingFinished(action.key(), action.request(), result));
    if (action.epoch() < highestTerm) {
      String reason = "rejected: the leader of term " + highestTerm + " has replaced the sender";
      report.accept(new FencingResult(FencingResult.Outcome.FAILED, reason, null));
      return;
    }
    highestTerm = action.epoch();
    if (proposed == null) {
      timers.after(0, () -> devices.fence(action.request(), report));
    } else {
      timers.after(0, () -> devices.fenceWith(proposed, action.request(), report));
    }
  }
}
