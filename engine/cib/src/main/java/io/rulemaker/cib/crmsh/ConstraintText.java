package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import java.util.Objects;
import java.util.Set;

/** Formats constraints as crmsh statements. */
final class ConstraintText {
  private static final Set<String> SEPARATELY_FORMATTED_ATTRIBUTES =
      Set.of(
          "id",
          "rsc",
          "rsc-pattern",
          "rsc-role",
          "with-rsc",
          "with-rsc-role",
          "first",
          "first-action",
          "then",
          "then-action",
          "score",
          "kind",
          "node",
          "ticket");

  private final BlockText blocks;

  ConstraintText(BlockText blocks) {
    this.blocks = blocks;
  }

  /** Returns the statement for a constraint, or null if the element is not a constraint. */
  String of(Element constraint) {
    return switch (constraint.name()) {
      case "rsc_location" -> location(constraint);
      case "rsc_colocation" -> {
        String score = constraint.get("score", "");
        yield "colocation "
            + constraint.id()
            + " "
            + Scores.show(score)
            + ":"
            + resources(constraint, "rsc", "with-rsc", "role")
            + others(constraint);
      }
      case "rsc_order" ->
          "order "
              + constraint.id()
              + (constraint.has("kind") ? " " + constraint.get("kind") + ":" : "")
              + resources(constraint, "first", "then", "action")
              + others(constraint);
      case "rsc_ticket" ->
          "rsc_ticket "
              + constraint.id()
              + " "
              + constraint.get("ticket")
              + ":"
              + resources(constraint, "rsc", "", "role")
              + others(constraint);
      default -> null;
    };
  }

  private String location(Element location) {
    StringBuilder out = new StringBuilder("location ").append(location.id()).append(' ');
    if (location.has("rsc-pattern")) {
      out.append(BlockText.quoted("/" + location.get("rsc-pattern") + "/"));
    } else if (location.child("resource_set") != null) {
      out.append('{').append(resources(location, "", "", "role")).append(" }");
    } else {
      out.append(location.get("rsc"));
    }
    out.append(others(location));
    if (location.has("score")) {
      out.append(' ').append(Scores.show(location.get("score"))).append(": ");
      out.append(location.get("node"));
    }
    for (Element rule : location.children("rule")) {
      out.append(" \\\n\trule").append(blocks.rule(rule));
    }
    return out.toString();
  }

  private static String resources(Element constraint, String first, String second, String suffix) {
    StringBuilder out = new StringBuilder();
    if (constraint.child("resource_set") == null) {
      name(constraint.get(first), constraint.get(first + "-" + suffix), out);
      if (!second.isEmpty()) {
        name(constraint.get(second), constraint.get(second + "-" + suffix), out);
      }
      return out.toString();
    }
    Element before = null;
    for (Element set : constraint.children("resource_set")) {
      boolean any = "false".equals(set.get("require-all"));
      boolean parallel = "false".equals(set.get("sequential"));
      // Without brackets, this set would be parsed as part of the previous one.
      boolean apart = before != null && Objects.equals(before.get(suffix), set.get(suffix));
      String bracket = any ? "[]" : parallel || apart ? "()" : "";
      out.append(bracket.isEmpty() ? "" : " " + bracket.charAt(0));
      set.children().forEach(reference -> name(reference.id(), set.get(suffix), out));
      out.append(bracket.isEmpty() || parallel ? "" : " sequential=true");
      out.append(bracket.isEmpty() ? "" : " " + bracket.charAt(1));
      before = bracket.isEmpty() ? set : null;
    }
    return out.toString();
  }

  private static void name(String resource, String suffix, StringBuilder out) {
    out.append(' ').append(resource);
    if (suffix != null) {
      out.append(':').append(suffix);
    }
  }

  private static String others(Element constraint) {
    return BlockText.attributes(constraint, SEPARATELY_FORMATTED_ATTRIBUTES);
  }
}
