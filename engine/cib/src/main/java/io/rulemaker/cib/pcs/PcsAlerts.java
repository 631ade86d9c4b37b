package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.NameValueBlocks;
import java.util.List;
import java.util.Map;

/** Implements {@code pcs alert …}: programs that run on events, and their recipients. */
final class PcsAlerts {
  private final ConfigurationEdit edit;
  private final PcsArguments words;

  PcsAlerts(ConfigurationEdit edit, PcsArguments words) {
    this.edit = edit;
    this.words = words;
  }

  /**
   * Executes {@code create path=P [id=ID] [options K=V…] [meta K=V…]}, {@code update ID …}, {@code
   * remove ID…} or {@code recipient add ALERT value=V …}.
   */
  String execute() throws EditException {
    if (words.take("recipient")) {
      return recipient();
    }
    String verb = words.next("create, update, remove or recipient");
    Element alerts = edit.result().getOrCreateChild("alerts");
    return switch (verb) {
      case "create" -> {
        Map<String, String> pairs = words.pairs();
        yield create(alerts, "alert", edit.tree().unusedId("alert"), pairs, "path");
      }
      case "update" -> update(words.next("the id of the alert"));
      case "remove", "delete" -> delete(words.rest());
      default ->
          throw new EditException(
              "unknown subcommand [" + verb + "]; expected create, update, remove or recipient");
    };
  }

  private String recipient() throws EditException {
    String verb = words.next("add, update or remove");
    if (verb.equals("remove") || verb.equals("delete")) {
      return delete(words.rest());
    }
    Element owner = find(words.next("the id"));
    if (verb.equals("update")) {
      return update(owner.id());
    }
    if (!verb.equals("add")) {
      throw new EditException("unknown subcommand [" + verb + "]; expected add, update or remove");
    }
    String id = edit.tree().unusedId(owner.id() + "-recipient");
    return create(owner, "recipient", id, words.pairs(), "value");
  }

  private String create(
      Element owner, String tag, String id, Map<String, String> pairs, String required)
      throws EditException {
    if (!pairs.containsKey(required)) {
      throw new EditException("the required parameter " + required + "=… is missing");
    }
    String wanted = pairs.getOrDefault("id", id);
    if (edit.tree().find(wanted) != null) {
      throw new EditException(
          EditException.Kind.EXISTS, "id [" + wanted + "] already exists; choose another id");
    }
    Element made = owner.add(new Element(tag).set("id", wanted));
    pairs.forEach(made::set);
    blocks(made);
    return "created " + wanted;
  }

  private String update(String id) throws EditException {
    Element changed = find(id);
    words.pairs().forEach((name, value) -> changed.set(name, value.isEmpty() ? null : value));
    blocks(changed);
    return "updated " + id;
  }

  private void blocks(Element owner) throws EditException {
    while (words.has()) {
      boolean meta = words.take("meta");
      if (!meta && !words.take("options")) {
        words.end();
      }
      String block = meta ? "meta_attributes" : "instance_attributes";
      words
          .pairs()
          .forEach(
              (name, value) ->
                  NameValueBlocks.set(
                      edit.tree(),
                      owner,
                      block,
                      owner.id() + "-" + block,
                      name,
                      value.isEmpty() ? null : value));
    }
  }

  private String delete(List<String> ids) throws EditException {
    for (String id : ids) {
      find(id).detach();
    }
    return "deleted " + String.join(", ", ids);
  }

  private Element find(String id) throws EditException {
    Element found = edit.tree().find(id);
    if (found == null || !found.is("alert") && !found.is("recipient")) {
      throw new EditException(
          EditException.Kind.NO_SUCH_THING,
          "alert or recipient [" + id + "] not found; run 'configure show alert' to list them");
    }
    return found;
  }
}
