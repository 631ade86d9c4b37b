package io.rulemaker.analysis.verify;

import io.rulemaker.analysis.simulate.ConnectivityAgent;
import io.rulemaker.analysis.simulate.UnsetAttribute;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the node attributes that rules read with those that nodes have and agents set. */
final class AttributeCheck {
  private static final List<String> BUILT_IN =
      List.of("#uname", "#id", "#kind", "#is_dc", "#cluster-name", "#site-name", "#role");

  private final Cluster cluster;

  /** The resources of connectivity agents, by the attribute that they set. */
  private final Map<String, Primitive> writers = new TreeMap<>();

  AttributeCheck(Cluster cluster) {
    this.cluster = cluster;
    for (ConnectivityAgent agent : ConnectivityAgent.of(cluster)) {
      cluster.primitives().stream()
          .filter(each -> InstanceIds.stripInstanceNumber(each.id).equals(agent.resource()))
          .forEach(each -> writers.putIfAbsent(agent.attribute(), each));
    }
  }

  /**
   * Warns if a built-in attribute is misspelled, or if the connectivity agent that should set an
   * attribute is missing or not cloned.
   */
  void check(Element constraints) {
    for (Element location : constraints.children("rsc_location")) {
      for (Element expression : location.descendants("expression")) {
        checkAttribute(location, expression.get("attribute", ""));
      }
    }
    ConnectivityAgent.of(cluster).forEach(agent -> checkThresholds(constraints, agent));
    for (UnsetAttribute unset : UnsetAttribute.of(cluster)) {
      if (hasDefaultName(unset)) {
        String agent =
            unset.name().equals(ConnectivityAgent.PING_ATTRIBUTE)
                ? "ocf:pacemaker:ping"
                : "ocf:heartbeat:ethmonitor";
        cluster.warn(
            Code.UNMATCHED_ATTRIBUTE,
            unset.location(),
            "no resource sets node attribute '" + unset.name() + "'",
            remedy(unreadAttributes(), "add a cloned resource " + agent));
      }
    }
  }

  /** Warns about a rule that bans a node even if its agent reports full connectivity. */
  private void checkThresholds(Element constraints, ConnectivityAgent agent) {
    long healthy = (long) agent.targets() * agent.multiplier();
    for (Element rule : constraints.grandchildren("rsc_location", "rule")) {
      boolean anySuffices = rule.children().size() == 1 || "or".equals(rule.get("boolean-op"));
      if (anySuffices
          && rule.children("expression").stream()
              .filter(expression -> agent.attribute().equals(expression.get("attribute")))
              .anyMatch(expression -> bansWhileUnset(expression) && matches(expression, healthy))) {
        cluster.warn(
            Code.QUESTIONABLE_CONSTRAINT,
            rule.parent(),
            "the rule bans even a healthy node, on which '%s' sets '%s' to %s"
                .formatted(agent.resource(), agent.attribute(), healthy),
            "correct the value in the rule, or the multiplier of the resource");
      }
    }
  }

  /** Returns whether an expression that excludes low or unexpected numbers matches a value. */
  private static boolean matches(Element expression, long value) {
    OptionalLong limit = Integers.parse(expression.get("value"));
    return limit.isPresent()
        && switch (expression.get("operation", "")) {
          case "lt" -> value < limit.getAsLong();
          case "lte" -> value <= limit.getAsLong();
          case "ne" -> value != limit.getAsLong();
          default -> false;
        };
  }

  private void checkAttribute(Element location, String attribute) {
    if (attribute.startsWith("#")) {
      String message = "unknown built-in node attribute '" + attribute + "'";
      SpellingSuggester.suggest(attribute, BUILT_IN)
          .ifPresent(remedy -> cluster.warn(Code.UNMATCHED_ATTRIBUTE, location, message, remedy));
    }
    Primitive writer = writers.get(attribute);
    if (writer != null && !(writer.top() instanceof Clone) && cluster.nodes.size() > 1) {
      cluster.warn(
          Code.UNMATCHED_ATTRIBUTE,
          location,
          "node attribute '%s' is set on only one node, the one that runs '%s'"
              .formatted(attribute, writer.id),
          "clone " + writer.id);
    }
  }

  /**
   * Warns about connectivity attributes that no rule reads, and about other attributes that nothing
   * appears to set. These warnings are advisory, because scripts can set and read attributes too.
   */
  void review() {
    List<String> unread = unreadAttributes();
    for (UnsetAttribute unset : UnsetAttribute.of(cluster)) {
      boolean suspect = !unread.isEmpty() || bansWhileUnset(unset.reader());
      if (suspect && !hasDefaultName(unset) && !mayBeSetByOtherAgent(unset.name())) {
        cluster.warn(
            Code.UNMATCHED_ATTRIBUTE,
            unset.location(),
            "no node has, and no known agent sets, node attribute '" + unset.name() + "'",
            remedy(unread, "check its name, and that an agent or a script sets it"));
      }
    }
    for (String attribute : unread) {
      cluster.warn(
          Code.UNMATCHED_ATTRIBUTE,
          writers.get(attribute).config.definition(),
          "the resource sets node attribute '" + attribute + "', but no rule reads it",
          "add a location rule such as '-inf: not_defined %1$s or %1$s lte 0'"
              .formatted(attribute));
    }
  }

  private static String remedy(List<String> unread, String otherwise) {
    return unread.isEmpty() ? otherwise : "use the existing attribute '" + unread.get(0) + "'";
  }

  /** Returns the attributes of connectivity agents that no rule or configured policy reads. */
  private List<String> unreadAttributes() {
    List<String> unread = new ArrayList<>(writers.keySet());
    if (!unread.isEmpty()) {
      cluster.cib.walk(element -> unread.remove(UnsetAttribute.attributeReadBy(element)));
      ConfiguredPolicies.of(cluster.cib)
          .forEach(policy -> unread.removeIf(policy.text()::contains));
    }
    return unread;
  }

  private static boolean hasDefaultName(UnsetAttribute unset) {
    return unset.name().equals(ConnectivityAgent.PING_ATTRIBUTE)
        || unset.name().startsWith(ConnectivityAgent.LINK_ATTRIBUTE_PREFIX);
  }

  /** Returns whether an expression is true without its attribute, and belongs to a ban. */
  private static boolean bansWhileUnset(Element expression) {
    return List.of("not_defined", "ne", "lt", "lte").contains(expression.get("operation", ""))
        && Score.parse(expression.parent().get("score", "0")).orElse(0) <= -Score.INFINITY;
  }

  /**
   * Returns whether an attribute is named after a resource or its agent, like {@code pgsql-status},
   * or is the value of a resource's parameter.
   */
  private boolean mayBeSetByOtherAgent(String attribute) {
    String words = words(attribute);
    return cluster.primitives().stream()
        .filter(each -> !ConnectivityAgent.isKnown(each.config.agent().type()))
        .anyMatch(
            each ->
                Stream.of(InstanceIds.stripInstanceNumber(each.id), each.config.agent().type())
                        .anyMatch(name -> name != null && words.contains(words(name)))
                    || each.config.definition().descendants("nvpair").stream()
                        .anyMatch(pair -> attribute.equals(pair.get("value"))));
  }

  /** Returns a name in lower case, with a hyphen before and after each of its words. */
  private static String words(String name) {
    return "-" + name.toLowerCase(Locale.ROOT).replace('_', '-') + "-";
  }
}
