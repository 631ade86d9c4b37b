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

/** Handles {@code /health}. The endpoint is unauthenticated, so it reveals no names or paths. */
record Health(StateCache cache) implements Router.Endpoint {
  private record Result(boolean healthy, String text) {}

  @Override
  public void handle(Exchange exchange) throws IOException {
    Result result;
    try {
      result = check(cache.state());
    } catch (HttpError e) {
      result = new Result(false, "no-answer");
    }
    exchange.response().setStatus(result.healthy() ? OK_200 : SERVICE_UNAVAILABLE_503);
    exchange.send(
        "text/plain;charset=utf-8", (result.text() + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private Result check(Reply.State state) {
    if (state.leader() == null) {
      return new Result(false, "no-leader");
    }
    if (!state.quorate()) {
      return new Result(false, "no-quorum");
    }
    List<SafetyWarning> warnings = warnings(state);
    if (warnings.isEmpty()) {
      return new Result(true, "ok");
    }
    // Fail the check only for a warning that impairs this node. Otherwise, a cluster-wide warning
    // would make a load balancer drop every node.
    boolean impaired =
        warnings.stream()
            .filter(warning -> warning.kind() == SafetyWarning.Kind.DATA_DIRECTORY_UNWRITABLE)
            .anyMatch(warning -> state.node().equals(warning.node()));
    List<String> kinds = warnings.stream().map(warning -> warning.kind().id()).distinct().toList();
    return new Result(!impaired, "degraded: " + String.join(" ", kinds));
  }

  private List<SafetyWarning> warnings(Reply.State state) {
    if (state.cib() == null) {
      return List.of();
    }
    if (!SbdDevice.isConfigured(state.cib())) {
      return SafetyWarning.withoutSbd(state);
    }
    StatusView view = cache.view();
    return SafetyWarning.of(view.state(), view.cluster());
  }
}
