package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationMerger;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a crashed node is not unfenced when its service restarts, using real processes and
 * storage fencing.
 */
@Timeout(240)
@Tag("system")
class RestartGuardTest {
  @TempDir Path directory;
  private final List<TestNode> nodes = new ArrayList<>();
  private TestNode node;

  @BeforeEach
  void requireAgents() throws IOException {
    assumeTrue(Files.isExecutable(DummyResource.AGENT), "resource-agents is not installed");
    assumeTrue(Files.exists(Path.of("/usr/sbin/fence_dummy")), "fence-agents is not installed");
    assumeTrue("root".equals(System.getProperty("user.name")), "agents need root");
    node = create("p1");
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (TestNode each : nodes) {
      if (each.runs()) {
        each.kill();
      }
    }
  }

  @Test
  void crashedMemberIsNotUnfencedWhileItsResourcesMayRun() throws Exception {
    node.initAlone();
    node.start();
    Path port = startResourceOn(node);

    node.kill();
    Files.delete(port); // Simulate a peer fencing the node.
    node.start();

    await(() -> !node.runs() || Files.exists(port));
    assertFalse(Files.exists(port), "the node was unfenced");
    assertRefusesToRejoin(node);
  }

  @Test
  void crashedExecutorIsNotUnfencedWhileItsResourcesMayRun() throws Exception {
    TestNode executor = create("x1");
    String data = node.data().toString();
    setUp(node, "init", "demo", "p1=127.0.0.1:" + FreePorts.one(), "--data", data);
    node.admit(executor, "--address", "127.0.0.1:" + FreePorts.one());
    for (TestNode each : nodes) {
      String yaml = read(each.config()).replace(data, each.data().toString());
      Files.writeString(each.config(), yaml + "\nsocket: " + each.socket() + "\n");
      each.start();
    }
    await(() -> isIdle() && CibWriter.write(node.state().cib()).contains("uname=\"x1\""));
    Path port = startResourceOn(executor);

    executor.kill();
    await(() -> read(port).equals("off"));
    executor.start();

    await(() -> !executor.runs() || read(port).equals("on"));
    assertEquals("off", read(port), "the executor was unfenced");
    assertRefusesToRejoin(executor);

    // As after a graceful shutdown, only the members can know that it was fenced.
    Path marker = Path.of(executor.socket() + ".running");
    Files.move(marker, Path.of(marker + ".stopped"));
    executor.start();
    await(() -> !executor.runs() || read(port).equals("on"));
    assertEquals("off", read(port), "the executor was unfenced");
    assertTrue(executor.logged().contains("this node was fenced"), executor::logged);
  }

  private static void assertRefusesToRejoin(TestNode crashed) throws InterruptedException {
    assertEquals(ExitCodes.UNAVAILABLE, crashed.awaitShutdown());
    assertTrue(crashed.logged().contains("[dummy] ran here"), crashed::logged);
  }

  private TestNode create(String name) throws IOException {
    TestNode created = new TestNode(name, Files.createDirectories(directory.resolve(name)));
    nodes.add(created);
    return created;
  }

  /** Runs a {@code cluster} subcommand for a node. */
  private void setUp(TestNode target, String... arguments) throws IOException {
    List<String> words = new ArrayList<>(List.of("cluster"));
    words.addAll(List.of(arguments));
    words.addAll(List.of("--node", target.name, "--config", target.config().toString()));
    target.run(words.toArray(String[]::new));
  }

  /**
   * Starts the resource on a host and enables storage fencing. Returns the file in which the fence
   * agent records whether the host can access its storage.
   */
  private Path startResourceOn(TestNode host) throws Exception {
    Path port = directory.resolve(host.name + ".port");
    DummyResource dummy = new DummyResource(directory, List.of("p1", "x1"));
    String only =
        """
        <rsc_location id="only" rsc="dummy"><rule id="only-rule" score="-INFINITY">
          <expression id="only-host" attribute="#uname" operation="ne" value="%s"/>
        </rule></rsc_location>
        """;
    await(this::isIdle);
    dummy.configure(node, only.formatted(host.name));
    await(() -> !dummy.activeNodes().isEmpty() && isIdle());
    enableStorageFencing();
    await(() -> Files.exists(port) && !dummy.activeNodes().isEmpty() && isIdle());
    return port;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void enableStorageFencing() throws Exception {
    String device =
        """
        <configuration><resources><primitive id="%2$s-disks" class="stonith" type="fence_dummy">
          <instance_attributes id="%2$s-parameters">
            <nvpair id="%2$s-file" name="status_file" value="%1$s"/>
            <nvpair id="%2$s-hosts" name="pcmk_host_list" value="%2$s"/>
            <nvpair id="%2$s-reboot" name="pcmk_reboot_action" value="off"/>
          </instance_attributes>
          <meta_attributes id="%2$s-meta">
            <nvpair id="%2$s-provides" name="provides" value="unfencing"/>
          </meta_attributes>
        </primitive></resources></configuration>
        """;
    ConfigurationEdit edit = new ConfigurationEdit(node.state().cib());
    for (TestNode each : nodes) {
      String xml = device.formatted(directory.resolve(each.name + ".port"), each.name);
      ConfigurationMerger.into(edit.result(), CibReader.parse(xml, "test", "configuration"));
    }
    edit.property("stonith-enabled", "true");
    Reply reply = node.ask(new Command.ChangeConfiguration(null, edit.result(), "fencing", "test"));
    assertInstanceOf(Reply.Done.class, reply, reply::toString);
  }

  private boolean isIdle() {
    Reply.State state = node.state();
    return state != null && state.leader() != null && state.settled();
  }

  private void await(BooleanSupplier condition) throws InterruptedException {
    for (int i = 0; !condition.getAsBoolean(); i++) {
      assertTrue(i < 1_200, () -> nodes.stream().map(TestNode::logged).toList().toString());
      Thread.sleep(50);
    }
  }
}
