package io.rulemaker.analysis.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.analysis.verify.Relation.Kind;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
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
  void reportsRelationsOfResourceThatOthersDependOn() throws CibException {
    assertEquals(
        List.of(
            new Relation(Kind.WITH, "site", "near"), new Relation(Kind.BEFORE, "site", "first")),
        of("db"));
  }
}
