package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import java.util.Objects;
import java.util.Set;

/** Formats constraints as crmsh statements. */
record ConstraintText(BlockText blocks) {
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

  /** Returns the statement for a constraint, or null if the element is not a constraint. */
  String of(Element constraint) {
    return switch (constraint.name()) {
      case "rsc_location" -> location(constraint);
      case "rsc_colocation" -> {
        String score = " " + Scores.show(constraint.get("score", "")) + ":";
        yield "colocation " + constraint.id() + score + body(constraint, "rsc", "with-rsc", "role");
      }
      case "rsc_order" -> {
        String kind = constraint.has("kind") ? " " + constraint.get("kind") + ":" : "";
        yield "order " + constraint.id() + kind + body(constraint, "first", "then", "action");
      }
      case "rsc_ticket" -> {
        String ticket = " " + constraint.get("ticket") + ":";
        yield "rsc_ticket " + constraint.id() + ticket + body(constraint, "rsc", "", "role");
      }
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
    out.append(otherAttributes(location));
    if (location.has("score")) {
      out.append(' ').append(Scores.show(location.get("score"))).append(": ");
      out.append(location.get("node"));
    }
    for (Element rule : location.children("rule")) {
      out.append(BlockText.CONTINUATION).append("rule").append(blocks.rule(rule));
    }
    return out.toString();
  }

  private static String body(Element constraint, String first, String second, String suffix) {
    return resources(constraint, first, second, suffix) + otherAttributes(constraint);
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
    Element previous = null;
    for (Element set : constraint.children("resource_set")) {
      boolean any = "false".equals(set.get("require-all"));
      boolean parallel = "false".equals(set.get("sequential"));
      // Without brackets, this set would be parsed as part of the preceding resource set.
      boolean ambiguous = previous != null && Objects.equals(previous.get(suffix), set.get(suffix));
      String bracket = any ? "[]" : parallel || ambiguous ? "()" : "";
      out.append(bracket.isEmpty() ? "" : " " + bracket.charAt(0));
      set.children().forEach(reference -> name(reference.id(), set.get(suffix), out));
      out.append(bracket.isEmpty() || parallel ? "" : " sequential=true");
      out.append(bracket.isEmpty() ? "" : " " + bracket.charAt(1));
      previous = bracket.isEmpty() ? set : null;
    }
    return out.toString();
  }

  private static void name(String resource, String suffix, StringBuilder out) {
    out.append(' ').append(resource);
    if (suffix != null) {
      out.append(':').append(suffix);
    }
  }

  private static String otherAttributes(Element constraint) {
    return BlockText.attributes(constraint, SEPARATELY_FORMATTED_ATTRIBUTES);
  }
}
