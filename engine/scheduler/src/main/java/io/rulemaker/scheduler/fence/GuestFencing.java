package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.FenceRequests;
import io.rulemaker.scheduler.request.Orderings;

/**
 * Fences guest and bundle nodes. The fencing is a pseudo-action: the actual work is done by
 * restarting the launcher resource or by fencing its host (F-22, BR-32).
 */
final class GuestFencing {
  private GuestFencing() {}

  /** Fences a guest that has to be reset and can be fenced. */
  static void fence(Cluster cluster, Node guest, FencedResources resources) {
    Resource launcher = guest.connection().launcher();
    Action stop = Actions.newest(launcher, Task.STOP, null);
    String operation = Actions.newest(launcher, Task.START, null) != null ? "reboot" : "off";
    Action fencing =
        FenceRequests.operation(cluster, guest, operation, false, "guest is unclean", false);
    fencing.makePseudo();
    fencing.allow();
    if (stop != null && stop.pseudo()) {
      Action hostFencing = FenceRequests.operation(cluster, stop.node(), null, false, null, false);
      Orderings.link(hostFencing, fencing, Kind.FORCE | Kind.BLOCK);
    } else if (stop != null) {
      Orderings.link(stop, fencing, Kind.FORCE | Kind.BLOCK);
    } else {
      Orderings.link(Actions.newest(guest.connection(), Task.STOP, null), fencing, Kind.ORDER);
    }
    resources.order(fencing);
  }
}
