package io.rulemaker.cli.adopt;

import io.rulemaker.cli.adopt.CorosyncReader.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Translates the settings of votequorum(5) into the {@code quorum} section of {@code node.yaml}. A
 * setting without an exact equivalent is omitted and reported as a blocker.
 */
final class VoteQuorum {
  private static final long DEFAULT_WINDOW_MS = 10_000;
  private static final long MIN_WINDOW_MS = 1_000;
  private static final long MAX_WINDOW_MS = 600_000;
  private static final int MAX_VOTES = 100;

  private final Section quorum;
  private final List<Node> nodes;
  private final Findings findings;
  private final Map<String, String> options = new LinkedHashMap<>();

  VoteQuorum(Section quorum, List<Node> nodes, Findings findings) {
    this.quorum = quorum;
    this.nodes = nodes;
    this.findings = findings;
  }

  /** Returns the options with their values in YAML syntax. */
  Map<String, String> options() {
    if (!quorum.text("provider").orElse("").equals("corosync_votequorum")) {
      findings.block(
          "quorum.provider is not corosync_votequorum, but Rulemaker always counts votes: configure"
              + " votequorum first");
    }
    votes();
    tieBreaker();
    lastManStanding();
    downscale();
    twoNode();
    quorum.all("device").forEach(this::device);
    reportRemainingOptions();
    return options;
  }

  private void votes() {
    long total = nodes.stream().mapToLong(Node::votes).sum();
    if (total == 0 || nodes.stream().anyMatch(node -> node.votes() > MAX_VOTES)) {
      findings.block("quorum_votes must be 0 to " + MAX_VOTES + ", and not 0 for all nodes");
    } else if (nodes.stream().anyMatch(node -> node.votes() != 1)) {
      options.put(
          "quorum_votes",
          nodes.stream()
              .map(node -> node.name() + ": " + node.votes())
              .collect(Collectors.joining(", ", "{", "}")));
    }
    long expected = quorum.number("expected_votes", total);
    if (expected != total && quorum.all("device").isEmpty()) {
      findings.block(
          ("quorum.expected_votes is %d, but Rulemaker expects the %d votes of the nodelist: remove"
                  + " the option, or correct the nodelist")
              .formatted(expected, total));
    }
  }

  /**
   * Translates the tie breaker options. Always names the node explicitly, because Corosync defaults
   * to the lowest node ID while Rulemaker defaults to the first node by name.
   */
  private void tieBreaker() {
    String choice = quorum.text("auto_tie_breaker_node").orElse("lowest");
    if (!quorum.flag("auto_tie_breaker", false)) {
      return;
    }
    List<Node> candidates = new ArrayList<>(nodes);
    candidates.sort(Comparator.comparingLong(Node::id));
    if (!choice.equals("lowest") && !choice.equals("highest")) {
      candidates.removeIf(node -> !choice.equals(Long.toString(node.id())));
    }
    if (candidates.isEmpty() || candidates.get(0).id() == 0) {
      findings.block(
          "quorum.auto_tie_breaker_node '"
              + choice
              + "' must identify one node: specify lowest, highest or a single id, and give each"
              + " node a nodeid");
      return;
    }
    Node breaker = candidates.get(choice.equals("highest") ? candidates.size() - 1 : 0);
    options.put("auto_tie_breaker", "true");
    options.put("auto_tie_breaker_node", breaker.name());
  }

  private void lastManStanding() {
    long windowMs = quorum.number("last_man_standing_window", DEFAULT_WINDOW_MS);
    if (!quorum.flag("last_man_standing", false)) {
      return;
    }
    if (windowMs < MIN_WINDOW_MS || windowMs > MAX_WINDOW_MS) {
      findings.block(
          "quorum.last_man_standing_window is %d: specify %d to %d"
              .formatted(windowMs, MIN_WINDOW_MS, MAX_WINDOW_MS));
      return;
    }
    options.put("last_man_standing", "true");
    options.put("last_man_standing_window", windowMs + "ms");
    if (options.containsKey("auto_tie_breaker")) {
      findings.note(
          "when the tie-breaking node is no longer expected, the first remaining node by name"
              + " takes its place");
    }
  }

  private void downscale() {
    if (quorum.flag("expected_votes_tracking", false)) {
      findings.note(
          "quorum.expected_votes_tracking is not needed: the expected votes are stored with the"
              + " configuration");
    }
    if (quorum.flag("allow_downscale", false)) {
      findings.block(
          "quorum.allow_downscale stops at the configured expected votes in Corosync, but has no"
              + " lower limit in Rulemaker: remove it, and set it in node.yaml if that is"
              + " acceptable");
    }
  }

  private void twoNode() {
    boolean twoNode = quorum.flag("two_node", false);
    boolean waitForAll = quorum.flag("wait_for_all", twoNode);
    if (twoNode && nodes.size() != 2) {
      findings.note("quorum.two_node has no effect with " + nodes.size() + " nodes");
    } else if (twoNode && !options.isEmpty()) {
      findings.block(
          "quorum.two_node cannot be combined with " + options.keySet() + ": remove one of them");
    } else if (twoNode) {
      options.put("two_node", "true");
      if (!waitForAll) {
        findings.block(
            "quorum.wait_for_all cannot be 0 with two_node: after a cold start Rulemaker waits for"
                + " the other node, or for 'rulemaker fence confirm'. Remove the option");
      }
    }
    if (waitForAll) {
      options.put("wait_for_all", "true");
    }
  }

  /** A witness has one vote, and breaks the tie between two halves. */
  private void device(Section device) {
    Section net = device.section("net");
    boolean lastManStanding = net.text("algorithm").orElse("ffsplit").equals("lms");
    if (nodes.size() % 2 == 1
        || device.number("votes", lastManStanding ? nodes.size() - 1 : 1) != 1) {
      findings.block(
          "a witness replaces only a quorum device with one vote for an even number of members: use"
              + " the algorithm ffsplit, or remove the device");
    }
    findings.note(
        "a witness votes for the half that asks first: it has no tie_breaker, and runs no heuristics");
  }

  private void reportRemainingOptions() {
    for (String option : quorum.unread()) {
      if (!option.startsWith("quorum.device.")) {
        findings.block(option + " is unknown and cannot be carried over: remove it");
      }
    }
  }
}
