package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Prints a configuration, or one section of it, in the format of {@code pcs config} (pcs 0.11). */
public final class PcsPrinter {
  /** The order in which pcs shows top-level resources. */
  private static final List<String> ORDER = List.of("primitive", "group", "clone", "bundle");

  private final Element configuration;

  /** A text in the format of pcs, and the elements of the configuration that it describes. */
  public record Listing(String text, List<Element> elements) {}

  /** Creates a printer for a {@code <configuration>} element. */
  public PcsPrinter(Element configuration) {
    this.configuration = configuration;
  }

  /** Returns the whole configuration as {@code pcs config} prints it. */
  public Listing all() {
    PcsOutputBuilder out = new PcsOutputBuilder(true);
    out.add(0, "Cluster Name: " + property("cluster-name"));
    String nodes =
        configuration.childrenOf("nodes").stream()
            .map(n -> n.get("uname"))
            .collect(Collectors.joining(" "));
    for (String kind : List.of("Corosync Nodes:", "Pacemaker Nodes:")) {
      out.add(0, kind);
      out.add(0, " " + nodes);
    }
    out.space();
    out.add(0, "Resources:");
    resources(resource -> !isDevice(resource), 1, out);
    out.space();
    out.add(0, "Stonith Devices:");
    resources(PcsPrinter::isDevice, 1, out);
    out.add(0, "Fencing Levels:");
    levels(1, out);
    out.space();
    new PcsConstraintPrinter(configuration, out).all();
    out.space();
    PcsListings listings = new PcsListings(configuration, out);
    listings.alerts();
    out.space();
    out.add(0, "Resources Defaults:");
    defaults("rsc_defaults", 1, out);
    out.add(0, "Operations Defaults:");
    defaults("op_defaults", 1, out);
    out.space();
    properties(List.of(), out);
    out.space();
    out.add(0, "Tags:");
    listings.tags(1);
    return new Listing(out.build().text(), List.of(configuration));
  }

  /**
   * Returns one section as the corresponding pcs command prints it.
   *
   * @param name the section, such as {@code constraint} or {@code property}
   * @param words the items to show, such as IDs; empty for all
   * @param ids whether constraints are shown with their IDs
   * @return the listing; null if there is no such section
   */
  public Listing section(String name, List<String> words, boolean ids) {
    PcsOutputBuilder out = new PcsOutputBuilder(ids);
    PcsConstraintPrinter constraints = new PcsConstraintPrinter(configuration, out);
    PcsListings listings = new PcsListings(configuration, out);
    switch (name) {
      case "resource" ->
          resources(r -> words.isEmpty() && !isDevice(r) || words.contains(r.id()), 0, out);
      case "stonith" -> {
        resources(r -> words.isEmpty() && isDevice(r) || words.contains(r.id()), 0, out);
        if (words.isEmpty()) {
          out.space();
          out.add(0, "Fencing Levels:");
          levels(1, out);
        }
      }
      case "level" -> levels(0, out);
      case "constraint" -> constraints.all();
      case "location" -> constraints.locations();
      case "order" -> constraints.orders();
      case "colocation" -> constraints.colocations();
      case "ticket" -> constraints.tickets();
      case "property" -> properties(words, out);
      case "defaults" -> defaults("rsc_defaults", 0, out);
      case "op-defaults" -> defaults("op_defaults", 0, out);
      case "alert" -> listings.alerts();
      case "acl" -> listings.permissions(property("enable-acl").equals("true"));
      case "node-attributes" -> listings.values("node", "instance_attributes", words);
      case "node-utilization" -> listings.values("node", "utilization", words);
      case "utilization" -> listings.values("resource", "utilization", words);
      case "references" -> listings.references(words);
      case "group" -> {
        for (Element group : out.select(configuration.findAll(each -> each.is("group")))) {
          List<String> members = group.children("primitive").stream().map(Element::id).toList();
          out.add(0, group.id() + ": " + String.join(" ", members));
        }
      }
      case "tag" -> listings.tags(0);
      default -> {
        return null;
      }
    }
    return out.build();
  }

  private static boolean isDevice(Element resource) {
    return "stonith".equals(resource.get("class"));
  }

  private void resources(Predicate<Element> wanted, int level, PcsOutputBuilder out) {
    List<Element> found = new ArrayList<>();
    for (Element top : configuration.childrenOf("resources")) {
      if (wanted.test(top)) {
        found.add(top);
      } else {
        found.addAll(
            top.findAll(inner -> ConfigurationTree.isResource(inner) && wanted.test(inner)));
      }
    }
    found.sort(Comparator.comparing((Element each) -> ORDER.indexOf(each.name())));
    found.removeIf(each -> found.contains(each.parent()));
    out.select(found).forEach(each -> resource(each, level, out));
  }

