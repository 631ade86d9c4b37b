package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.List;

/** Implements {@code pcs tag …}. A tag is a name for a set of resources. */
final class PcsTags {
  private final ConfigurationEdit edit;
  private final PcsArguments words;

  PcsTags(ConfigurationEdit edit, PcsArguments words) {
    this.edit = edit;
    this.words = words;
  }

  /** Runs {@code create TAG R…}, {@code remove TAG…} or {@code update TAG [add R…] [remove R…]}. */
  String execute() throws EditException {
    String verb = words.next("create, update or remove");
    return switch (verb) {
      case "create" -> create(words.next("the id of the tag"));
      case "update" -> update(find(words.next("the id of the tag")));
      case "remove", "delete" -> {
        List<String> ids = words.rest();
        for (String id : ids) {
          find(id).detach();
        }
        yield "deleted " + String.join(", ", ids);
      }
      default ->
          throw new EditException(
              "unknown subcommand [" + verb + "]; expected create, update or remove");
    };
  }

  private String create(String id) throws EditException {
    if (edit.tree().find(id) != null) {
      throw new EditException(
          EditException.Kind.EXISTS, "id [" + id + "] already exists; choose another id");
    }
    Element tag = new Element("tag").set("id", id);
    add(tag, words.rest());
    edit.result().getOrCreateChild("tags").add(tag);
    return "created " + id;
  }

  private void add(Element tag, List<String> resources) throws EditException {
    if (resources.isEmpty()) {
      throw new EditException("the resources are missing after [" + tag.id() + "]");
    }
    for (String resource : resources) {
      tag.add(new Element("obj_ref").set("id", edit.tree().resource(resource).id()));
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
      throw new EditException(
          EditException.Kind.NO_SUCH_THING,
          "tag [" + id + "] not found; run 'configure show tag' to list the tags");
    }
    return found;
  }
}
