package io.rulemaker.harness.lab.failover;

import io.rulemaker.common.DaemonThread;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Writes to one host continuously, and reconnects after each failure. Each host has its own client,
 * so a server that should have been fenced still receives writes.
 */
final class WritingClient implements AutoCloseable {
  private static final long WRITE_INTERVAL_MS = 200;
  private static final long RECONNECT_INTERVAL_MS = 500;
  private static final long REPLY_TIMEOUT_S = 10;

  private final String host;
  private final Protocol protocol;
  private final WriteHistory history;
  private final Thread thread;
  private volatile Process connection;

  /**
   * How to write to a server.
   *
   * @param command a program that connects to the server; it reads one request per line, and prints
   *     a line that identifies the server process once the write is durable
   * @param request the request, with {@code %d} for the id of the write
   */
  record Protocol(List<String> command, String request) {}

  WritingClient(String host, Protocol protocol, WriteHistory history) {
    this.host = host;
    this.protocol = protocol;
    this.history = history;
    thread = DaemonThread.begin(this::run, "client-" + host);
  }

  private void run() {
    try {
      while (true) {
        connectAndWrite();
        Thread.sleep(RECONNECT_INTERVAL_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void connectAndWrite() throws InterruptedException {
    try {
      connection =
          new ProcessBuilder(protocol.command())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (Writer requests = connection.outputWriter(StandardCharsets.UTF_8);
          BufferedReader replies = connection.inputReader(StandardCharsets.UTF_8)) {
        while (write(requests, replies)) {
          Thread.sleep(WRITE_INTERVAL_MS);
        }
      }
    } catch (IOException e) {
      return; // The server is down; the missing writes will show up as an outage.
    } finally {
      disconnect();
    }
  }

  /** Sends one write and returns whether it was acknowledged. */
  private boolean write(Writer requests, BufferedReader replies) throws IOException {
    Process current = connection;
    CompletableFuture<Void> timeout =
        CompletableFuture.runAsync(
            current::destroyForcibly,
            CompletableFuture.delayedExecutor(REPLY_TIMEOUT_S, TimeUnit.SECONDS));
    long id = history.nextId();
    long sentMs = WriteHistory.nowMs();
    requests.write(protocol.request().formatted(id) + "\n");
    requests.flush();
    String server = replies.readLine();
    timeout.cancel(false);
    if (server != null) {
      history.add(new WriteHistory.Write(id, host, server, sentMs, WriteHistory.nowMs()));
    }
    return server != null;
  }

  private void disconnect() {
    if (connection != null) {
      connection.destroyForcibly();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
    disconnect();
  }
}
