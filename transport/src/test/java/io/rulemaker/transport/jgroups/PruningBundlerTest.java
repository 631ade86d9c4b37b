package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jgroups.EmptyMessage;
import org.jgroups.JChannel;
import org.jgroups.protocols.PerDestinationBundler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PruningBundlerTest {
  @TempDir Path dir;

  @Test
  void stopsSenderThreadsOfNodesThatAreNotInView() throws Exception {
    try (TestStacks stacks = new TestStacks();
        JChannel channel = stacks.connectSingle(dir, "pruning", 1_000)) {
      var bundler = (PerDestinationBundler) channel.getProtocolStack().getTransport().getBundler();
      bundler.removeDelay(10);
      bundler.send(new EmptyMessage(null));
      long before = senderThreads();

      for (int i = 0; i < 3; i++) {
        bundler.send(new EmptyMessage(NodeAddress.of("departed", List.of())));
      }
      assertEquals(before + 3, senderThreads());
      bundler.viewChange(channel.getView());

      long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
      while (senderThreads() > before) {
        assertTrue(System.nanoTime() < deadlineNs, "the sender threads are still running");
        Thread.sleep(20);
      }
    }
  }

  private static long senderThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("pd-bundler") && name.contains("pruning"))
        .count();
  }
}
