package io.rulemaker.transport.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.integration.Integration;
import io.rulemaker.common.DaemonThread;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** Runs a receiver on a thread of its own, and records what it reports. */
final class RunningReceiver implements Receiver.Listener, AutoCloseable {
  private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
  private final CompletableFuture<String> firstState = new CompletableFuture<>();
  private final CompletableFuture<String> failure = new CompletableFuture<>();
  private final Thread thread;

  /** Whether handling a message never ends, as on a leader that fails meanwhile. */
  volatile boolean hangs;

  RunningReceiver(Integration integration, String clusterId) {
    thread =
        DaemonThread.begin(
            () -> {
              try {
                Receiver.of(integration, clusterId).run(this);
              } catch (Exception e) {
                firstState.complete(FailureReason.of(e));
                failure.complete(FailureReason.of(e));
              }
            },
            "receiver");
  }

  RunningReceiver awaitConnected() throws Exception {
    assertEquals("connected", firstState.get());
    return this;
  }

  void assertFails(String reason) throws Exception {
    assertTrue(failure.get().contains(reason), failure.get());
  }

  String next() throws InterruptedException {
    return messages.take();
  }

  @Override
  public void connected() {
    firstState.complete("connected");
  }

  @Override
  public void received(String message) throws InterruptedException {
    boolean hang = hangs;
    messages.add(message);
    if (hang) {
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  @Override
  public void dropped(int count) {
    messages.add("dropped " + count);
  }

  @Override
  public void close() throws InterruptedException {
    thread.interrupt();
    thread.join();
  }
}
