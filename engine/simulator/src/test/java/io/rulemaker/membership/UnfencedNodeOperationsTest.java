package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies every pair of operator actions while a lost node cannot be fenced. The resource that is
 * running or promoted on that node must not be started or promoted elsewhere.
 */
@Tag("system")
class UnfencedNodeOperationsTest {
  private static final String PROMOTABLE =
      """
      <clone id="dbs">
        <meta_attributes id="c"><nvpair id="c1" name="promotable" value="true"/></meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
      """;
  private static final String PREFERENCE =
      """
      <constraints><rsc_location id="l" rsc="%s"><rule id="r" score="1000" %s>
        <expression id="e" attribute="#uname" operation="eq" value="%s"/>
      </rule></rsc_location></constraints>
      """;

  private enum Action {
    REFRESH_NODE,
    REFRESH_CONNECTION,
    SET_ATTRIBUTE,
    DELETE_CONNECTION,
    DELETE_NODE,
    RESTART_MEMBERS
  }

  private ScriptedCluster cluster;
  private String lost;

  @ParameterizedTest
  @CsvSource({"x, START", "x, PROMOTE", "c, START", "c, PROMOTE"})
  void resourceIsNotActivatedElsewhere(String node, Task activation) {
    lost = node;
    for (Action first : Action.values()) {
      for (Action second : Action.values()) {
        loseActiveNode(activation);

        perform(first);
        perform(second);

        assertEquals(List.of(), nodesOf(activation), first + ", " + second);
      }
    }
  }

  /** The leader's shutdown is ordered after fencing, but must not wait for it forever. */
  @ParameterizedTest
  @ValueSource(strings = {"x", "c"})
  void leaderRestartsGracefully(String node) {
    lost = node;
    loseActiveNode(Task.START);
    ScriptedCluster.Machine leader = cluster.machine("a");

    submit(new Event.ShutdownRequested("a"));
    cluster.until(() -> leader.left != null);
    assertEquals("clean: all local resources have stopped", leader.left);
    leader.start();
    cluster.run(30_000);

    assertEquals(List.of(), nodesOf(Task.START));
    cluster.fencingWorks(true);
    perform(Action.REFRESH_CONNECTION);
    assertEquals(1, nodesOf(Task.START).size(), cluster::describe);
  }

  private void loseActiveNode(Task activation) {
    cluster = new ScriptedCluster(cib(activation == Task.PROMOTE), "a", "b", "c");
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.until(() -> nodesOf(activation).contains(lost));
    cluster.settle();
    cluster.performed.clear();
    cluster.fencingWorks(false);
    cluster.machine(lost).kill();
    cluster.run(5_000);
  }

  private String cib(boolean promotable) {
    String connection = "<primitive id='x' class='ocf' provider='pacemaker' type='remote'/>";
    String cib = ScriptedCluster.cib(true).replace("</resources>", connection + "</resources>");
    if (!promotable) {
      return cib.replace("<constraints/>", PREFERENCE.formatted("db", "", lost));
    }
    return cib.replaceFirst("<primitive id=\"db\".*", PROMOTABLE)
        .replaceFirst("</primitive>", "</primitive></clone>")
        .replace("<constraints/>", PREFERENCE.formatted("dbs", "role='Promoted'", lost));
  }

  private List<String> nodesOf(Task task) {
    return cluster.performed.stream()
        .map(action -> action.request())
        .filter(request -> request.is(task) && request.resource().equals("db"))
        .map(request -> request.node())
        .toList();
  }

  /** Performs an action, which the cluster may reject, and waits for its effects. */
  private void perform(Action action) {
    switch (action) {
      case REFRESH_NODE -> submit(new Event.HistoryCleared(null, lost, false));
      case REFRESH_CONNECTION -> submit(new Event.HistoryCleared("x", null, false));
      case SET_ATTRIBUTE -> submit(new Event.AttributeChanged(lost, "rack", "1"));
      case DELETE_CONNECTION -> change(each -> delete(each, "resources", "x"));
      case DELETE_NODE -> change(each -> delete(each, "nodes", lost));
      case RESTART_MEMBERS -> restartMembers();
    }
    cluster.run(10_000);
  }

  private void submit(Event event) {
    cluster.machine("b").answer(new Command.SubmitEvent(event));
  }

  private void change(Consumer<Element> edit) {
    Element configuration = cluster.machine("b").state().cib().child("configuration").copy();
    edit.accept(configuration);
    cluster.machine("b").answer(new Command.ChangeConfiguration(null, configuration, "t", "test"));
  }

  private static void delete(Element configuration, String section, String name) {
    configuration.child(section).removeChildren(each -> name.equals(each.get("uname", each.id())));
  }

  private void restartMembers() {
    List<ScriptedCluster.Machine> members =
        Stream.of("a", "b", "c").filter(name -> !name.equals(lost)).map(cluster::machine).toList();
    members.forEach(ScriptedCluster.Machine::powerOff);
    members.forEach(ScriptedCluster.Machine::start);
    cluster.run(20_000); // The leader waits for missing nodes until dc-deadtime has passed.
  }
}
