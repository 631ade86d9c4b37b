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
  private static final long POLL_INTERVAL_MS = 500;

  @Override
  public void handle(Exchange exchange) throws IOException {
    exchange.response().getHeaders().put(HttpHeader.CONTENT_TYPE, "text/event-stream");
    if (exchange.request().getMethod().equals("HEAD")) {
      return;
    }
    User user = exchange.user();
    String identity =
        "{\"name\":\"%s\",\"role\":\"%s\"}".formatted(user.name(), user.role().text());
    write(exchange, "retry: 1000\n\n" + event("user", identity));
    long startNanos = System.nanoTime();
    String previous = "";
    try {
      while (System.nanoTime() - startNanos < MAX_DURATION_NANOS) {
        if (!isAuthenticated.test(exchange)) {
          write(exchange, event("loggedOut", ""));
          return;
        }
        String event = currentEvent(user);
        write(exchange, event.equals(previous) ? event("alive", "") : event);
        previous = event;
        Thread.sleep(POLL_INTERVAL_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the service is shutting down
    }
  }

  private String currentEvent(User user) {
    try {
      return event("status", states.apply(user).json());
    } catch (HttpError e) {
      return event("unavailable", e.getMessage());
    }
  }

  private static String event(String name, String data) {
    return "event: " + name + "\ndata: " + data + "\n\n";
  }

  private static void write(Exchange exchange, String text) throws IOException {
    Content.Sink.write(exchange.response(), false, StandardCharsets.UTF_8.encode(text));
  }
}
