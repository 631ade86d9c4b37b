package io.rulemaker.node.https;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.status.StatusDocuments;
import io.rulemaker.admin.status.StatusText;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Holder;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a resource is reported that has no history, but that a node left running. */
class PossibleHolderReportTest {
  private static final String REMEDY = "rulemaker fence confirm n3 --force";

  private StatusView view;

  @BeforeEach
  void leaveResourceRunning() {
    FakeCluster cluster = new FakeCluster();
    cluster.cib.descendants("lrm_resource").forEach(Element::detach);
    Holder holder = new Holder("n3", Holder.Contact.LEFT, "db", false);
    Holder.write(cluster.cib, Holder.REPORTED, List.of(holder));
    view = StatusView.of((Reply.State) cluster.ask(new Command.Query()));
  }

  private static void assertHasLine(String text, String pattern) {
    assertTrue(text.lines().anyMatch(line -> line.matches(pattern)), text);
  }

  @Test
  void statusNamesHolderAndRemedy() {
    StringJoiner text = new StringJoiner("\n");
    new StatusText(view.state(), view.cluster(), Set.of(), /* notes= */ false, /* byNode= */ false)
        .write(text::add);
    assertHasLine(text.toString(), ".*n3 shut down without stopping db.*" + REMEDY + ".*");
    assertHasLine(text.toString(), ".* db\\s.*UNKNOWN.*");
    assertHasLine(text.toString(), ".* vip\\s.*Stopped.*");
    assertHasLine(
        CibWriter.write(StatusDocuments.xml(view.state())),
        ".*<resource id=\"db\".* role=\"UNKNOWN\".*");
  }

  @Test
  void metricsNameHolderAndRemedy() throws IOException {
    String metrics = new String(new Metrics(view, 0, List.of()).text(), UTF_8);

    assertHasLine(metrics, "rulemaker_possible_holder.*node=\"n3\".*" + REMEDY + ".*\"db\"} 1.0");
    assertHasLine(metrics, "rulemaker_resource_unknown.*\"db\"} 1.0");
  }
}
