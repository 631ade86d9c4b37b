package io.rulemaker.scheduler.act;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.TestModels;
import io.rulemaker.scheduler.order.Decided;
import io.rulemaker.scheduler.request.ActionFactory;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which instances receive pre- and post-notifications (AC-51 items 4 and 5). */
class InstanceNotificationsTest {
  private final Cluster cluster = Decided.of(Decided.primitive("A"), "").decision().cluster();
  private final Primitive a = new Primitive("A", null, cluster.resource("A").config);

  private Action event(String name) {
    return ActionFactory.pseudo(cluster, a, "A_" + name + "_0", name);
  }

  @ParameterizedTest
  @CsvSource({
    "stop, STARTED, STARTED, stays, pre post",
    "stop, STARTED, STOPPED, changes, pre",
    "stop, STARTED, STOPPED, dies, ''",
    "stop, STOPPED, STARTED, stays, ''",
    "demote, PROMOTED, STOPPED, changes, pre post",
    "demote, PROMOTED, STOPPED, dies, ''",
    "start, STOPPED, STARTED, changes, post",
    "start, STARTED, STARTED, stays, pre post",
    "start, STARTED, STOPPED, stays, ''",
    "promote, STOPPED, PROMOTED, changes, pre post",
    "start, STARTED, STARTED, unreachable, ''",
    "promote, STARTED, STARTED, unreachable, ''"
  })
  void notifiesInstanceDependingOnTaskAndRoleChange(
      String task, Role now, Role next, String how, String expected) {
    boolean far = how.equals("unreachable");
    Node node = far ? cluster.nodes.create("far", "far", true) : cluster.nodes.named("node1");
    node.online(true);
    if (far) {
      new Primitive("far", null, a.config).connectTo(node);
      TestModels.action(cluster, "far_start_0", node.connection(), "start", null).forbid();
    }
    a.seen.setRole(now);
    a.seen.addActive(node);
    a.placement.setNextRole(next);
    a.placement.assign(node, 0);
    Action own =
        TestModels.action(cluster, "A_x_0", a, next == Role.STOPPED ? "stop" : "start", node);
    own.requireIf(!how.equals("stays") && !far);
    if (how.equals("dies")) {
      own.makePseudo();
    }
    node.unclean(how.equals("dies"));
    var events =
        new NotificationEvents.Set(event("b"), event("b-done"), event("a"), event("a-done"));
    new InstanceNotifications(cluster, Task.of(task), events, Map.of()).create(a);
    String reported = "";
    for (String type : new String[] {"pre", "post"}) {
      reported += a.plan.keyed("A_" + type + "_notify_" + task + "_0") == null ? "" : " " + type;
    }
    assertEquals(expected, reported.strip());
  }
}
