package io.rulemaker.controller;

import io.rulemaker.controller.Effect.Decided;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.LetLeave;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Effect.TransitionEnded;
import io.rulemaker.controller.Effect.WriteConfiguration;
import java.util.List;

/**
 * The effects of a step, in order. A configuration is written before any later effect is executed.
 */
public record Effects(List<Effect> all) {

  public Effects {
    all = List.copyOf(all);
  }

  /** Returns the operations to perform. */
  public List<PerformOperation> actions() {
    return of(PerformOperation.class);
  }

  /** Returns the fencing requests. */
  public List<FenceNode> fencings() {
    return of(FenceNode.class);
  }

  /** Returns the permissions for nodes to leave. */
  public List<LetLeave> leaves() {
    return of(LetLeave.class);
  }

  /** Returns the configurations to persist. */
  public List<WriteConfiguration> writes() {
    return of(WriteConfiguration.class);
  }

  /** Returns the reports of computed transitions. */
  public List<Decided> decisions() {
    return of(Decided.class);
  }

  /** Returns the reports of ended transitions. */
  public List<TransitionEnded> endings() {
    return of(TransitionEnded.class);
  }

  private <E extends Effect> List<E> of(Class<E> kind) {
    return all.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
