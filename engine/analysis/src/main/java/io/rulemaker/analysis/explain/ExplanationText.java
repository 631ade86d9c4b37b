package io.rulemaker.analysis.explain;

import io.rulemaker.analysis.explain.ResourceExplanation.Contribution;
import io.rulemaker.analysis.explain.ResourceExplanation.NodeExplanation;
import io.rulemaker.cib.value.Score;
import java.util.ArrayList;
import java.util.List;

/** Formats explanations as lines of text for operators. */
public final class ExplanationText {
  private static final String INDENT = "  ";
  private static final String OFFSET_NOTE =
      "the scores below include an offset of +%s on every allowed node, so that policy penalties"
          + " do not ban a node";

  private final List<String> lines = new ArrayList<>();

  private ExplanationText() {}

  public static List<String> of(ResourceExplanation explanation) {
    ExplanationText text = new ExplanationText();
    text.resource(explanation, "", 0);
    return text.lines;
  }

  public static List<String> of(ActionExplanation action) {
    ExplanationText text = new ExplanationText();
    text.action(action, "", true);
    return text.lines;
  }

  private void resource(ResourceExplanation e, String indent, long parentOffset) {
    String agent = e.agent().isEmpty() ? "" : " (" + e.agent() + ")";
    String inner = indent + INDENT;
    if (e.prevented() && e.then().equals(e.now())) {
      lines.add(indent + e.resource() + agent + " is " + e.now() + " because " + e.decision());
    } else {
      String inPlace = restarts(e) ? "will be restarted" : "no change";
      String then = e.then().equals(e.now()) ? inPlace : "will be " + e.then();
      lines.add(indent + e.resource() + agent + ": now " + e.now() + ", " + then);
      lines.add(inner + "Why: " + e.decision());
    }
    e.conditions().stream()
        .filter(condition -> !e.decision().contains(condition))
        .forEach(condition -> lines.add(inner + "Note: " + condition));
    long offset = e.nodes().stream().mapToLong(ExplanationText::offset).max().orElse(0);
    if (offset != 0 && offset != parentOffset) {
      lines.add(inner + "Note: " + OFFSET_NOTE.formatted(offset));
    }
    e.nodes().forEach(node -> node(node, inner));
    e.actions().forEach(action -> action(action, inner, false));
    if (e.promoted() != null) {
      promotedRole(e.promoted(), inner);
    }
    e.parts().forEach(part -> resource(part, inner, offset));
  }

  /** Adds the promotion scores. The reason has already been given for the clone. */
  private void promotedRole(ResourceExplanation role, String indent) {
    String then = role.then().equals(role.now()) ? "no change" : "will be " + role.then();
    lines.add(indent + role.resource() + ": now " + role.now() + ", " + then);
    role.nodes().forEach(node -> node(node, indent + INDENT));
  }

  private static long offset(NodeExplanation node) {
    return node.contributions().stream()
        .filter(each -> ScoreSources.isOffset(each.source()))
        .mapToLong(Contribution::score)
        .sum();
  }

  private static boolean restarts(ResourceExplanation e) {
    return e.parts().isEmpty()
        ? e.actions().stream().anyMatch(a -> a.task().equals("start") && a.fate().equals("planned"))
        : e.parts().stream().anyMatch(ExplanationText::restarts);
  }

  private void node(NodeExplanation node, String indent) {
    String marker = node.chosen() ? "> " : "  ";
    String obstacle = node.obstacle().isEmpty() ? "" : ", " + node.obstacle();
    lines.add(indent + marker + node.node() + ": score " + Score.text(node.score()) + obstacle);
    contributions(
        node.contributions().stream()
            .filter(each -> !ScoreSources.isOffset(each.source()))
            .toList(),
        indent);
    if (!node.promotion().isEmpty()) {
      lines.add(indent + INDENT + INDENT + "for promotion only:");
      contributions(node.promotion(), indent);
    }
  }

  private void contributions(List<Contribution> contributions, String indent) {
    for (Contribution contribution : contributions) {
      lines.add(indent + INDENT + INDENT + contribution(contribution));
      contribution.facts().forEach(fact -> lines.add(indent + " ".repeat(18) + "because " + fact));
    }
  }

  private static String contribution(Contribution c) {
    String score = Score.text(c.score());
    String signed = c.set() ? "=" + score : c.score() > 0 ? "+" + score : score;
    // The names of the scheduler's own sources mean nothing to an operator.
    boolean unnamed =
        ScoreSources.isInternal(c.source()) && !c.source().equals(ScoreSources.PROMOTION_SCORE);
    return String.format("%10s  %s%s", signed, unnamed ? "" : c.source() + ": ", c.text());
  }

  private void action(ActionExplanation a, String indent, boolean full) {
    String node = a.node().isEmpty() ? "" : " on " + a.node();
    String why = String.join("; ", a.why());
    lines.add(indent + a.task() + node + " [" + a.key() + "]: " + a.fate() + ", " + why);
    if (full) {
      a.waitsFor().forEach(other -> lines.add(indent + INDENT + "after  " + other));
      a.holdsUp().forEach(other -> lines.add(indent + INDENT + "before " + other));
      a.rules().forEach(rule -> lines.add(indent + INDENT + rule));
    }
  }
}
