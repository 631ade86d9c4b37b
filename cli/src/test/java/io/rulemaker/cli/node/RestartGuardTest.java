package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.admin.Merge;
import io.rulemaker.engine.cib.CibReader;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restarts a real service process in a cluster with storage fencing. */
@Timeout(240)
class RestartGuardTest {
  @TempDir Path directory;
  private TestNode node;

  @AfterEach
  void stop() throws InterruptedException {
    if (node != null && node.runs()) {
      node.killHard();
    }
  }

  @Test
  void crashedNodeIsNotUnfencedWhileItsResourcesMayRun() throws Exception {
    assumeTrue(Files.isExecutable(DummyResource.AGENT), "resource-agents is not installed");
    assumeTrue(Files.exists(Path.of("/usr/sbin/fence_dummy")), "fence-agents is not installed");
    assumeTrue("root".equals(System.getProperty("user.name")), "agents need root");
    Path port = directory.resolve("port");
    DummyResource dummy = new DummyResource(directory, List.of("p1"));
    node = new TestNode("p1", Files.createDirectories(directory.resolve("p1")));
    node.initAlone();
    node.start();
    await(this::isIdle);
    dummy.configure(node, "");
    await(() -> !dummy.places().isEmpty() && isIdle());
    enableStorageFencing(port);
    await(() -> Files.exists(port) && !dummy.places().isEmpty() && isIdle());

    node.killHard();
    Files.delete(port); // as if a peer had fenced the node
    node.start();
    await(() -> !node.runs() || Files.exists(port));

    assertFalse(Files.exists(port), "the node was unfenced");
    assertEquals(ExitCodes.UNAVAILABLE, node.awaitEnd());
    assertTrue(node.logged().contains("[dummy] ran here"), node::logged);
  }

  private void enableStorageFencing(Path port) throws Exception {
    String device =
        """
        <configuration><resources><primitive id="disks" class="stonith" type="fence_dummy">
          <instance_attributes id="disks-parameters">
            <nvpair id="disks-file" name="status_file" value="%s"/>
            <nvpair id="disks-hosts" name="pcmk_host_list" value="p1"/>
          </instance_attributes>
          <meta_attributes id="disks-meta">
            <nvpair id="disks-provides" name="provides" value="unfencing"/>
          </meta_attributes>
        </primitive></resources></configuration>
        """
            .formatted(port);
    ConfigurationEdit edit = new ConfigurationEdit(node.state().cib());
    Merge.into(edit.result(), CibReader.parse(device, "test", "configuration"));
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
      assertTrue(i < 1_200, node::told);
      Thread.sleep(50);
    }
  }
}
