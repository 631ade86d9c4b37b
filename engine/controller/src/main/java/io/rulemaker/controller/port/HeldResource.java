package io.rulemaker.controller.port;

import io.rulemaker.cib.value.Require;
import java.util.List;
import java.util.stream.Stream;

/**
 * An entry in a node's durable record of what it may be running.
 *
 * @param origin the operation that started, reloaded, found or failed to check the instance
 * @param former the earlier origins that a probe has replaced while both were active, newest first.
 *     Only a stop shows whether they describe the same service.
 */
public record HeldResource(Hold hold, OperationRequest origin, List<OperationRequest> former) {
  public HeldResource {
    Require.present(hold, "hold");
    Require.present(origin, "origin");
    former = Require.copyOrEmpty(former, "former");
  }

  public HeldResource(Hold hold, OperationRequest origin) {
    this(hold, origin, List.of());
  }

  public HeldResource with(Hold other) {
    return new HeldResource(other, origin, former);
  }

  /** Returns this entry after a probe has found the instance active with another definition too. */
  public HeldResource adopting(OperationRequest probe) {
    var older = former.stream().filter(each -> !each.isFor(probe));
    return new HeldResource(hold, probe, Stream.concat(Stream.of(origin), older).toList());
  }

  /** Returns this entry with the newest former origin in place of the current one. */
  public HeldResource reverted() {
    return new HeldResource(hold, former.get(0), former.subList(1, former.size()));
  }

  /** Returns whether the instance was started or found, so that its parameters are known. */
  public boolean wasStarted() {
    return hold.state() != Hold.State.SUSPECTED || origin.type().isActivating();
  }
}
