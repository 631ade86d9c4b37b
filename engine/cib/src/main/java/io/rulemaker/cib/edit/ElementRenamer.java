package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Changes the ID of an element and updates all references to it. */
record ElementRenamer(Element configuration, ConfigurationTree tree) {
  private static final List<String> REFERENCES =
      List.of("rsc", "with-rsc", "first", "then", "template", "id-ref", "reference");

  void rename(String id, String newId) throws EditException {
    Element target = tree.find(id);
    if (target == null) {
      throw ConfigurationTree.unknownId(id);
    }
    tree.requireUnusedId(newId);
    target.set("id", newId);
    configuration.walk(element -> updateReferences(element, id, newId));
  }

  private static void updateReferences(Element element, String id, String newId) {
    for (String reference : REFERENCES) {
      if (id.equals(element.get(reference))) {
        element.set(reference, newId);
      }
    }
    boolean refersById = element.is("resource_ref") || element.is("obj_ref") || element.is("role");
    if (refersById && id.equals(element.id())) {
      element.set("id", newId);
    }
    if (element.is("fencing-level")) {
      element.set(
          "devices",
          Arrays.stream(element.get("devices", "").split(","))
              .map(device -> device.strip().equals(id) ? newId : device)
              .collect(Collectors.joining(",")));
    }
  }
}
