package io.rulemaker.scheduler.status;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Holder.Contact;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The holders that the leader has reported, as far as the history does not show them (ST-28a). */
public final class HolderFacts {
  private final Set<Holder> holders;

  private HolderFacts(Cluster cluster) {
    holders = Holder.read(cluster.cib, Holder.REPORTED);
    holders.removeIf(each -> each.contact() == Contact.ADMITTED); // The leader probes these.
  }

  public static HolderFacts of(Cluster cluster) {
    return cluster.part(HolderFacts.class, HolderFacts::new);
  }

  /**
   * Makes a doubtful instance count as failed, so that it is stopped. It remains a holder if it is
   * unmanaged, or if its agent has already been unable to stop it.
   */
  void apply(ResourceHistory history) {
    if (holders.isEmpty() || !history.node.online() || history.role() == Role.UNKNOWN) {
      return;
    }
    boolean doubtful = history.masked != null && !history.active();
    boolean stops =
        doubtful
            && history.masked.probe()
            && history.resource.isManaged()
            && !history.node.maintenance();
    Predicate<Holder> own = each -> each.is(history.node.name, history.resource.historyId());
    if (!doubtful) {
      holders.removeIf(own);
    } else if (stops && holders.removeIf(own)) {
      history.raiseToActive();
      history.escalate(OnFail.RESTART);
    }
  }

  /** Returns whether a node is lost, and its fencing has failed or is not planned. */
  public boolean isUnfenced(Node node) {
    return !node.online()
        && holders.stream()
            .anyMatch(
                each ->
                    each.contact() == Contact.LOST
                        && each.resource() == null
                        && each.node().equals(node.name));
  }

  /** Returns the holders that no action can release. */
  public List<Holder> blockers() {
    return holders.stream().filter(each -> each.resource() != null).toList();
  }

  /**
   * Returns whether an enabled resource is inactive or unpromoted in the cluster only because a
   * node has shut down and left it running in that role.
   */
  public boolean isLeftRunning(Resource resource, boolean promoted) {
    return !holders.isEmpty()
        && resource.primitives().stream().allMatch(each -> isHeldByLeftNode(each, promoted));
  }

  private boolean isHeldByLeftNode(Primitive instance, boolean promoted) {
    Role requested = instance.config.requestedRole();
    boolean disabled = requested == Role.STOPPED || (promoted && requested == Role.UNPROMOTED);
    boolean replaced =
        promoted ? instance.nextRole() == Role.PROMOTED : instance.placement.assigned() != null;
    return !disabled
        && !replaced
        && blockers().stream()
            .filter(each -> each.contact() == Contact.LEFT && each.mayHold(instance.id))
            .anyMatch(each -> each.promoted() || !promoted);
  }
}
