package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.ThreadShortageException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jgroups.EmptyMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.protocols.PerDestinationBundler;
import org.jgroups.protocols.TP;
import org.jgroups.util.DefaultThreadFactory;
import org.jgroups.util.ThreadFactory;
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

  @Test
  void startsASenderThreadAfterAShortageOfThreads() throws Exception {
    try (TestStacks stacks = new TestStacks();
        JChannel channel = stacks.connectSingle(dir, "pruning", 1_000)) {
      TP transport = channel.getProtocolStack().getTransport();
      transport.getBundler().send(new EmptyMessage(null));
      long before = senderThreads();
      Message message = new EmptyMessage(NodeAddress.of("peer", List.of()));
      ThreadFactory working = transport.getThreadFactory();
      transport.setThreadFactory(
          new DefaultThreadFactory("exhausted", true) {
            @Override
            public Thread newThread(Runnable task, String name) {
              throw new ThreadShortageException(name, new OutOfMemoryError());
            }
          });
      assertThrows(ThreadShortageException.class, () -> transport.getBundler().send(message));

      transport.setThreadFactory(working);
      transport.getBundler().send(message);
      assertEquals(before + 1, senderThreads());
    }
  }

  private static long senderThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("jgroups-pd-bundler") && name.contains("pruning"))
        .count();
  }
}
