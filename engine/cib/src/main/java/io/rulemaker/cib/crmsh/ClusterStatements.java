package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.edit.OptionAliases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Applies crmsh statements for options, defaults, nodes, tags, fencing levels and alerts. */
record ClusterStatements(Sections sections, StatementCursor words) {

  void execute(String verb) throws EditException {
    switch (verb) {
      case "property" -> options("crm_config", "cluster_property_set", "cib-bootstrap-options");
      case "rsc_defaults" -> options("rsc_defaults", "meta_attributes", "rsc-options");
      case "op_defaults" -> options("op_defaults", "meta_attributes", "op-options");
      case "node" -> node();
      case "tag" -> tag();
      case "fencing_topology" -> fencingTopology();
      case "alert" -> alert();
      default ->
          throw words.error(
              "unknown statement '%s'; expected one of %s"
                  .formatted(verb, String.join(", ", CrmshLoader.VERBS)));
    }
    words.end();
  }

  /**
   * Merges options into the option set that the statement names, or into the default set. If the
   * existing or the new set has a rule, the whole set is replaced.
   */
  private void options(String section, String tag, String defaultId) throws EditException {
    Element owner = sections.configuration().getOrCreateChild(section);
    String id = words.takePair("$id");
    if (Scores.isIdLabel(words.peek())) {
      id = words.takeLabel();
    }
    if (id == null && !words.has()) {
      throw words.error("NAME=VALUE is missing");
    }
    Element existing = find(owner, tag, id, defaultId);
    UniqueIdGenerator ids = new UniqueIdGenerator(sections.configuration(), existing);
    String wanted = id != null ? id : existing == null ? defaultId : existing.id();
    Element fresh = new BlockReader(words, ids).read(new Element(section), tag, wanted);
    fresh.detach();
    if (section.equals("crm_config")) {
      fresh.children("nvpair").forEach(pair -> sections.writtenProperties().add(pair.get("name")));
      OptionAliases.removeSuperseded(sections.configuration(), sections.writtenProperties());
    }
    if (existing == null) {
      owner.add(fresh);
    } else if (existing.child("rule") == null && fresh.child("rule") == null) {
      merge(existing, fresh);
    } else if (!SemanticComparison.same(existing, fresh)) {
      existing.replaceWith(fresh);
    }
  }

  /** Returns the option set to modify, or null if a new set is needed. */
  private Element find(Element owner, String tag, String id, String defaultId) {
    Element named = owner.child(tag, "id", id == null ? defaultId : id);
    boolean hasRule = words.peek().equals("rule") || words.peekSecond().equals("rule");
    if (id != null || named != null && !hasRule && named.child("rule") == null) {
      return named;
    }
    // For defaults, any set without a rule can be reused. Other cluster property sets cannot,
    // because they may belong to an agent.
    return hasRule || tag.equals("cluster_property_set")
        ? null
        : NameValueBlocks.firstUnconditionalBlock(owner, tag);
  }

  private static void merge(Element existing, Element fresh) {
    for (Element pair : fresh.children("nvpair")) {
      Element old = existing.child("nvpair", "name", pair.get("name"));
      if (old != null) {
        old.set("value", pair.get("value"));
      } else {
        pair.detach();
        existing.add(pair);
      }
    }
    existing.set("score", fresh.get("score", existing.get("score")));
  }

  /** Applies {@code node [ID:] NAME[:TYPE] [attributes …] [utilization …]}. */
  private void node() throws EditException {
    String id = words.takePair("$id");
    if (Scores.hasTrailingColon(words.peek())) {
      id = words.takeLabel();
    }
    String[] name = words.next("the name of the node").split(":", 2);
    Element nodes = sections.configuration().getOrCreateChild("nodes");
    Element existing = nodes.child("node", "uname", name[0]);
    UniqueIdGenerator ids = new UniqueIdGenerator(sections.configuration(), existing);
    String wanted = existing != null ? existing.id() : id == null ? name[0] : id;
    Element fresh = new Element("node").set("id", wanted).set("uname", name[0]);
    fresh.set("type", name.length > 1 ? name[1] : null);
    fresh.set("description", words.takePair("description"));
    BlockReader blocks = new BlockReader(words, ids);
    while (words.has()) {
      if (words.take("attributes")) {
        blocks.read(fresh, "instance_attributes", "nodes-" + fresh.id());
      } else if (words.take("utilization")) {
        blocks.read(fresh, "utilization", "nodes-" + fresh.id() + "-utilization");
      } else {
        words.end();
      }
    }
    sections.put(fresh, existing);
  }

  /** Applies {@code tag ID[:] RESOURCE…}. */
  private void tag() throws EditException {
    String id = Scores.withoutColon(words.next("the id"));
    Element replaced = sections.replaced(words, id, "tag");
    Element tag = new Element("tag").set("id", id);
    do {
      tag.add("obj_ref", words.next("the id to tag"));
    } while (words.has());
    sections.put(tag, replaced);
  }

  /** Applies {@code fencing_topology [TARGET:] DEVICES… …}, which replaces all fencing levels. */
  private void fencingTopology() throws EditException {
    Map<String, List<String>> levels = new LinkedHashMap<>();
    String target = null;
    while (words.has()) {
      String word = words.next("a target or devices");
      if (Scores.hasTrailingColon(word)) {
        target = Scores.withoutColon(word);
      } else if (word.startsWith("attr:") || word.startsWith("pattern:")) {
        target = word;
      } else {
        for (String nodeName : target == null ? allNodes() : List.of(target)) {
          levels.computeIfAbsent(nodeName, t -> new ArrayList<>()).add(word);
        }
      }
    }
    if (levels.isEmpty()) {
      throw words.error("devices are missing; expected fencing_topology NODE: DEVICE[,DEVICE…] …");
    }
    Element section = new Element("fencing-topology");
    Element old = sections.configuration().child("fencing-topology");
    UniqueIdGenerator ids = new UniqueIdGenerator(sections.configuration(), old);
    for (Map.Entry<String, List<String>> each : levels.entrySet()) {
      addLevels(section, ids, each.getKey(), each.getValue());
    }
    if (old == null || !SemanticComparison.same(old, section)) {
      sections.replaceSection(section);
    }
  }

  private List<String> allNodes() throws EditException {
    List<Element> nodes = sections.configuration().childrenOf("nodes", "node");
    if (nodes.isEmpty()) {
      throw words.error(
          "no nodes are configured yet; specify the target before the devices: NODE: DEVICES");
    }
    return nodes.stream().map(node -> node.get("uname")).toList();
  }

  private static void addLevels(
      Element section, UniqueIdGenerator ids, String target, List<String> deviceLists)
      throws EditException {
    int index = 1;
    for (String devices : deviceLists) {
      Element level = section.add("fencing-level", ids.of("fencing"));
      if (target.startsWith("attr:") && target.indexOf('=') > 0) {
        level.set("target-attribute", target.substring(5, target.indexOf('=')));
        level.set("target-value", target.substring(target.indexOf('=') + 1));
      } else if (target.startsWith("pattern:")) {
        level.set("target-pattern", target.substring("pattern:".length()));
      } else {
        level.set("target", target);
      }
      level.set("index", Integer.toString(index++)).set("devices", devices);
    }
  }

  private void alert() throws EditException {
    String id = words.next("the id");
    Element replaced = sections.replaced(words, id, "alert");
    UniqueIdGenerator ids = new UniqueIdGenerator(sections.configuration(), replaced);
    sections.put(AlertStatement.read(words, id, ids), replaced);
  }
}
