package io.rulemaker.engine.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.engine.ClusterSnapshot;
import io.rulemaker.engine.Scheduler;
import io.rulemaker.engine.cib.CibException;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Resource;
import io.rulemaker.engine.text.ClusterReader;
import io.rulemaker.engine.text.ClusterReader.Status;
import io.rulemaker.engine.verify.Relation.Kind;
import io.rulemaker.rules.PolicySet;
import java.util.List;
import org.junit.jupiter.api.Test;

class RelationTest {
  private static final String TEXT =
      """
      primitive vip ocf:heartbeat:IPaddr2
      primitive web ocf:heartbeat:apache
      group site vip web
      primitive db ocf:heartbeat:mysql
      primitive mail ocf:heartbeat:postfix
      colocation near inf: site db
      colocation far -50: mail site
      order first inf: db site
      """;

  private static List<Relation> of(String id) throws CibException {
    Element cib = ClusterReader.parse(TEXT, "test", Status.NODES_UP);
    Cluster cluster = new Scheduler(PolicySet.builtIn()).observe(new ClusterSnapshot(cib, 0));
    Resource resource =
        cluster.resources.stream()
            .flatMap(top -> top.primitives().stream())
            .filter(each -> each.id.equals(id))
            .findFirst()
            .orElseThrow();
    return Relation.of(cluster, resource);
  }

  @Test
  void groupMemberInheritsRelationsOfGroup() throws CibException {
    assertEquals(
        List.of(
            new Relation(Kind.WITH, "db", "near"),
            new Relation(Kind.APART, "mail", "far"),
            new Relation(Kind.AFTER, "db", "first")),
        of("vip"));
  }

  @Test
  void reportsRelationsFromBothSides() throws CibException {
    assertEquals(
        List.of(
            new Relation(Kind.WITH, "site", "near"), new Relation(Kind.BEFORE, "site", "first")),
        of("db"));
  }
}
