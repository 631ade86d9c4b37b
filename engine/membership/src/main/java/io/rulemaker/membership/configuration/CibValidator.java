package io.rulemaker.membership.configuration;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.value.Require;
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
  /**
   * The maximum total size of a resource's parameters, in bytes. Linux allows a process 2 MiB for
   * arguments and environment, and other variables use part of that.
   */
  private static final long MAX_RESOURCE_BYTES = 1 << 20;

  /** The maximum length of a resource id; leaves room for instance and operation suffixes. */
  private static final int MAX_ID_LENGTH = 500;

  private CibValidator() {}

  /**
   * Returns why a leader could not use a CIB.
   *
   * @param cib the CIB; not modified
   * @return a one-line message; empty if the CIB is usable
   */
  public static Optional<String> problem(Element cib) {
    if (!cib.is("cib") || cib.child("configuration") == null) {
      return Optional.of("the CIB has no configuration section");
    }
    Element trial = cib.copy();
    try {
      SchemaUpgrade.upgrade(trial, notice -> {});
      Cluster cluster = new Cluster(trial, 0, PolicySet.builtIn());
      ConfigurationReader.read(cluster);
      cluster.nodes.forEach(node -> Require.name(node.name, "node name"));
      cluster.resources.forEach(resource -> checkId(resource.id));
      trial.walk(CibValidator::checkOperation);
    } catch (Require.InvalidFieldException e) {
      return Optional.of(e.getMessage());
    } catch (CibException e) {
      return Optional.of(e.getMessage());
    } catch (RuntimeException | StackOverflowError e) {
      return Optional.of("the configuration cannot be read [" + e + "]");
    }
    Element configuration = trial.child("configuration");
    return sections(configuration).or(() -> nodes(configuration)).or(() -> tooLong(configuration));
  }

  private static void checkId(String id) {
    Require.name(id, "resource id");
    if (id.length() > MAX_ID_LENGTH) {
      throw new Require.InvalidFieldException(
          "id of resource ["
              + id.substring(0, 60)
              + "…] is longer than ["
              + MAX_ID_LENGTH
              + "] characters");
    }
  }

  private static void checkOperation(Element element) {
    if (element.is("op") && element.get("name") != null) {
      Require.name(element.get("name"), "name of <op> [" + element.get("id", "") + "]");
    }
  }

  /**
   * Checks that each section appears at most once and in the right place. Readers find sections at
   * any depth, so one nested in a resource would change the options of the whole cluster.
   */
  private static Optional<String> sections(Element configuration) {
    Set<String> known = new HashSet<>();
    String[] found = new String[1];
    configuration.walk(
        element -> {
          boolean section = CibDocument.SECTIONS.contains(element.name());
          Element in = element.parent();
          boolean there = in == configuration && !element.is("status");
          if (found[0] == null && section && !(there && known.add(element.name()))) {
            found[0] =
                "<"
                    + element.name()
                    + "> is misplaced or duplicated in <"
                    + in.name()
                    + "> ["
                    + in.get("id", "")
                    + "]; each section must appear at most once, directly in <configuration>";
          }
        });
    return Optional.ofNullable(found[0]);
  }

  /**
   * Checks that node names and ids are unique; a duplicate would be treated as unseen and fenced.
   */
  private static Optional<String> nodes(Element configuration) {
    Element section = configuration.child("nodes");
    Set<String> known = new HashSet<>();
    for (Element node : section == null ? List.<Element>of() : section.children("node")) {
      for (String field : List.of("id", "uname")) {
        String value = node.get(field, "");
        if (value.isBlank()) {
          return Optional.of("<node> [" + node.get("id", "") + "] has no " + field);
        }
        if (!known.add(field + "=" + value)) {
          return Optional.of("two <node> elements have the same " + field + " [" + value + "]");
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Checks for values too large to pass to an agent. Even a stop would fail, and the node would be
   * fenced.
   */
  private static Optional<String> tooLong(Element configuration) {
    String[] found = new String[1];
    configuration.walk(
        element -> {
          if (element.is("policy")) {
            return; // policies are not passed to agents, and their compiler has its own limit
          }
          long[] sum = new long[1];
          element.forEachAttribute(
              (name, value) -> found[0] = longest(element, name, value, found));
          if (element.is("primitive")) {
            element.walk(part -> part.forEachAttribute((name, value) -> sum[0] += value.length()));
          }
          if (sum[0] > MAX_RESOURCE_BYTES) {
            found[0] =
                "parameters of resource ["
                    + element.id()
                    + "] have more than ["
                    + MAX_RESOURCE_BYTES
                    + "] characters, the limit for an agent; store them in a file instead";
          }
        });
    return Optional.ofNullable(found[0]);
  }

  private static String longest(Element element, String name, String value, String[] found) {
    if (found[0] != null || Require.fitsProcessLimit(value)) {
      return found[0];
    }
    return name
        + " of <"
        + element.name()
        + "> ["
        + element.get("id", "")
        + "] is longer than ["
        + Require.MAX_PROCESS_STRING_BYTES
        + "] bytes, the limit for an agent; store it in a file instead";
  }
}
