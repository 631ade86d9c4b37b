package io.rulemaker.fencing;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Detects that a fence agent would report success without affecting its target. */
@FunctionalInterface
public interface FencingPrecondition {
  /** A precondition that always holds, so the result of every agent is trusted. */
  FencingPrecondition NONE =
      (device, target) -> CompletableFuture.completedFuture(Optional.empty());

  /** Returns why a device cannot fence a node, or empty if the precondition holds. */
  CompletableFuture<Optional<String>> violation(FenceDevice device, String target);
}
