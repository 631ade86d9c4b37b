package io.rulemaker.node.diagnostics;

import io.rulemaker.admin.common.Secrets;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.cib.value.Redactor;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.node.diagnostics.IncidentJournal.Entry;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.status.Digests;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the configurations and policies of an exported incident, and removes their secrets. */
final class ExportedFiles {
  static final String CLUSTER = "cluster.xml";

  /** Replaces a secret. It is a valid ID, because a password can be part of a resource's name. */
  static final String REDACTED = "REDACTED";

  private final Secrets secrets = new Secrets();
  private final Map<String, String> files = new TreeMap<>();
  private final Map<PolicySource, String> policyFiles = new HashMap<>();
  private final List<PolicySource> localPolicies;
  private final PolicyRecord policyRecord;
  private final Cluster initial;
  private Element configuration;
  private List<PolicySource> policies;

  /** Begins with the state before the incident. The entries are searched for further secrets. */
  ExportedFiles(Element cib, long atMs, List<PolicySource> active, List<Entry> entries) {
    secrets.learn(cib);
    for (Entry entry : entries) {
      if (entry.what() instanceof Event.ConfigurationChanged change) {
        secrets.learn(change.configuration());
      }
    }
    this.localPolicies = active.stream().filter(each -> !each.file().equals(each.name())).toList();
    this.policyRecord = PolicyRecord.of(cib);
    Element clean = clean(cib);
    this.configuration = clean.child("configuration");
    this.initial =
        new Scheduler(PolicySet.builtIn()).observe(new ClusterSnapshot(clean, atMs / 1000));
    // The recorded digests would reveal the secrets, and missing ones would cause restarts.
    Digests.of(initial).rewrite();
    files.put(CLUSTER, CibWriter.write(clean));
  }

  /** Returns the cluster before the incident. */
  Cluster initial() {
    return initial;
  }

  /** Makes a configuration the current one. Returns its file, unless only policies have changed. */
  Optional<String> configure(Element changed) {
    Element before = configuration;
    Element cib = new Element("cib").set("validate-with", initial.cib.get("validate-with"));
    cib.add(changed.copy());
    configuration = clean(cib).child("configuration");
    return configuration.contentEquals(before)
        ? Optional.empty()
        : Optional.of(add("changes", "configuration.xml", CibWriter.write(configuration.parent())));
  }

  /** Returns the files of the policies that are active with the current configuration. */
  List<String> policies() {
    return Stream.concat(policies.stream(), localPolicies.stream())
        .map(
            policy ->
                policyFiles.computeIfAbsent(
                    policy, each -> add("policies", each.name(), clean(each.text()))))
        .toList();
  }

  /** Adds a file. Later versions keep the name, in numbered directories. */
  private String add(String directory, String name, String text) {
    String path = directory + "/" + name;
    for (int version = 2; files.putIfAbsent(path, text) != null; version++) {
      path = directory + "/" + version + "/" + name;
    }
    return path;
  }

  /** Removes the secrets from a CIB, and extracts its enabled policies. */
  private Element clean(Element cib) {
    policies = policyRecord.enabled(ConfiguredPolicies.of(cib));
    Element clean = secrets.redacted(cib);
    Element sections = clean.child("configuration");
    ConfiguredPolicies.removeReplaced(sections, policies);
    ConsoleSettings.removeFrom(sections);
    sections.removeChildren(
        each -> each.is(Integration.SECTION) || (each.is("policies") && each.children().isEmpty()));
    clean.walk(
        element ->
            element
                .copyWithoutChildren()
                .forEachAttribute(
                    (name, value) -> element.set(name, value.replace(Redactor.HIDDEN, REDACTED))));
    return clean;
  }

  /** Removes the secrets of the configurations from a name or from source code. */
  String clean(String text) {
    String clean = secrets.withoutKnownValues(text);
    return clean.equals(text) ? text : clean.replace(Redactor.HIDDEN, REDACTED);
  }

  /** Also removes whatever looks like a password. */
  String cleanMessage(String text) {
    return secrets.without(text).replace(Redactor.HIDDEN, REDACTED);
  }

  IncidentExport with(String scenario) {
    files.put("scenario.yaml", scenario);
    return new IncidentExport(files);
  }
}
