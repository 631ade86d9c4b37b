package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.request.Orderings;
import java.util.ArrayList;
import java.util.List;

/**
 * Orders fencing and shutdown actions relative to each other (F-17). The designated controller is
 * fenced or shut down last, because it must execute the other actions.
 */
final class FenceSerialization {
  private final Cluster cluster;

  /**
   * The fencing actions for nodes other than the designated controller. Holds only the latest
   * action unless fencing is concurrent.
   */
  private final List<Action> fencings = new ArrayList<>();

  private final List<Action> shutdowns = new ArrayList<>();
  private Action controllerAction;

  FenceSerialization(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Adds a fencing action; must be called in node order. */
  void fencing(Action fencing) {
    if (fencing.node() == cluster.dc()) {
      controllerAction = fencing;
    } else if (cluster.options().concurrentFencing || fencings.isEmpty()) {
      fencings.add(fencing);
    } else {
      Orderings.link(fencings.get(0), fencing, Kind.ORDER);
      fencings.set(0, fencing);
    }
  }

  /** Adds a shutdown action; must be called in node order. */
  void shutdown(Action shutdown) {
    if (shutdown.node() == cluster.dc()) {
      controllerAction = shutdown;
    } else {
      shutdowns.add(shutdown);
    }
  }

  /** Orders the designated controller's own fencing or shutdown after those of the other nodes. */
  void finish() {
    if (controllerAction == null) {
      return;
    }
    if (controllerAction.is(Task.DO_SHUTDOWN)) {
      shutdowns.forEach(shutdown -> Orderings.link(shutdown, controllerAction, Kind.ORDER));
    }
    fencings.forEach(fencing -> Orderings.link(fencing, controllerAction, Kind.ORDER));
  }
}
