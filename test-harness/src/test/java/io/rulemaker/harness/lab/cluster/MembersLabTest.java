package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Voters;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Adds, removes and replaces members with the operators' commands, while a client requests a page
 * every 20 ms.
 */
@Tag("long")
class MembersLabTest {
  private static final int EVERY_MS = 20;

  /** The longest acceptable gap between responses on a busy machine, in ms. */
  private static final int MAX_GAP_MS = 1_000;

  private static final String STICKINESS =
      """
      <rsc_defaults>
        <meta_attributes id="kept">
          <nvpair id="kept-stickiness" name="resource-stickiness" value="1"/>
        </meta_attributes>
      </rsc_defaults>
      </configuration>
      """;

  private LiveCluster cluster;
  private WebMonitor watch;

  /** Runs an invitation command on the host {@code asked}, and makes the invited host join. */
  private void join(String asked, String invite, String host) throws LabException {
    String file = "/tmp/invited-" + host;
    cluster.lab().run(asked, "sh", "-c", "setsid " + invite + " > " + file + " 2>&1 < /dev/null &");
    cluster.await(
        "the invitation for " + host + " is printed",
        () -> cluster.lab().run(asked, "cat", file).contains("Waiting for the hosts to join"));
    String line = cluster.lab().run(asked, "sed", "-n", "s/^On " + host + ": *//p", file).strip();
    cluster.lab().run(host, line.split(" "));
    start(host);
  }

  private void start(String host) throws LabException {
    cluster.lab().run(host, "lab-service", "enable");
    cluster.lab().run(host, "lab-service", "start");
  }

  private void add(String asked, String host) throws LabException {
    cluster.lab().powerOn(host);
    join(asked, "rulemaker cluster invite --member " + host, host);
    cluster.await(host + " has its vote", () -> hasVote(host));
    cluster.settle();
  }

  private boolean hasVote(String host) throws LabException {
    return new RulemakerStack()
        .state(cluster.lab(), host)
        .map(state -> Voters.of(state.cib(), Set.copyOf(state.members())))
        .filter(voters -> voters.members().contains(host) && voters.before() == null)
        .isPresent();
  }

  private void remove(String asked, String host, String... more) throws LabException {
    List<String> words = new ArrayList<>(List.of("cluster", "remove", host));
    words.addAll(List.of(more));
    cluster.command(asked, words.toArray(String[]::new));
    cluster.lab().powerOff(host);
    cluster.settle();
  }

  /** Returns the host that serves the page. */
  private String server() throws LabException {
    long nowMs = System.currentTimeMillis();
    cluster.await("the page is served", () -> watch.pageSince(nowMs).isPresent());
    return watch.pageSince(nowMs).orElseThrow().replace("hello ", "");
  }

  private void assertUndisturbed(String server, long sinceMs) throws LabException {
    assertEquals(server, server());
    long outageMs = watch.longestOutage(sinceMs).orElseThrow().milliseconds();
    assertTrue(outageMs < MAX_GAP_MS, "no page for " + outageMs + " ms");
  }

  @Test
  void replacesHealthyAndFailedMembersWhileServingRequests() throws LabException {
    String[] programs = {"apache2", "curl", "/usr/lib/ocf/resource.d/heartbeat/IPaddr2"};
    try (LiveCluster hosts = LiveCluster.bare("members", LabPlan.numbered(4), programs)) {
      cluster = hosts;
      hosts.lab().powerOff("node3");
      hosts.lab().powerOff("node4");
      String init = "rulemaker cluster init demo node1=10.77.0.1:7800 node2=10.77.0.2:7800";
      hosts.lab().run("node1", init.split(" "));
      start("node1");
      join("node1", "rulemaker cluster invite", "node2");
      hosts.settle();
      hosts.configure(
          WebConfiguration.web(hosts.address(), true).replace("</configuration>", STICKINESS));
      hosts.command("node1", "property", "set", "stonith-action=off");
      try (WebMonitor client = new WebMonitor(hosts.lab(), hosts.address(), EVERY_MS)) {
        watch = client;
        replaceAll();
      }
    }
  }

  private void replaceAll() throws LabException {
    String first = server();
    String idle = first.equals("node1") ? "node2" : "node1";
    long startMs = System.currentTimeMillis();
    add(first, "node3");
    remove("node3", idle);
    add("node3", "node4");
    assertUndisturbed(first, startMs);

    remove("node4", first); // The web service moves off the removed host.
    String second = server();
    String dead = second.equals("node3") ? "node4" : "node3";
    startMs = System.currentTimeMillis();
    cluster.lab().powerOff(dead);
    cluster.settle();
    remove(second, dead, "--replace");
    cluster.lab().powerOn(dead);
    cluster.lab().run(dead, "lab-service", "stop");
    // Reset the host to act as a new replacement machine.
    cluster.lab().run(dead, "rulemaker", "cluster", "destroy", "--yes");
    add(second, dead);
    // The next heartbeat shows the new member that both members have been connected, without which
    // it cannot have quorum alone.
    Lab.pause(LossDetection.DEFAULT.leaseMs());
    assertUndisturbed(second, startMs);

    cluster.lab().powerOff(second);
    cluster.await("the replacement serves the page", () -> server().equals(dead));
  }
}
