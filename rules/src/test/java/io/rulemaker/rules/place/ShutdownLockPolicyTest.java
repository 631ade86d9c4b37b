package io.rulemaker.rules.place;

import static io.rulemaker.rules.FactBuilder.fact;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.NodeKind;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import org.junit.jupiter.api.Test;

/** Tests shutdown locks (specification K-1 to K-3). */
class ShutdownLockPolicyTest extends PolicyTest {
  private static final SingleService DB = new SingleService("db");
  private static final RecordedLock LOCK = new RecordedLock("db", "n1", 1000);
  private static final NodeShutsDown LEAVING = new NodeShutsDown("n1", 2000);

  ShutdownLockPolicyTest() {
    super(Phase.PLACE);
  }

  private static Running on(String node, boolean lost) {
    return new Running("db", node, ResourceRole.STARTED, false, lost);
  }

  private static ClusterNode n1(boolean unclean) {
    return fact(ClusterNode.class, "n1", NodeKind.CLUSTER)
        .set(ClusterNode::available, !unclean)
        .set(ClusterNode::unclean, unclean)
        .with(ClusterNode::online);
  }

  @Test
  void keepsShutdownLockWhileResourceIsInactive() {
    given(DB, LOCK).derives(new ShutdownLock("db", "n1", 1000));
    given(DB, LOCK, on("n1", true)).derives(new ShutdownLock("db", "n1", 1000));
    given(DB, LOCK).derivesNo(ShutdownLockVoid.class);
  }

  @Test
  void clearsRecordedLockOnceResourceIsActive() {
    given(DB, LOCK, on("n2", false)).derives(new ShutdownLockVoid("db", "n1"));
    given(DB, LOCK, on("n2", false)).derivesNo(ShutdownLock.class);
    given(DB, LOCK, LEAVING, n1(false), on("n1", false)).derivesNo(ShutdownLock.class);
  }

  @Test
  void locksResourceToNodeThatShutsDown() {
    given(DB, LEAVING, n1(false), on("n1", false)).derives(new ShutdownLock("db", "n1", 2000));
  }

  @Test
  void doesNotLockUnlessAllPreconditionsHold() {
    given(DB, n1(false), on("n1", false)).derivesNo(ShutdownLock.class);
    given(DB, LEAVING, n1(true), on("n1", false)).derivesNo(ShutdownLock.class);
    given(DB, LEAVING, n1(false), on("n1", true)).derivesNo(ShutdownLock.class);
    given(DB, LEAVING, n1(false), on("n1", false), on("n2", false)).derivesNo(ShutdownLock.class);
    given(LEAVING, n1(false), on("n1", false)).derivesNo(ShutdownLock.class);
    given(LOCK).derivesNo(ShutdownLock.class);
    given(LOCK, on("n2", false)).derivesNo(ShutdownLockVoid.class);
  }
}
