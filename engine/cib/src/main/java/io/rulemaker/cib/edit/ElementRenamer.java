package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Changes the ID of an element and updates all references to it. */
final class ElementRenamer {
  private static final List<String> REFERENCES =
      List.of("rsc", "with-rsc", "first", "then", "template", "id-ref", "reference");

  private final Element configuration;
  private final ConfigurationTree tree;

  ElementRenamer(Element configuration, ConfigurationTree tree) {
    this.configuration = configuration;
    this.tree = tree;
  }

  void rename(String id, String fresh) throws EditException {
    Element target = tree.find(id);
    if (target == null) {
      throw new EditException(
          EditException.Kind.NO_SUCH_THING,
          "id [" + id + "] not found in the configuration; run 'configure show' to list it");
    }
    if (tree.find(fresh) != null) {
      throw new EditException(
          EditException.Kind.EXISTS, "id [" + fresh + "] already exists; choose another id");
    }
    target.set("id", fresh);
    configuration.walk(element -> follow(element, id, fresh));
  }

  private static void follow(Element element, String id, String fresh) {
    for (String reference : REFERENCES) {
      if (id.equals(element.get(reference))) {
        element.set(reference, fresh);
      }
    }
    boolean refersById = element.is("resource_ref") || element.is("obj_ref") || element.is("role");
    if (refersById && id.equals(element.id())) {
      element.set("id", fresh);
    }
    if (element.is("fencing-level")) {
      element.set(
          "devices",
          Arrays.stream(element.get("devices", "").split(","))
              .map(device -> device.strip().equals(id) ? fresh : device)
              .collect(Collectors.joining(",")));
    }
  }
}
