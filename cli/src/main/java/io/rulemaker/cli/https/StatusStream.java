package io.rulemaker.cli.https;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * Streams status changes to a client as server-sent events. Each stream ends before the server's
 * response timeout, and browsers reconnect automatically.
 */
record StatusStream(StateCache sight) {
  private static final long MAX_DURATION_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long LOOK_MS = 500;
  private static final int POLLS_PER_KEEPALIVE = 20;

  /** Sends events until the stream's time limit is reached or the client disconnects. */
  void serve(HttpExchange exchange, User user) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    long beganNanos = System.nanoTime();
    String last = "";
    try (OutputStream out = exchange.getResponseBody()) {
      out.write("retry: 1000\n\n".getBytes(StandardCharsets.UTF_8));
      write(
          out,
          "user",
          "{\"name\":\"" + user.name() + "\",\"role\":\"" + user.role().text() + "\"}");
      for (int look = 1; System.nanoTime() - beganNanos < MAX_DURATION_NANOS; look++) {
        String now = now();
        if (!now.equals(last)) {
          write(out, now.startsWith("{") ? "status" : "trouble", now);
          last = now;
        } else if (look % POLLS_PER_KEEPALIVE == 0) {
          out.write(":\n\n".getBytes(StandardCharsets.UTF_8));
          out.flush();
        }
        Thread.sleep(LOOK_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the service is shutting down
    }
  }

  /** Returns the status as a single line of JSON, or the error message if it is unavailable. */
  private String now() {
    try {
      return sight.json();
    } catch (HttpError e) {
      return e.getMessage();
    }
  }

  private static void write(OutputStream out, String event, String line) throws IOException {
    out.write(("event: " + event + "\ndata: " + line + "\n\n").getBytes(StandardCharsets.UTF_8));
    out.flush();
  }
}
