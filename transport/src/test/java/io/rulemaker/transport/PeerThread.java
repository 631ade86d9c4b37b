package io.rulemaker.transport;

import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** A member that runs in the test's own process, which saves the startup of a JVM. */
final class PeerThread extends Peer {
  private final BlockingQueue<String> commands = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> exit;

  PeerThread(String name, String bus, int lossDetectionMs, Map<String, String> members) {
    super(name);
    List<String> arguments = arguments(name, bus, lossDetectionMs, members);
    exit = CompletableFuture.runAsync(() -> run(arguments), task -> new Thread(task, name).start());
  }

  private void run(List<String> arguments) {
    try {
      new PeerMain(text -> addLine(System.currentTimeMillis(), text))
          .run(arguments, commands::take);
    } catch (Exception e) {
      throw new IllegalStateException("member " + name + " failed", e);
    } finally {
      endOutput();
    }
  }

  @Override
  void sendCommand(String line) {
    commands.add(line);
  }

  @Override
  void signal(String signal) {
    throw new UnsupportedOperationException("member " + name + " does not have its own process");
  }

  /** Shuts the member down gracefully. */
  @Override
  public void close() {
    commands.add("close");
    exit.join();
  }
}
