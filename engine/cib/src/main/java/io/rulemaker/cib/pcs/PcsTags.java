package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.List;

/** Implements {@code pcs tag …}. A tag is a name for a set of resources. */
record PcsTags(ConfigurationEdit edit, PcsArguments words) {

  /** Runs {@code create TAG R…}, {@code remove TAG…} or {@code update TAG [add R…] [remove R…]}. */
  String execute() throws EditException {
    return switch (words.verb("create", "update", "remove", "delete")) {
      case "create" -> create(words.next("the id of the tag"));
      case "update" -> update(find(words.next("the id of the tag")));
      default -> {
        List<String> ids = words.rest();
        for (String id : ids) {
          find(id).detach();
        }
        yield "deleted " + String.join(", ", ids);
      }
    };
  }

  private String create(String id) throws EditException {
    edit.tree().requireUnusedId(id);
    Element tag = new Element("tag").set("id", id);
    add(tag, words.rest());
    edit.result().getOrCreateChild("tags").add(tag);
    return "created " + id;
  }

  private void add(Element tag, List<String> resources) throws EditException {
    if (resources.isEmpty()) {
      throw new EditException("the resources are missing after '" + tag.id() + "'");
    }
    for (String resource : resources) {
      tag.add("obj_ref", edit.tree().resource(resource).id());
    }
  }

  private String update(Element tag) throws EditException {
    while (words.has()) {
      boolean adding = words.take("add");
      if (!adding && !words.take("remove")) {
        words.end();
      }
      List<String> resources = words.upTo("add", "remove");
      tag.removeChildren(known -> resources.contains(known.id()));
      if (adding) {
        add(tag, resources);
      }
    }
    return "tag " + tag.id() + " contains " + tag.children().stream().map(Element::id).toList();
  }

  private Element find(String id) throws EditException {
    Element found = edit.tree().find(id);
    if (found == null || !found.is("tag")) {
      throw EditException.notFound(
          "tag '" + id + "' not found; run 'configure show tag' to list the tags");
    }
    return found;
  }
}
