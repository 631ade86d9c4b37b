package io.rulemaker.membership.configuration;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.value.PosixPattern;
import io.rulemaker.cib.value.Require;
import io.rulemaker.cib.value.Require.InvalidFieldException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.ConfigurationReader;
import io.rulemaker.scheduler.model.Cluster;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Validates a CIB before it is replicated by parsing it as a leader would. Every future leader must
 * be able to use a CIB that a quorum has persisted.
 */
public final class CibValidator {

  private CibValidator() {}

  /**
   * Returns a one-line reason why a leader could not use a CIB, or empty if the CIB is usable. Does
   * not modify the CIB.
   */
  public static Optional<String> problem(Element cib) {
    if (!cib.is("cib") || cib.child("configuration") == null) {
      return Optional.of("the CIB has no configuration section");
    }
    Element copy = cib.copy();
    try {
      SchemaUpgrade.upgrade(copy, notice -> {});
      Cluster cluster = new Cluster(copy, 0, PolicySet.builtIn());
      ConfigurationReader.read(cluster);
      cluster.nodes.forEach(node -> Require.name(node.name, "node name"));
      cluster.resources.forEach(resource -> checkId(resource.id));
      copy.walk(CibValidator::checkOperation);
      Element configuration = copy.child("configuration");
      checkSections(configuration);
      checkNodes(configuration);
      configuration.walk(CibValidator::checkSize);
      configuration.walk(CibValidator::checkPatterns);
      return Optional.empty();
    } catch (InvalidFieldException | CibException e) {
      return Optional.of(requireNonNull(e.getMessage()));
    } catch (RuntimeException | StackOverflowError e) {
      return Optional.of("the configuration cannot be read: " + e);
    }
  }

  private static void checkId(String id) {
    Require.name(id, "resource id");
    if (id.length() > Limit.RESOURCE_ID.max()) {
      throw new InvalidFieldException(
          "resource '%.60s…': %s".formatted(id, Limit.RESOURCE_ID.refusal()));
    }
  }

  private static void checkOperation(Element element) {
    if (element.is("op") && element.get("name") != null) {
      Require.name(element.get("name"), "name of <op> '" + element.get("id", "") + "'");
    }
  }

  private static void checkPatterns(Element element) {
    for (String attribute : List.of("rsc-pattern", "target-pattern")) {
      if (element.has(attribute) && PosixPattern.isTooComplex(element.get(attribute))) {
        throw new InvalidFieldException(
            "%s of <%s> '%s' is too complex: %s, or it uses \\Q; use smaller repetition counts"
                .formatted(
                    attribute, element.name(), element.get("id", ""), Limit.PATTERN.refusal()));
      }
    }
  }

  /**
   * Checks that each section appears at most once and in the right place. The CIB parser finds
   * sections at any depth, so a section nested in a resource would change the options of the whole
   * cluster.
   */
  private static void checkSections(Element configuration) {
    Set<String> seen = new HashSet<>();
    configuration.walk(
        element -> {
          Element parent = element.parent();
          boolean wellPlaced = parent == configuration && !element.is("status");
          if (CibDocument.SECTIONS.contains(element.name())
              && !(wellPlaced && seen.add(element.name()))) {
            throw new InvalidFieldException(
                ("<%s> is misplaced or duplicated in <%s> '%s'; each section must appear at"
                        + " most once, directly in <configuration>")
                    .formatted(element.name(), parent.name(), parent.get("id", "")));
          }
        });
  }

  /**
   * Checks that node names and ids are unique. A duplicate node could never join and would be
   * fenced.
   */
  private static void checkNodes(Element configuration) {
    Set<String> seen = new HashSet<>();
    for (Element node : configuration.getOrCreateChild("nodes").children("node")) {
      for (String field : List.of("id", "uname")) {
        String value = node.get(field, "");
        if (value.isBlank()) {
          throw new InvalidFieldException("<node> '" + node.get("id", "") + "' has no " + field);
        }
        if (!seen.add(field + "=" + value)) {
          throw new InvalidFieldException(
              "two <node> elements have the same " + field + " '" + value + "'");
        }
      }
    }
  }

  /**
   * Checks that attribute values fit into an agent's environment. Oversized values would make every
   * operation fail, including stop.
   */
  private static void checkSize(Element element) {
    if (element.is("policy")) {
      return; // Policies are not passed to agents, and the policy compiler has its own size limit.
    }
    element.forEachAttribute(
        (name, value) -> {
          if (!Require.fitsProcessLimit(value)) {
            throw new InvalidFieldException(
                "%s of <%s> '%s' is longer than an agent can receive: %s; store it in a file instead"
                    .formatted(name, element.name(), element.get("id", ""), Limit.VALUE.refusal()));
          }
        });
    if (element.is("primitive") && totalLength(element) > Limit.RESOURCE.max()) {
      throw new InvalidFieldException(
          "parameters of resource '%s': %s; store them in a file instead"
              .formatted(element.id(), Limit.RESOURCE.refusal()));
    }
  }

  private static long totalLength(Element element) {
    long[] sum = new long[1];
    element.walk(part -> part.forEachAttribute((name, value) -> sum[0] += value.length()));
    return sum[0];
  }
}
