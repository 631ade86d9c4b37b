package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.simulator.Watcher;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a promotion waits for everything that can change the promotion scores. */
class PromotionOrderTest extends RunningActionSteps {
  private static String database(String meta) {
    return "primitive db Stateful op monitor interval=10s op monitor interval=9s role=Promoted;"
        + "clone db-clone db meta promotable=true "
        + meta
        + ";";
  }

  /** Starts a cluster whose agents set a score in their first monitor, and the best one on c. */
  private void startWithSlowReplica(String slowTask) {
    start("", "");
    cluster.virtual.faultRates().setsScores = false;
    cluster.virtual.faultRates().extraMs =
        request ->
            request.resource().equals("db")
                    && request.node().equals("c")
                    && !request.probes()
                    && request.task().equals(slowTask)
                ? 30_000
                : 0;
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void ended(String node, OperationRequest request, OperationResult result) {
            if (request.resource().equals("db") && request.recurring()) {
              cluster
                  .virtual
                  .machine(node)
                  .service()
                  .happened(
                      new Event.AttributeChanged(
                          node, "master-db", node.equals("c") ? "1000" : "10"));
            }
          }
        });
  }

  private List<String> promotions() {
    return actions("db").stream().filter(each -> each.startsWith("promote")).toList();
  }

  @ParameterizedTest
  @CsvSource({"monitor, ''", "monitor, notify=true", "start, ''", "start, notify=true"})
  void promotesOnlyTheBestReplica(String slowTask, String meta) {
    startWithSlowReplica(slowTask);

    configure(database(meta));
    cluster.run(90_000);

    assertEquals(List.of("promote c"), promotions());
  }

  @Test
  void nextLeaderAlsoWaitsForTheFirstMonitor() {
    startWithSlowReplica("monitor");

    configure(database(""));
    replaceLeader();
    cluster.run(90_000);

    assertEquals(List.of("promote c"), promotions());
  }

  @Test
  void instanceStopsOnlyAfterAnotherOneHasStarted() {
    String replicas = database("") + "location primary db-clone role=Promoted 100: a;";
    start(replicas + ban("db-clone", "c"), "start db");
    configure(replicas);

    configure(replicas + ban("db-clone", "b"));

    assertEquals(List.of("start c"), actions("db"));
    finish();
    assertEquals(Set.of("a", "c"), cluster.nodesOf("db"));
  }

  @Test
  void promotionWaitsForTheStartOfAnotherInstance() {
    start(
        database("")
            + ban("db-clone", "c")
            + "location no-primary db-clone role=Promoted -inf: a;"
            + "location none db-clone role=Promoted -inf: b",
        "start db");
    configure(
        database("") + "location no-primary db-clone rule $role=Promoted -inf: defined #uname");

    configure(database("") + "location primary db-clone role=Promoted 100: a");

    assertEquals(List.of("start c"), actions("db"));
    finish();
    assertEquals(List.of("promote a"), promotions());
  }
}
