package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints constraints in the format of {@code pcs constraint config}. */
final class PcsConstraintPrinter {
  private final List<Element> constraints;
  private final PcsOutputBuilder out;

  PcsConstraintPrinter(Element configuration, PcsOutputBuilder out) {
    this.constraints = configuration.childrenOf("constraints");
    this.out = out;
  }

  void all() {
    locations();
    orders();
    colocations();
    tickets();
  }

  private List<Element> of(String tag, boolean sets) {
    return out.select(
        constraints.stream()
            .filter(each -> each.is(tag) && sets == !each.children("resource_set").isEmpty())
            .toList());
  }

  /** Prints location constraints grouped by resource, patterns first. */
  void locations() {
    out.add(0, "Location Constraints:");
    Map<String, List<Element>> resources = new TreeMap<>();
    for (Element location : of("rsc_location", false)) {
      String name =
          location.has("rsc-pattern")
              ? "Resource pattern: " + location.get("rsc-pattern")
              : "Resource: " + location.get("rsc");
      resources.computeIfAbsent(name, n -> new ArrayList<>()).add(location);
    }
    resources.keySet().stream()
        .sorted((a, b) -> Boolean.compare(b.startsWith("Resource p"), a.startsWith("Resource p")))
        .forEach(name -> ofResource(name, resources.get(name)));
    sets("rsc_location");
  }

  private void ofResource(String name, List<Element> locations) {
    out.add(1, name);
    nodeScores("Enabled on:", locations.stream().filter(l -> !isBan(l)).toList());
    nodeScores("Disabled on:", locations.stream().filter(l -> isBan(l)).toList());
    for (Element location : locations) {
      if (location.child("rule") != null) {
        out.add(2, "Constraint: " + location.id() + discovery(location));
        location.children("rule").forEach(rule -> rule(rule, 3, out));
      }
    }
  }

  private static boolean isBan(Element location) {
    return location.get("score", "").startsWith("-");
  }

  private void nodeScores(String heading, List<Element> locations) {
    List<Element> nodeScores = locations.stream().filter(l -> l.has("node")).toList();
    if (!nodeScores.isEmpty()) {
      out.add(2, heading);
    }
    for (Element place : nodeScores) {
      String score = " (score:" + place.get("score") + ")";
      out.add(3, "Node: " + place.get("node") + score + discovery(place), place);
    }
  }

  private static String discovery(Element location) {
    String discovery = location.get("resource-discovery");
    return discovery == null ? "" : " (resource-discovery=" + discovery + ")";
  }

  static void rule(Element rule, int level, PcsOutputBuilder out) {
    String options = PcsOutputBuilder.sortedAttributes(rule, "id");
    out.add(level, "Rule: " + options, rule);
    for (Element part : rule.children()) {
      if (part.is("rule")) {
        rule(part, level + 1, out);
        continue;
      }
      out.add(level + 1, ("Expression: " + expression(part)).stripTrailing(), part);
      for (Element date : part.children()) {
        String name = date.is("duration") ? "Duration: " : "Date Spec: ";
        out.add(level + 2, name + PcsOutputBuilder.written(date), date);
      }
    }
  }

  private static String expression(Element part) {
    if (part.is("rsc_expression")) {
      return "resource %s:%s:%s"
          .formatted(part.get("class", ""), part.get("provider", ""), part.get("type", ""));
    }
    if (part.is("op_expression")) {
      String interval = part.has("interval") ? " interval=" + part.get("interval") : "";
      return "op " + part.get("name") + interval;
    }
    String operation = part.get("operation", "");
    if (!part.is("date_expression")) {
      String type = part.has("type") ? part.get("type") + " " : "";
      return part.has("value")
          ? part.get("attribute") + " " + operation + " " + type + part.get("value")
          : part.has("attribute")
              ? operation + " " + part.get("attribute")
              : PcsOutputBuilder.written(part);
    }
    return switch (operation) {
      case "gt" -> "date gt " + part.get("start");
      case "lt" -> "date lt " + part.get("end");
      case "in_range" -> "date in_range " + part.get("start") + " to " + part.get("end");
      default -> "";
    };
  }

  void orders() {
    out.add(0, "Ordering Constraints:");
    for (Element order : of("rsc_order", false)) {
      String first = action(order, "first-action") + order.get("first");
      String then = action(order, "then-action") + order.get("then");
      String kind =
          order.get("kind", order.get("score", "1").equals("0") ? "Optional" : "Mandatory");
      boolean oneWay = "false".equals(order.get("symmetrical"));
      String annotations = " (kind:" + kind + ")" + (oneWay ? " (non-symmetrical)" : "");
      out.add(1, first + " then " + then + annotations, order);
    }
    sets("rsc_order");
  }

  private static String action(Element order, String attribute) {
    return order.has(attribute) ? order.get(attribute) + " " : "";
  }

  void colocations() {
    out.add(0, "Colocation Constraints:");
    for (Element colocation : of("rsc_colocation", false)) {
      StringBuilder line = new StringBuilder(colocation.get("rsc"));
      line.append(" with ").append(colocation.get("with-rsc"));
      for (String option : List.of("score", "rsc-role", "with-rsc-role")) {
        if (colocation.has(option)) {
          line.append(
              " (" + option + ":" + PcsOutputBuilder.role(option, colocation.get(option)) + ")");
        }
      }
      out.add(1, line.toString(), colocation);
    }
    sets("rsc_colocation");
  }

  void tickets() {
    out.add(0, "Ticket Constraints:");
    for (Element ticket : of("rsc_ticket", false)) {
      String role = PcsOutputBuilder.role("rsc-role", ticket.get("rsc-role", ""));
      String options = PcsOutputBuilder.sortedAttributes(ticket, "id", "rsc", "rsc-role");
      out.add(1, (role + " " + ticket.get("rsc")).stripLeading() + " " + options, ticket);
    }
    sets("rsc_ticket");
  }

  private void sets(String tag) {
    List<Element> found = of(tag, true);
    if (!found.isEmpty()) {
      out.add(1, "Resource Sets:");
    }
    for (Element constraint : found) {
      String sets =
          constraint.children("resource_set").stream()
              .map(this::set)
              .collect(Collectors.joining(" "));
      String options = PcsOutputBuilder.sortedAttributes(constraint, "id");
      out.add(2, sets + (options.isEmpty() ? "" : " setoptions " + options), constraint);
    }
  }

  private String set(Element set) {
    String names =
        set.children("resource_ref").stream().map(Element::id).collect(Collectors.joining(" "));
    String options = PcsOutputBuilder.sortedAttributes(set, "id");
    return "set " + names + (options.isEmpty() ? "" : " " + options) + out.id(set);
  }
}
