package io.rulemaker.node.https;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;

/**
 * Streams status changes as server-sent events. Each stream ends before the response timeout, and
 * clients reconnect. It ends at once with the user's session or account. An unchanged status is
 * confirmed with an {@code alive} event, because a client cannot otherwise tell a quiet cluster
 * from a dead host.
 */
record StatusStream(Function<User, StateCache> states, Predicate<Exchange> isAuthenticated)
    implements Router.Endpoint {
  private static final long MAX_DURATION_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long POLL_INTERVAL_MS = 125;
  private static final long ALIVE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final Event ALIVE = new Event("alive", "");

  @Override
  public void handle(Exchange exchange) throws IOException {
    exchange.response().getHeaders().put(HttpHeader.CONTENT_TYPE, "text/event-stream");
    if (exchange.request().getMethod().equals("HEAD")) {
      return;
    }
    User user = exchange.user();
    String identity =
        "{\"name\":\"%s\",\"role\":\"%s\"}".formatted(user.name(), user.role().text());
    write(exchange, "retry: 1000\n\n" + new Event("user", identity).text());
    long startNanos = System.nanoTime();
    long sentNanos = startNanos;
    Event previous = ALIVE;
    try {
      while (System.nanoTime() - startNanos < MAX_DURATION_NANOS) {
        if (!isAuthenticated.test(exchange)) {
          write(exchange, new Event("loggedOut", "").text());
          return;
        }
        Event event = currentEvent(user);
        boolean changed = !event.equals(previous);
        if (changed || System.nanoTime() - sentNanos >= ALIVE_INTERVAL_NANOS) {
          write(exchange, (changed ? event : ALIVE).text());
          sentNanos = System.nanoTime();
        }
        previous = event;
        Thread.sleep(POLL_INTERVAL_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the service is shutting down
    }
  }

  private Event currentEvent(User user) {
    try {
      return new Event("status", states.apply(user).recentJson());
    } catch (HttpError e) {
      return new Event("unavailable", e.getMessage());
    }
  }

  private record Event(String name, String data) {
    String text() {
      return "event: " + name + "\ndata: " + data + "\n\n";
    }
  }

  private static void write(Exchange exchange, String text) throws IOException {
    Content.Sink.write(exchange.response(), false, StandardCharsets.UTF_8.encode(text));
  }
}
