package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Implements {@code pcs resource bundle …}, which manages resources that run in containers. */
record PcsBundles(ConfigurationEdit edit, PcsArguments words) {
  private static final Set<String> RUNTIMES = Set.of("docker", "podman", "rkt");

  /**
   * Executes {@code create ID container docker image=… [network K=V…] [port-map K=V…]… [storage-map
   * K=V…]… [meta K=V…]}, {@code update ID …} with the same arguments, or {@code reset ID …}, which
   * replaces all settings with the given ones.
   */
  String execute() throws EditException {
    String verb = words.next("create or update");
    String id = words.next("the id");
    if (verb.equals("create")) {
      edit.tree().requireUnusedId(id);
      Element bundle = new Element("bundle").set("id", id);
      parts(bundle);
      if (findContainer(bundle) == null) {
        throw new EditException("expected 'container docker|podman image=…' after '" + id + "'");
      }
      edit.result().getOrCreateChild("resources").add(bundle);
      applyMeta(id);
      return "created " + id;
    }
    Element bundle = edit.tree().resource(id);
    if (!verb.equals("update") && !verb.equals("reset") || !bundle.is("bundle")) {
      throw new EditException(
          "expected 'bundle create ID …', or 'bundle update|reset ID …' with the id of an"
              + " existing bundle");
    }
    if (verb.equals("reset")) {
      bundle.children().stream()
          .filter(child -> RUNTIMES.contains(child.name()))
          .toList()
          .forEach(old -> bundle.insert(0, new Element(old.name())));
      Element container = bundle.children().get(0);
      bundle.removeChildren(child -> child != container && !child.is("primitive"));
    }
    parts(bundle);
    applyMeta(id);
    return "updated " + id;
  }

  /** Parses all parts of a bundle except the meta-attributes, which come last. */
  private void parts(Element bundle) throws EditException {
    while (words.has() && !words.peek().equals("meta")) {
      switch (words.verb("container", "network", "port-map", "storage-map", "meta")) {
        case "container" -> container(bundle);
        case "network" -> set(part(bundle, "network"), words.pairs());
        case "port-map" -> mapping(bundle, "network", "port-mapping");
        default -> mapping(bundle, "storage", "storage-mapping");
      }
    }
  }

  private static Element findContainer(Element bundle) {
    return bundle.children().stream()
        .filter(child -> RUNTIMES.contains(child.name()))
        .findFirst()
        .orElse(null);
  }

  private void container(Element bundle) throws EditException {
    String runtime = words.atPair() ? null : words.next("docker or podman");
    Element container = findContainer(bundle);
    if (container == null) {
      if (runtime == null || !RUNTIMES.contains(runtime)) {
        throw new EditException(
            "unknown container runtime '" + runtime + "'; expected one of " + RUNTIMES);
      }
      container = bundle.insert(0, new Element(runtime));
    }
    set(container, words.pairs());
  }

  /**
   * Returns a bundle's network or storage element, creating it if necessary. New elements are
   * inserted in the order container, network, storage.
   */
  private static Element part(Element bundle, String name) {
    Element part = bundle.child(name);
    if (part != null) {
      return part;
    }
    boolean afterNetwork = name.equals("storage") && bundle.child("network") != null;
    int container = bundle.children().isEmpty() ? 0 : 1;
    return bundle.insert(container + (afterNetwork ? 1 : 0), new Element(name));
  }

  private void mapping(Element bundle, String owner, String tag) throws EditException {
    Element part = part(bundle, owner);
    if (words.take("remove", "delete")) {
      List<String> ids = words.upTo("container", "network", "port-map", "storage-map", "meta");
      part.removeChildren(mapping -> ids.contains(mapping.id()));
      return;
    }
    words.take("add");
    Map<String, String> pairs = words.pairs();
    String id = bundle.id() + "-" + tag.replace("mapping", "map");
    if (tag.equals("port-mapping") && pairs.containsKey("port")) {
      id += "-" + pairs.get("port");
    }
    Element mapping = part.add(new Element(tag));
    mapping.set("id", pairs.getOrDefault("id", edit.tree().unusedId(id)));
    set(mapping, pairs);
  }

  private static void set(Element element, Map<String, String> pairs) {
    pairs.forEach((name, value) -> element.set(name, value.isEmpty() ? null : value));
  }

  private void applyMeta(String id) throws EditException {
    if (words.take("meta")) {
      for (Map.Entry<String, String> pair : words.updates().entrySet()) {
        edit.meta(id, pair.getKey(), pair.getValue());
      }
    }
    words.end();
    if (words.option("--disabled") != null) {
      edit.meta(id, "target-role", "Stopped");
    }
  }

  /** Moves a standalone resource into a bundle. */
  static void addMember(ConfigurationEdit edit, String id, String resource) throws EditException {
    Element bundle = edit.tree().resource(id);
    if (!bundle.is("bundle") || bundle.child("primitive") != null) {
      throw new EditException("'" + id + "' is not a bundle, or already contains a resource");
    }
    Element inner = edit.tree().resource(resource);
    inner.detach();
    bundle.add(inner);
  }
}
