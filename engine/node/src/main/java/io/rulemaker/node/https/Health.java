package io.rulemaker.node.https;

import static org.eclipse.jetty.http.HttpStatus.OK_200;
import static org.eclipse.jetty.http.HttpStatus.SERVICE_UNAVAILABLE_503;

import io.rulemaker.admin.status.HealthVerdict;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

/** Handles {@code /health}. The endpoint is unauthenticated, so it reveals no names or paths. */
public final class Health implements Router.Endpoint {
  private final StateCache cache;

  /** The result of the check, and the body of the response. */
  public record Result(boolean healthy, String text) {}

  Health(StateCache cache) {
    this.cache = cache;
  }

  @Override
  public void handle(Exchange exchange) throws IOException {
    Result result;
    try {
      result = check(cache.state(), cache::health);
    } catch (HttpError e) {
      result = new Result(false, "no-answer");
    }
    exchange.response().setStatus(result.healthy() ? OK_200 : SERVICE_UNAVAILABLE_503);
    exchange.send(
        "text/plain;charset=utf-8", (result.text() + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Checks a state. {@code verdict} is called only if needed, because it is expensive. */
  public static Result check(Reply.State state, Supplier<HealthVerdict> verdict) {
    if (state.leader() == null) {
      return new Result(false, "no-leader");
    }
    if (!state.quorate()) {
      return new Result(false, "no-quorum");
    }
    HealthVerdict health = verdict.get();
    List<String> kinds = health.degradations();
    // Fail the check only for a problem that impairs this node. Otherwise, a cluster-wide problem
    // would make a load balancer drop every node.
    return new Result(
        !health.impairs(state.node()),
        kinds.isEmpty() ? "ok" : "degraded: " + String.join(" ", kinds));
  }
}
