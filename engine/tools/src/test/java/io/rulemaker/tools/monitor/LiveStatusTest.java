package io.rulemaker.tools.monitor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Holder;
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

/** Tests what {@code crm_mon} and {@code crm_simulate} print only for a running cluster. */
class LiveStatusTest implements LiveCluster {
  private final FakeCluster cluster = new FakeCluster();

  @Override
  public Admin admin() {
    return new Admin(cluster, Caller.local());
  }

  @Override
  public String localNode() {
    return "n1";
  }

  @Test
  void listsOnlyLatestFailedAndLatestSuccessfulFencing() {
    cluster.fencings.add(new Reply.Fencing("n2", "reboot", "n1", 1000, "failed", "no reply", 0));
    cluster.fencings.add(new Reply.Fencing("n2", "reboot", "n1", 2000, "done", "", 0));
    cluster.fencings.add(new Reply.Fencing("n2", "reboot", "n1", 3000, "done", "", 0));
    assertEquals(
        List.of(
            "Failed Fencing Actions:",
            "  * reboot of n2 failed (no reply): client=rulemaker, origin=n1,"
                + " last-failed='1970-01-01 00:00:01Z'",
            "",
            "Fencing History:",
            "  * reboot of n2 successful: client=rulemaker, origin=n1,"
                + " last-successful='1970-01-01 00:00:03Z'"),
        run(0, "crm_mon", "-1", "--include=none,fencing").lines().skip(1).toList());
    assertEquals(
        3, run(0, "crm_mon", "-X").lines().filter(line -> line.contains("<fence_event ")).count());
  }

  @Test
  void printsTheTimeOfTheLastChangeInTheFormatThatExportersParse() {
    String printed = run(0, "crm_mon", "-X");
    assertTrue(printed.contains("<last_change time=\"Sat Nov 21 12:00:00 2026\""), printed);
  }

  @Test
  void simulatesWithoutChangingTheCluster() {
    String printed = run(0, "crm_simulate", "-sSL", "--node-down=n1");
    assertTrue(printed.contains("vip allocation score on n2: "), printed);
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void putsTheFencingHistoryWhereTheApiSchemaExpectsIt() {
    cluster.fencings.add(new Reply.Fencing("n2", "reboot", "n1", 2000, "done", "", 0));
    cluster.cib.getOrCreateChild("status").getOrCreateChild("tickets").add("ticket_state", "site");
    String printed = run(0, "crm_mon", "--output-as=xml");
    assertTrue(printed.contains("</fence_history>\n  <tickets>"), printed);
  }

  @Test
  void doesNotShowResourceWithPossibleHolderAsStopped() {
    cluster.cib.descendants("lrm_resource").forEach(Element::detach);
    Holder.write(
        cluster.cib,
        Holder.REPORTED,
        List.of(Holder.connected("n1", "db"), Holder.connected("n2", "st")));

    assertTrue(run(0, "crm_mon", "-1").matches("(?s).*db\\s+\\(\\S+\\):\\s+UNKNOWN.*"));
    assertTrue(run(0, "crm_mon", "-1r").contains("UNKNOWN: [ n2 ]"));
    String xml = run(0, "crm_mon", "-X");
    assertTrue(xml.matches("(?s).*<resource id=\"db\"[^>]* role=\"UNKNOWN\".*"), xml);
    assertTrue(xml.matches("(?s).*<resource id=\"vip\"[^>]* role=\"Stopped\".*"), xml);
    assertTrue(run(0, "crm_resource", "--locate", "-r", "db").contains("unknown state"));
  }

  @Test
  void rejectsDaemonMode() {
    assertTrue(run(3, "crm_mon", "--daemonize").contains("not supported"));
  }

  private String run(int exitCode, String tool, String... arguments) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed);
    LocalProcess process =
        new LocalProcess(Path.of(""), Map.of("TZ", "UTC"), InputStream.nullInputStream(), out, out);
    assertEquals(exitCode, Tools.run(new Invocation(tool, List.of(arguments), process, this)));
    return printed.toString(UTF_8);
  }
}
