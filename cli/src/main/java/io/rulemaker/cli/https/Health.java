package io.rulemaker.cli.https;

import io.rulemaker.cli.live.SafetyWarning;
import io.rulemaker.cli.live.StatusView;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.fencing.sbd.SbdDevice;
import java.util.List;
import java.util.stream.Collectors;

/** Handles {@code /health}. The endpoint is unauthenticated, so it reveals no names or paths. */
final class Health {
  private Health() {}

  /** Returns 503 if this node is impaired, otherwise 200; the body lists the warnings. */
  static Answer of(StateCache cache) {
    try {
      Reply.State state = cache.state();
      if (state.leader() == null) {
        return Answer.text(HttpError.UNAVAILABLE, "no-leader\n");
      }
      return state.quorate()
          ? of(state.node(), warnings(cache, state))
          : Answer.text(HttpError.UNAVAILABLE, "no-quorum\n");
    } catch (HttpError e) {
      return Answer.text(HttpError.UNAVAILABLE, "no-answer\n");
    }
  }

  private static List<SafetyWarning> warnings(StateCache cache, Reply.State state)
      throws HttpError {
    if (state.cib() == null) {
      return List.of();
    }
    if (!SbdDevice.isConfigured(state.cib())) {
      return SafetyWarning.withoutSbd(state);
    }
    StatusView view = cache.view();
    return SafetyWarning.of(view.state(), view.cluster());
  }

  /**
   * Builds the response for a list of warnings. Only a warning that impairs this node yields 503,
   * so that a load balancer does not drop all nodes because of a warning that they all report.
   */
  private static Answer of(String node, List<SafetyWarning> warnings) {
    if (warnings.isEmpty()) {
      return Answer.text(200, "ok\n");
    }
    boolean impaired =
        warnings.stream()
            .anyMatch(
                warning ->
                    warning.kind() == SafetyWarning.Kind.DATA_DIRECTORY_UNWRITABLE
                        && node.equals(warning.node()));
    return Answer.text(
        impaired ? HttpError.UNAVAILABLE : 200,
        warnings.stream()
            .map(warning -> warning.kind().id())
            .distinct()
            .collect(Collectors.joining(" ", "degraded: ", "\n")));
  }
}
