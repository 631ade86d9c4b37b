package io.rulemaker.admin.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.common.yaml.YamlWriter;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.status.Digests;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Hides the values and free text of an exported incident, except for its {@link SchedulingInputs}.
 * Equal values get the same pseudonym, so a replay notices the same changes. Pseudonyms are
 * numbered, because a hash could confirm a guess.
 */
public final class Pseudonyms {
  private static final String SCENARIO = "scenario.yaml";
  private static final Pattern WORD = Pattern.compile("\\S+");

  private final SchedulingInputs inputs = new SchedulingInputs();
  private final Map<String, String> byValue = new HashMap<>(Map.of("", ""));

  private Pseudonyms() {}

  /** Returns a copy of an export with pseudonyms. */
  public static IncidentExport apply(IncidentExport export) {
    try {
      return new IncidentExport(new Pseudonyms().hide(new TreeMap<>(export.files())));
    } catch (CibException | YamlException e) {
      throw AdminException.Kind.INVALID_INPUT.exception(
          e, "Cannot hide the values of the incident: %s", e.getMessage());
    }
  }

  private Map<String, String> hide(Map<String, String> files) throws CibException, YamlException {
    String original = files.remove(SCENARIO);
    ObjectNode scenario = (ObjectNode) new YamlFile(SCENARIO, original).tree();
    Map<String, Element> cibs = new TreeMap<>();
    for (Map.Entry<String, String> file : files.entrySet()) {
      if (file.getKey().startsWith("policies/")) {
        PolicySource policy = new PolicySource(file.getKey(), file.getValue());
        inputs.add(policy);
        file.setValue(policy.withoutComments().text());
      } else {
        Element cib = Cibs.upgraded(CibReader.parse(file.getValue(), file.getKey()));
        cib.child("configuration").removeChildren(each -> each.is("alerts") || each.is("acls"));
        inputs.add(cib);
        ConfiguredPolicies.of(cib).forEach(inputs::add);
        cibs.put(file.getKey(), cib);
      }
    }
    long start = Instant.parse(scenario.get("start").asText()).getEpochSecond();
    cibs.forEach((name, cib) -> files.put(name, CibWriter.write(hide(cib, start))));
    hideInScenario(scenario);
    String header = original.substring(0, original.indexOf("title:"));
    files.put(SCENARIO, header + YamlWriter.document(scenario));
    return files;
  }

  private Element hide(Element cib, long nowSeconds) {
    ConfiguredPolicies.removeComments(cib);
    cib.walk(element -> element.removeChildren(Element::isComment));
    for (Element section : cib.children()) {
      section.walk(element -> hideAttributes(element, section.is("status")));
    }
    hideAttributes(cib, true);
    if (cib.childrenOf("status").isEmpty()) {
      return cib;
    }
    // With the digests of the former values, every resource would restart.
    Digests.of(new Scheduler(PolicySet.builtIn()).observe(new ClusterSnapshot(cib, nowSeconds)))
        .rewrite();
    return cib;
  }

  private void hideAttributes(Element element, boolean isState) {
    // A simulated ping agent counts its hosts.
    boolean isList =
        element.is("nvpair")
            && "host_list".equals(element.get("name"))
            && SchedulingInputs.isOfConnectivityAgent(element);
    element
        .copyWithoutChildren()
        .forEachAttribute(
            (name, value) -> {
              if (isState ? isFreeText(element, name) : !inputs.includeAttribute(element, name)) {
                element.set(
                    name,
                    isList ? WORD.matcher(value).replaceAll(word -> of(word.group())) : of(value));
              }
            });
  }

  /** Returns whether an attribute outside the configuration holds text from a user or an agent. */
  private boolean isFreeText(Element element, String name) {
    if (element.is("nvpair") && name.equals("value")) {
      return !inputs.includeValue(element);
    } else if (element.is("ticket_state")) {
      return !name.matches("id|granted|standby|last-granted");
    }
    return name.matches("description|update-(reason|subject|user|origin|client)")
        || name.equals(NodeIndexes.ATTRIBUTE) // It contains the cluster name.
        || (name.equals("exit-reason") && !inputs.includeExitReasons());
  }

  private void hideInScenario(ObjectNode scenario) {
    scenario.put("title", scenario.get("title").asText().split(": ", 2)[0]);
    for (JsonNode step : scenario.path("steps")) {
      ((ObjectNode) step).remove("step");
      if (step.get("attribute") instanceof ObjectNode attribute
          && !inputs.includeNodeAttribute(attribute.get("name").asText())) {
        attribute.put("value", of(attribute.get("value").asText()));
      }
      if (step.get("operation-fails") instanceof ObjectNode fault && !inputs.includeExitReasons()) {
        fault.put("reason", of(fault.path("reason").asText()));
      }
    }
  }

  private String of(String value) {
    String next = "hidden-" + byValue.size();
    return byValue.computeIfAbsent(value, any -> next);
  }
}
