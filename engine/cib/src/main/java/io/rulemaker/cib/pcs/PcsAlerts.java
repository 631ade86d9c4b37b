package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.NameValueBlocks;
import java.util.List;
import java.util.Map;

/** Implements {@code pcs alert …}: manages alert agents and their recipients. */
record PcsAlerts(ConfigurationEdit edit, PcsArguments words) {

  /**
   * Executes {@code create path=P [id=ID] [options K=V…] [meta K=V…]}, {@code update ID …}, {@code
   * remove ID…} or {@code recipient add ALERT value=V …}.
   */
  String execute() throws EditException {

    String verb = words.verb("create", "update", "remove", "delete", "recipient");
    Element alerts = edit.result().getOrCreateChild("alerts");
    return switch (verb) {
      case "create" -> create(alerts, "alert", edit.tree().unusedId("alert"), "path");
      case "update" -> update(words.next("the id of the alert"));
      case "recipient" -> recipient();
      default -> delete(words.rest());
    };
  }

  private String recipient() throws EditException {
    String verb = words.verb("add", "update", "remove", "delete");
    if (verb.equals("remove") || verb.equals("delete")) {
      return delete(words.rest());
    }
    Element owner = find(words.next("the id"));
    if (verb.equals("update")) {
      return update(owner.id());
    }

    String id = edit.tree().unusedId(owner.id() + "-recipient");
    return create(owner, "recipient", id, "value");
  }

  private String create(Element owner, String tag, String id, String required)
      throws EditException {
    Map<String, String> pairs = words.pairs();
    if (!pairs.containsKey(required)) {
      throw new EditException("the required parameter " + required + "=… is missing");
    }
    String wanted = pairs.getOrDefault("id", id);
    edit.tree().requireUnusedId(wanted);
    Element created = owner.add(tag, wanted);
    pairs.forEach(created::set);
    blocks(created);
    return "created " + wanted;
  }

  private String update(String id) throws EditException {
    Element changed = find(id);
    words.updates().forEach(changed::set);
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
      String id = owner.id() + "-" + block;
      for (Map.Entry<String, String> pair : words.updates().entrySet()) {
        NameValueBlocks.set(edit.tree(), owner, block, id, pair.getKey(), pair.getValue());
      }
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
      throw EditException.notFound(
          "alert or recipient '" + id + "' not found; run 'configure show alert' to list them");
    }
    return found;
  }
}
