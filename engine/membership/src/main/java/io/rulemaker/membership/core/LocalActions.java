package io.rulemaker.membership.core;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Holdings;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.status.StatusReplica;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The actions that this member has not finished yet. */
public final class LocalActions {
  private final Outbox out;
  private final MemberView view;
  private final StatusReplica replica;
  private final DuplicateFilter received = new DuplicateFilter();
  private final Set<String> pendingKeys = new HashSet<>();
  private final Holdings holdings = new Holdings();
  private final List<StartedFencing> fencings = new ArrayList<>();

  /**
   * A fencing in progress, with the service instance that ran on the target when it began (null if
   * unknown).
   */
  private record StartedFencing(FenceNode action, @Nullable String instance) {}

  public LocalActions(Outbox out, MemberView view, StatusReplica replica) {
    this.out = out;
    this.view = view;
    this.replica = replica;
  }

  /** Returns whether an action is new. Each is either performed or rejected, and only once. */
  public boolean receive(PerformOperation action) {
    return received.isNew(action);
  }

  /** Passes an action to the resource agents, unless it is a duplicate. */
  public void perform(PerformOperation action) {
    if (receive(action)) {
      pendingKeys.add(action.key().toString());
      holdings.begin(action);
      out.add(new MemberOutput.Perform(action));
    }
  }

  /**
   * Passes an action to the fencer, which uses the devices of the proposed CIB, or of the stored
   * CIB if {@code proposed} is null. Ignores a duplicate.
   */
  public void fence(FenceNode action, @Nullable Element proposed) {
    if (!received.isNew(action)) {
      return;
    }
    fencings.add(new StartedFencing(action, view.instanceOf(action.request().target())));
    out.add(new MemberOutput.Fence(action, proposed));
  }

  /**
   * Records the result of an action. Every action gets a result, even a recurring operation that is
   * cancelled before its first run.
   *
   * @return the service instance that a fencing targeted; null if it is unknown or the action is
   *     not a fencing
   */
  public @Nullable String finish(Event event) {
    if (event instanceof Event.OperationFinished result) {
      pendingKeys.remove(result.key().toString());
      holdings.finish(result);
    } else if (event instanceof Event.FencingFinished result) {
      for (StartedFencing started : fencings) {
        if (Objects.equals(started.action().key(), result.key())
            && started.action().request().equals(result.request())) {
          fencings.remove(started);
          return started.instance();
        }
      }
    }
    return null;
  }

  /** Returns the resources that may be active on this node. */
  public Holdings holdings() {
    return holdings;
  }

  public List<String> pendingKeys() {
    return List.copyOf(pendingKeys);
  }

  /**
   * Returns whether no leader can have started a resource on this node: the node has never received
   * the cluster status and has no pending actions.
   */
  public boolean runsNothing() {
    return replica.term() == 0 && pendingKeys.isEmpty();
  }
}
