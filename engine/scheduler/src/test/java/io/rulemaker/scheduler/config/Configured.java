package io.rulemaker.scheduler.config;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem;
import java.util.TreeMap;

/** Builds clusters for tests from fragments of a configuration. */
final class Configured {
  static final long NOW = 1_600_000_000L;

  private Configured() {}

  /**
   * Builds a cluster from the content of {@code <configuration>}, or from a whole {@code <cib>}.
   */
  static Cluster cluster(String content) {
    Cluster cluster = new Cluster(cib(content), NOW, PolicySet.builtIn());
    ConfigurationReader.read(cluster);
    return cluster;
  }

  static Element cib(String content) {
    String text =
        content.startsWith("<cib")
            ? content
            : "<cib have-quorum='1' validate-with='pacemaker-4.0'><configuration>"
                + content
                + "</configuration><status/></cib>";
    try {
      return CibReader.parse(text, "test");
    } catch (CibException e) {
      throw new IllegalArgumentException(e);
    }
  }

  static String options(String... namesAndValues) {
    return "<crm_config>" + block("cluster_property_set", "o", namesAndValues) + "</crm_config>";
  }

  static String nodes(String... names) {
    StringBuilder xml = new StringBuilder("<nodes>");
    for (String name : names) {
      xml.append("<node id='").append(name).append("' uname='").append(name).append("'/>");
    }
    return xml + "</nodes>";
  }

  static String resources(String... resources) {
    return "<resources>" + String.join("", resources) + "</resources>";
  }

  static String primitive(String id, String... content) {
    return "<primitive id='"
        + id
        + "' class='ocf' provider='test' type='Dummy'>"
        + String.join("", content)
        + "</primitive>";
  }

  static String meta(String id, String... namesAndValues) {
    return block("meta_attributes", id, namesAndValues);
  }

  static String parameters(String id, String... namesAndValues) {
    return block("instance_attributes", id, namesAndValues);
  }

  static String block(String tag, String id, String... namesAndValues) {
    StringBuilder xml = new StringBuilder("<" + tag + " id='" + id + "'>");
    for (int i = 0; i < namesAndValues.length; i += 2) {
      xml.append("<nvpair id='").append(id).append('-').append(i);
      xml.append("' name='").append(namesAndValues[i]);
      xml.append("' value='").append(namesAndValues[i + 1]).append("'/>");
    }
    return xml + "</" + tag + ">";
  }

  static Primitive primitive(Cluster cluster, String id) {
    return (Primitive) cluster.resource(id);
  }

  /** Formats a node table as sorted name=score pairs. */
  static String table(NodeTable table) {
    TreeMap<String, Integer> scores = new TreeMap<>();
    table.present().forEach(node -> scores.put(node.name, table.score(node)));
    return scores.toString();
  }

  /** Returns whether any reported problem contains the given text. */
  static boolean reports(Cluster cluster, String text) {
    return cluster.problems.stream().map(Problem::toString).anyMatch(p -> p.contains(text));
  }
}
