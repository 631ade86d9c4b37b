package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.TemporaryDirectory;
import io.rulemaker.controller.Event;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.NodeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests key rotation under load, and the return of a removed host with its old key files, on each
 * bus.
 */
@Tag("long")
class NodeKeysLabTest {
  private static final String ADDRESS = "192.168.1.26";
  private static final long LIMIT_MS = 120_000;

  /** The observation period, which exceeds the time for which a replaced key remains usable. */
  private static final long OBSERVATION_MS = 35_000;

  private static final String KEY = "/etc/rulemaker/node.key";
  private static final String LOG = "/var/log/rulemaker/service.log";
  private static final List<String> HOSTS = List.of("web1", "web2", "web3");

  private RulemakerStack stack;
  private LiveCluster cluster;
  private Lab lab;

  @ParameterizedTest
  @ValueSource(strings = {"jgroups", "kafka"})
  void rotatesKeysUnderLoadAndRejectsRemovedHost(String bus) throws Exception {
    boolean kafka = bus.equals("kafka");
    stack =
        kafka
            ? new RulemakerStack(ChildJvm.testClassPath(), 1).withShortTimeout()
            : new RulemakerStack().withShortTimeout();
    String agent = "/usr/lib/ocf/resource.d/heartbeat/IPaddr2";
    try (LiveCluster started =
        LiveCluster.start("keys", stack, WebCluster.hosts(3), "apache2", agent)) {
      cluster = started;
      lab = cluster.lab();
      cluster.load("apache-vip/cluster.xml", UnaryOperator.identity());
      cluster.command("web1", "property", "set", "loss-detection=5s");
      rotateUnderLoad();
      removeHostAndBringItBack();
      joinAsExecutorWithOldFiles(kafka);
    }
  }

  private void rotateUnderLoad() throws LabException {
    List<String> before = privateKeys();
    long term = stack.state(lab, "web1").orElseThrow().term();
    try (WebMonitor client = new WebMonitor(lab, ADDRESS, 10, WebMonitor.LONG_REQUEST_TIMEOUT_MS)) {
      client.awaitPage(0, LIMIT_MS);
      long begin = System.currentTimeMillis();
      lab.script(
          "web2",
          "(setsid rulemaker cluster keys rotate; echo ended $?) > /tmp/rotation 2>&1 < /dev/null &");
      int changes = 0;
      while (!read("web2", "/tmp/rotation").contains("ended")) {
        changeAttributes(changes++);
      }
      long end = System.currentTimeMillis() + OBSERVATION_MS;
      while (System.currentTimeMillis() < end) {
        changeAttributes(changes++);
      }
      String rotation = read("web2", "/tmp/rotation");
      assertTrue(rotation.contains("Rotated the keys of web1, web2, web3"), rotation);
      assertEquals(0, client.failureCount(begin));
      System.out.printf(
          "No failures in %d page requests and %d commands%n",
          client.requestCount(begin), changes * HOSTS.size());
    }
    assertTrue(Collections.disjoint(before, privateKeys()));
    assertEquals(term, stack.state(lab, "web1").orElseThrow().term(), "no election took place");
  }

  /** Runs a command on each host. Commands on followers cross the bus in both directions. */
  private void changeAttributes(int value) throws LabException {
    for (String host : HOSTS) {
      Command change =
          new Command.SubmitEvent(new Event.AttributeChanged(host, "load", "" + value));
      try (LiveClient client = LiveClient.connect(lab.serviceSocket(host))) {
        assertInstanceOf(Reply.Done.class, client.ask(change, LIMIT_MS));
      } catch (IOException e) {
        throw new LabException("the command failed on " + host, e);
      }
    }
    Lab.pause(100);
  }

  private List<String> privateKeys() throws LabException {
    List<String> keys = new ArrayList<>();
    for (String host : HOSTS) {
      keys.add(lab.run(host, "head", "-3", KEY));
    }
    return keys;
  }

  private void removeHostAndBringItBack() throws LabException {
    lab.script("web3", "cp -a /etc/rulemaker /tmp/etc; cp -a /var/lib/rulemaker/cib /tmp/cib");
    cluster.command("web1", "cluster", "remove", "web3");
    for (String member : List.of("web1", "web2")) {
      awaitLog(member, "The key of node 'web3' has been revoked");
    }
    lab.script(
        "web3",
        """
        lab-service stop
        rm -r /etc/rulemaker/* /var/lib/rulemaker/cib
        cp -a /tmp/etc/. /etc/rulemaker; cp -a /tmp/cib /var/lib/rulemaker
        : > %s
        lab-service start
        """
            .formatted(LOG));
    awaitLog("web3", "this node is no longer a member");
    assertNeverConnected("web3");
  }

  private void joinAsExecutorWithOldFiles(boolean kafka) throws LabException {
    String own = lab.plan().address(lab.plan().hosts().get(2), 0);
    lab.script("web3", "lab-service stop; rulemaker cluster destroy --yes");
    String identity = "node: ghost\nrole: executor" + (kafka ? "" : "\naddress: " + own + ":7800");
    String yaml = read("web3", "/tmp/etc/node.yaml").replaceFirst("(?m)^node:.*$", identity);
    lab.write("web3", "/etc/rulemaker/node.yaml", "600", yaml);
    // The host enrolls a key of its own making in its copy of the key list.
    try (TemporaryDirectory directory = new TemporaryDirectory()) {
      KeyList old = KeyList.parse(read("web3", "/tmp/etc/" + KeyFiles.LIST));
      KeyFiles forged = new KeyFiles(directory.path().resolve(KeyFiles.KEY));
      NodeKey key = NodeKey.create(old.cluster().orElseThrow(), "ghost", Certificates.newKeyPair());
      forged.create(key, EnrolledKey.EXECUTOR, old);
      lab.write("web3", KEY, "600", Files.readAllBytes(forged.key()));
      lab.write(
          "web3", "/etc/rulemaker/" + KeyFiles.LIST, "644", Files.readAllBytes(forged.list()));
    } catch (IOException e) {
      throw new LabException("cannot create the key", e);
    }
    lab.script("web3", ": > " + LOG + "; lab-service start");
    awaitLog("web3", "Connected members");
    cluster.await(
        "a member rejects the executor",
        () ->
            (read("web1", LOG) + read("web2", LOG))
                .matches("(?s).*(Rejected|Ignoring)[^\n]*'ghost'.*"));
    assertFalse(cluster.command("web1", "configure", "show").contains("ghost"));
    assertFalse(read("web1", LOG).matches("(?s).*Connected members[^\n]*ghost.*"));
  }

  private void assertNeverConnected(String host) throws LabException {
    String log = read("web1", LOG);
    String sinceRemoval = log.substring(log.indexOf("has been revoked"));
    assertFalse(sinceRemoval.matches("(?s).*Connected members[^\n]*" + host + ".*"), sinceRemoval);
  }

  private void awaitLog(String host, String text) throws LabException {
    cluster.await(host + " logs: " + text, () -> read(host, LOG).contains(text));
  }

  private String read(String host, String file) throws LabException {
    return lab.attempt(host, "cat", file).output();
  }
}
