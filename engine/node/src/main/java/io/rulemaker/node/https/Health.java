package io.rulemaker.node.https;

import static org.eclipse.jetty.http.HttpStatus.OK_200;
import static org.eclipse.jetty.http.HttpStatus.SERVICE_UNAVAILABLE_503;

import io.rulemaker.admin.status.SafetyWarning;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.fencing.sbd.SbdDevice;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
      result = check(cache.state(), cache::view);
    } catch (HttpError e) {
      result = new Result(false, "no-answer");
    }
    exchange.response().setStatus(result.healthy() ? OK_200 : SERVICE_UNAVAILABLE_503);
    exchange.send(
        "text/plain;charset=utf-8", (result.text() + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Checks a state. {@code view} is called only if needed, because it is expensive. */
  public static Result check(Reply.State state, Supplier<StatusView> view) {
    if (state.leader() == null) {
      return new Result(false, "no-leader");
    }
    if (!state.quorate()) {
      return new Result(false, "no-quorum");
    }
    List<SafetyWarning> warnings = warnings(state, view);
    boolean unknown = !StatusView.uncertainty(state).nodes().isEmpty();
    if (warnings.isEmpty() && !unknown) {
      return new Result(true, "ok");
    }
    // Fail the check only for a warning that impairs this node. Otherwise, a cluster-wide warning
    // would make a load balancer drop every node.
    boolean impaired =
        warnings.stream()
            .filter(warning -> warning.kind() == SafetyWarning.Kind.DATA_DIRECTORY_UNWRITABLE)
            .anyMatch(warning -> state.node().equals(warning.node()));
    List<String> kinds = warnings.stream().map(warning -> warning.kind().id()).distinct().toList();
    return new Result(
        !impaired,
        Stream.concat(kinds.stream(), Stream.ofNullable(unknown ? "node-unknown" : null))
            .collect(Collectors.joining(" ", "degraded: ", "")));
  }

  private static List<SafetyWarning> warnings(Reply.State state, Supplier<StatusView> views) {
    if (state.cib() == null) {
      return List.of();
    }
    if (!SbdDevice.isConfigured(state.cib())) {
      return SafetyWarning.withoutSbd(state);
    }
    StatusView view = views.get();
    return SafetyWarning.of(view.state(), view.cluster());
  }
}
