package io.rulemaker.tools.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.tools.Tools;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.LiveCluster;
import io.rulemaker.tools.common.LocalProcess;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what {@code crm_resource} does differently on a running cluster than on a file. */
class LiveResourceTest implements LiveCluster {
  private final FakeCluster cluster = new FakeCluster();
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  @Override
  public Admin admin() {
    return new Admin(cluster, Caller.local());
  }

  @Override
  public String localNode() {
    return "n1";
  }

  @Test
  void secondMoveReplacesLocationConstraintInSingleChange() {
    run(0, "-r vip -M -N n2");
    run(0, "-r vip -M -N n3 --lifetime PT1H");
    assertEquals(2, cluster.receivedCommands.size());
    assertEquals("n3", element("cli-prefer-expr-vip").get("value"));
    assertTrue(printed.toString(UTF_8).contains(element("cli-prefer-lifetime-end-vip").get("end")));
  }

  @Test
  void setsAndReadsUtilization() {
    run(0, "-Q -r db -z -p cpu -v 4");
    run(0, "-r db -z -g cpu");
    assertEquals("4\n", printed.toString(UTF_8));
  }

  @Test
  void refusesToDeleteResourceReferencedByConstraint() {
    run(78, "-D -r db -t primitive");
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void cleanupAppliesToWholeGroupUnlessForced() {
    run(0, "-C -r vip -H n2");
    run(0, "-R -r vip --force");
    assertEquals(
        List.of(cleared("web", "n2", true), cleared("vip", null, false)), cluster.receivedCommands);
  }

  @Test
  void limitsACleanupToAnOperation() {
    run(0, "-C -r db -n monitor -I 10s");
    assertEquals(
        List.of(
            new Command.SubmitEvent(new Event.HistoryCleared("db", null, true, "monitor_10000"))),
        cluster.receivedCommands);
  }

  @Test
  void reportsAFailureOnlyWhereThePrimitiveIsActive() {
    run(105, "--fail -r vip -N n2");
    run(2, "--fail -r web -N n1");
    run(0, "--fail -r st -N n2");
    assertEquals(
        List.of(new Command.SubmitEvent(new Event.FailureReported("st", "n2"))),
        cluster.receivedCommands);
  }

  @Test
  void restartStopsTheResourceAndRestoresItsRole() {
    cluster.carriesOut = true;
    run(0, "--restart -r vip");
    assertEquals(
        List.of(true, false),
        cluster.receivedCommands.stream()
            .map(command -> ((Command.ChangeConfiguration) command).configuration())
            .map(each -> !each.findAll(pair -> "Stopped".equals(pair.get("value"))).isEmpty())
            .toList());
  }

  @Test
  void waitFailsWhileActionsArePending() {
    run(0, "--wait");
    cluster.settled = false;
    run(124, "--wait -T 1");
  }

  private static Command cleared(String resource, String node, boolean failuresOnly) {
    return new Command.SubmitEvent(new Event.HistoryCleared(resource, node, failuresOnly));
  }

  private Element element(String id) {
    return cluster.cib.findAll(each -> id.equals(each.id())).get(0);
  }

  private void run(int expected, String line) {
    PrintStream out = new PrintStream(printed, true, UTF_8);
    LocalProcess process =
        new LocalProcess(Path.of(""), Map.of(), InputStream.nullInputStream(), out, out);
    int code = Tools.run(new Invocation("crm_resource", List.of(line.split(" ")), process, this));
    assertEquals(expected, code, printed.toString(UTF_8));
  }
}