  private void resource(Element resource, int level, PcsOutputBuilder out) {
    switch (resource.name()) {
      case "primitive" -> {
        String provider = resource.has("provider") ? " provider=" + resource.get("provider") : "";
        String agent =
            "class=" + resource.get("class") + provider + " type=" + resource.get("type");
        out.add(level, "Resource: " + resource.id() + " (" + agent + ")");
      }
      case "group" -> out.add(level, "Group: " + resource.id());
      case "bundle" -> {
        out.add(level, "Bundle: " + resource.id());
        bundle(resource, level + 1, out);
      }
      default -> out.add(level, "Clone: " + resource.id());
    }
    blocks(resource, "instance_attributes", "Attributes", level + 1, out);
    blocks(resource, "meta_attributes", "Meta Attributes", level + 1, out);
    blocks(resource, "utilization", "Utilization", level + 1, out);
    List<Element> operations = resource.childrenOf("operations", "op");
    if (!operations.isEmpty()) {
      out.add(level + 1, "Operations:");
      operations.forEach(operation -> operation(operation, level + 2, out));
    }
    ConfigurationTree.members(resource).forEach(child -> resource(child, level + 1, out));
  }

  private static void blocks(
      Element owner, String tag, String heading, int level, PcsOutputBuilder out) {
    for (Element block : owner.children(tag)) {
      out.add(level, heading + ": " + block.id());
      out.addPairs(level + 1, PcsOutputBuilder.pairs(block));
    }
  }

  private static void operation(Element operation, int level, PcsOutputBuilder out) {
    out.add(level, operation.get("name") + ": " + operation.id());
    Map<String, String> pairs =
        new LinkedHashMap<>(PcsOutputBuilder.attributes(operation, "id", "name"));
    operation.children().forEach(block -> pairs.putAll(PcsOutputBuilder.pairs(block)));
    out.addPairs(level + 1, pairs);
  }

  private static void bundle(Element bundle, int level, PcsOutputBuilder out) {
    for (Element part : bundle.children()) {
      switch (part.name()) {
        case "docker" -> out.add(level, "Docker: " + PcsOutputBuilder.written(part));
        case "podman" -> out.add(level, "Podman: " + PcsOutputBuilder.written(part));
        case "rkt" -> out.add(level, "Rkt: " + PcsOutputBuilder.written(part));
        case "network" -> {
          out.add(level, "Network: " + PcsOutputBuilder.written(part));
          mappings("Port Mapping:", part, level, out);
        }
        case "storage" -> mappings("Storage Mapping:", part, level, out);
        default -> {} // The caller prints resources and attribute blocks.
      }
    }
  }

  private static void mappings(String heading, Element owner, int level, PcsOutputBuilder out) {
    if (!owner.children().isEmpty()) {
      out.add(level, heading);
      for (Element mapping : owner.children()) {
        out.add(level + 1, PcsOutputBuilder.written(mapping) + " (" + mapping.id() + ")");
      }
    }
  }

  private void levels(int indent, PcsOutputBuilder out) {
    Map<String, Map<Integer, String>> targets = new LinkedHashMap<>();
    for (Element level : out.select(configuration.childrenOf("fencing-topology"))) {
      String target =
          level.has("target-pattern")
              ? "Target (regexp): " + level.get("target-pattern")
              : level.has("target-attribute")
                  ? "Target: " + level.get("target-attribute") + "=" + level.get("target-value")
                  : "Target: " + level.get("target");
      targets
          .computeIfAbsent(target, t -> new TreeMap<>())
          .put(Integer.parseInt(level.get("index", "0")), level.get("devices", ""));
    }
    targets.forEach(
        (target, devices) -> {
          out.add(indent, target);
          devices.forEach((index, ids) -> out.add(indent + 1, "Level " + index + " - " + ids));
        });
  }

  private void defaults(String section, int level, PcsOutputBuilder out) {
    if (configuration.childrenOf(section).isEmpty()) {
      out.add(level, "No defaults set");
    }
    for (Element set : out.select(configuration.childrenOf(section))) {
      String score = set.has("score") ? " score=" + set.get("score") : "";
      out.add(level, "Meta Attrs: " + set.id() + score);
      out.addPairs(level + 1, PcsOutputBuilder.pairs(set));
      set.children("rule").forEach(rule -> PcsConstraintPrinter.rule(rule, level + 1, out));
    }
  }

  /** Returns the first {@code <nvpair>} of each cluster property, sorted by name. */
  private Map<String, Element> properties() {
    Map<String, Element> properties = new TreeMap<>();
    for (Element set : configuration.childrenOf("crm_config")) {
      set.children("nvpair").forEach(pair -> properties.putIfAbsent(pair.get("name", ""), pair));
    }
    return properties;
  }

  private String property(String name) {
    Element pair = properties().get(name);
    return pair == null ? "" : pair.get("value", "");
  }

  private void properties(List<String> names, PcsOutputBuilder out) {
    out.add(0, "Cluster Properties:");
    Map<String, Element> shown = properties();
    shown.keySet().removeIf(name -> !names.isEmpty() && !names.contains(name));
    out.select(List.copyOf(shown.values()));
    shown.forEach((name, pair) -> out.add(0, " " + name + ": " + pair.get("value", "")));
  }
}
