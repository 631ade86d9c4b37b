package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Applies crmsh statements for options, defaults, nodes, tags, fencing levels and alerts. */
final class ClusterStatements {
  private final Sections sections;
  private final StatementCursor words;

  ClusterStatements(Sections sections, StatementCursor words) {
    this.sections = sections;
    this.words = words;
  }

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
              "unknown statement ["
                  + verb
                  + "]; expected one of "
                  + String.join(", ", CrmshLoader.VERBS));
    }
    words.end();
  }

  /**
   * Merges values into the set with the given id, or into the default set. If the existing or the
   * new set has a rule, the whole set is replaced.
   */
  private void options(String section, String tag, String usualId) throws EditException {
    Element owner = sections.configuration().getOrCreateChild(section);
    String id = words.takePair("$id");
    if (Scores.hasTrailingColon(words.peek()) && Scores.read(withoutColon(words.peek())) == null) {
      id = withoutColon(words.next("the id"));
    }
    if (id == null && !words.has()) {
      throw words.error("NAME=VALUE is missing");
    }
    Element existing = find(owner, tag, id, usualId);
    UniqueIdGenerator ids = new UniqueIdGenerator(sections.configuration(), existing);
    String wanted = id != null ? id : existing == null ? usualId : existing.id();
    Element fresh = new BlockReader(words, ids).read(new Element(section), tag, wanted);
    fresh.detach();
    if (existing == null) {
      owner.add(fresh);
    } else if (existing.child("rule") == null && fresh.child("rule") == null) {
      merge(existing, fresh);
    } else if (!SemanticComparison.same(existing, fresh)) {
      int position = owner.children().indexOf(existing);
      existing.detach();
      owner.insert(position, fresh);
    }
  }

  private static String withoutColon(String word) {
    return Scores.hasTrailingColon(word) ? Scores.withoutColon(word) : word;
  }

  /**
   * Returns the set to modify, or null if a new set is needed, for example for a set with a rule
   * and no id.
   */
  private Element find(Element owner, String tag, String id, String usualId) {
    List<Element> blocks = owner.children(tag);
    String wanted = id == null ? usualId : id;
    Element named =
        blocks.stream().filter(block -> wanted.equals(block.id())).findFirst().orElse(null);
    boolean ruled = words.peek().equals("rule") || words.peekSecond().equals("rule");
    if (id != null || named != null && !ruled && named.child("rule") == null) {
      return named;
    }
    // Other sets of cluster options belong to agents, but any set of defaults can be reused.
    return ruled || tag.equals("cluster_property_set")
        ? null
        : blocks.stream()
            .filter(block -> block.child("rule") == null && !block.has("id-ref"))
            .findFirst()
            .orElse(null);
  }

  private static void merge(Element existing, Element fresh) {
    for (Element pair : fresh.children("nvpair")) {
      Element old =
          existing.children("nvpair").stream()
              .filter(p -> pair.get("name").equals(p.get("name")))
              .findFirst()
              .orElse(null);
      if (old != null) {
        old.set("value", pair.get("value"));
      } else {
        pair.detach();
        existing.add(pair);
      }
    }
    existing.set("score", fresh.has("score") ? fresh.get("score") : existing.get("score"));
  }

  /** Applies {@code node [ID:] NAME[:TYPE] [attributes …] [utilization …]}. */
  private void node() throws EditException {
    String id = words.takePair("$id");
    if (Scores.hasTrailingColon(words.peek())) {
      id = withoutColon(words.next("the id"));
    }
    String[] name = words.next("the name of the node").split(":", 2);
    Element nodes = sections.configuration().getOrCreateChild("nodes");
    Element existing =
        nodes.children("node").stream()
            .filter(node -> name[0].equals(node.get("uname")))
            .findFirst()
            .orElse(null);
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

  /** Applies {@code tag ID[:] THING…}. */
  private void tag() throws EditException {
    String id = withoutColon(words.next("the id"));
    Element replaced = sections.replaced(words, id, "tag");
    Element tag = new Element("tag").set("id", id);
    do {
      tag.add(new Element("obj_ref").set("id", words.next("the id to tag")));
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
        target = withoutColon(word);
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
    levels.forEach((nodeName, list) -> addLevels(section, ids, nodeName, list));
    if (old == null || !SemanticComparison.same(old, section)) {
      if (old != null) {
        old.detach();
      }
      sections.configuration().add(section);
    }
  }

  private List<String> allNodes() throws EditException {
    Element nodes = sections.configuration().child("nodes");
    if (nodes == null || nodes.children("node").isEmpty()) {
      throw words.error(
          "no nodes are configured yet; specify the target before the devices: NODE: DEVICES");
    }
    return nodes.children("node").stream().map(node -> node.get("uname")).toList();
  }

  private static void addLevels(
      Element section, UniqueIdGenerator ids, String target, List<String> deviceLists) {
    int index = 1;
    for (String devices : deviceLists) {
      Element level = section.add(new Element("fencing-level").set("id", ids.of("fencing")));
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
