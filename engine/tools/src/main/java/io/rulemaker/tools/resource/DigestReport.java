package io.rulemaker.tools.resource;

import com.google.common.collect.Lists;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.DigestText;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.HashOrder;
import io.rulemaker.scheduler.config.DigestedParameters;
import io.rulemaker.scheduler.config.OperationSettings;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.tools.common.ExitStatus;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Prints the digests by which the scheduler detects changed parameters. */
record DigestReport(Request request) {
  private static final String TIMEOUT = "CRM_meta_timeout";
  private static final String USUAL_SECRETS = "passwd password user";

  void print() {
    Map<String, String> overrides = request.options.overrides();
    Resource resource = request.resource();
    Node node = request.requiredNode();
    if (!(resource instanceof Primitive primitive)) {
      throw Request.failure(ExitStatus.UNIMPLEMENT_FEATURE);
    }
    Optional<Element> entry = entry(primitive, node);
    String task = entry.map(op -> op.get("operation")).orElse("start");
    long interval =
        Durations.intervalMs(
            overrides.getOrDefault(
                    "CRM_meta_interval", entry.map(op -> op.get("interval")).orElse("0"))
                + "ms");
    Map<String, String> all = parameters(primitive, node, task, interval);
    XmlNode xml =
        request
            .output
            .xml()
            .add("digests")
            .set("resource", resource.id)
            .set("node", node.name)
            .set("task", task)
            .set("interval", interval + "ms");
    if (request.output.isFancy()) {
      request.output.line("Digests for %s %s action on %s:", resource.id, task, node.name);
    }
    print(xml, "all", "all", all, name -> true);
    List<String> secrets =
        words(entry.map(op -> op.get("op-secure-params", "")).orElse(USUAL_SECRETS));
    print(
        xml,
        "nonprivate",
        "non-private",
        all,
        name -> !secrets.contains(name) && !name.equals(TIMEOUT));
    entry
        .filter(op -> op.has("op-restart-digest"))
        .ifPresent(
            op ->
                print(
                    xml,
                    "nonreloadable",
                    "non-reloadable",
                    all,
                    name ->
                        !op.has("op-force-restart")
                            || words(op.get("op-force-restart")).contains(name)));
  }

  private static List<String> words(String list) {
    return List.of(list.strip().split("\\s+"));
  }

  /**
   * Returns the recorded operation whose digests are compared, preferring one with a restart
   * digest.
   */
  private Optional<Element> entry(Primitive resource, Node node) {
    return OperationListing.histories(request.cluster(), node.name).stream()
        .filter(history -> history.id().equals(resource.historyId()))
        .flatMap(history -> history.children("lrm_rsc_op").stream())
        .min(
            Comparator.comparing((Element op) -> !op.has("op-restart-digest"))
                .thenComparing(op -> !op.get("interval", "0").equals("0"))
                .thenComparing(op -> !"start".equals(op.get("operation"))));
  }

  private Map<String, String> parameters(
      Primitive resource, Node node, String task, long interval) {
    Cluster cluster = request.cluster();
    Map<String, String> overrides = request.options.overrides();
    // Insertion order matters, because it determines how the hash table resolves collisions.
    Map<String, String> configured = new LinkedHashMap<>();
    for (Element set :
        Lists.reverse(resource.config.definition().children("instance_attributes"))) {
      set.children("nvpair").forEach(pair -> configured.put(pair.get("name"), null));
    }
    Map<String, String> digested = DigestedParameters.of(cluster, resource, node);
    configured.keySet().retainAll(digested.keySet());
    configured.putAll(digested);
    OperationDefinition definition = OperationSettings.find(resource, task, interval, false);
    Map<String, String> all = new LinkedHashMap<>();
    for (Map<String, String> source :
        List.of(overrides, configured, OperationSettings.parameters(cluster, definition, node))) {
      HashOrder.ofTickets(source.keySet()).forEach(name -> all.putIfAbsent(name, source.get(name)));
    }
    all.keySet().removeIf(DigestedParameters::isExcludedFromDigest);
    if (interval > 0) {
      all.put(
          TIMEOUT,
          overrides.getOrDefault(
              TIMEOUT,
              OperationSettings.meta(cluster, resource, definition, task, interval)
                  .get("timeout")));
    }
    return all;
  }

  private void print(
      XmlNode xml, String type, String label, Map<String, String> all, Predicate<String> included) {
    Map<String, String> content = new LinkedHashMap<>(all);
    content.keySet().removeIf(included.negate());
    String hash = DigestText.digest(new TreeMap<>(content));
    request.output.line(
        "%s%s (%s parameters)", request.output.isFancy() ? "  * " : "", hash, label);
    content.forEach(xml.add("digest").set("type", type).set("hash", hash).add("parameters")::set);
  }
}
