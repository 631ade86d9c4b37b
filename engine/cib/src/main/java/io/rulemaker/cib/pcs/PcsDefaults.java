package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.NameValueBlocks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Implements {@code pcs resource [op] defaults …}.
 *
 * @param section {@code rsc_defaults} or {@code op_defaults}
 */
record PcsDefaults(ConfigurationEdit edit, PcsArguments words, String section) {
  private static final String BLOCK = "meta_attributes";

  /** Executes {@code [update] K=V…} or {@code set create|update|delete …}. */
  String execute() throws EditException {
    if (words.take("set")) {
      return set();
    }
    words.take("update");
    Map<String, String> pairs = words.updates();
    words.end();
    if (pairs.isEmpty()) {
      throw new EditException("NAME=VALUE is missing after 'defaults'");
    }
    Element owner = edit.result().getOrCreateChild(section);
    String id = section.startsWith("op") ? "op-options" : "rsc-options";
    pairs.forEach((name, value) -> NameValueBlocks.set(edit.tree(), owner, BLOCK, id, name, value));
    return "the defaults are now " + NameValueBlocks.all(owner, BLOCK);
  }

  /** Executes {@code create …}, {@code update ID [meta] K=V…} or {@code delete ID…}. */
  private String set() throws EditException {
    if (words.take("delete", "remove")) {
      List<String> ids = words.rest();
      for (String id : ids) {
        edit.delete(find(id).id());
      }
      return "deleted " + String.join(", ", ids);
    }
    if (words.take("update")) {
      Element set = find(words.next("the id of the set"));
      words.take("meta");
      words.updates().forEach((name, value) -> NameValueBlocks.set(edit.tree(), set, name, value));
      words.end();
      return "updated defaults set " + set.id();
    }
    words.take("create");
    return create();
  }

  /** Returns the defaults set with the given ID; fails if there is none. */
  private Element find(String id) throws EditException {
    Element set = edit.result().getOrCreateChild(section).child(BLOCK, "id", id);
    if (set == null) {
      throw EditException.notFound(
          "%s defaults set '%s' not found; run 'rulemaker config defaults' to list the sets"
              .formatted(section.startsWith("op") ? "operation" : "resource", id));
    }
    return set;
  }

  /** Creates a set from {@code [id=ID] [score=N] [meta K=V…] [rule EXPRESSION]}. */
  private String create() throws EditException {
    Map<String, String> values = words.pairs();
    String given = values.remove("id");
    String score = values.remove("score");
    String id = given == null ? edit.tree().unusedId(section + "-" + BLOCK) : given;
    edit.tree().requireUnusedId(id);
    List<String> statement = new ArrayList<>(List.of(section, "$id=" + id));
    if (score != null) {
      statement.add(score + ":");
    }
    words.take("meta");
    values.putAll(words.pairs());
    if (words.take("rule")) {
      statement.add("rule");
      statement.addAll(words.expression());
    }
    words.end();
    values.forEach((name, value) -> statement.add(name + "=" + value));
    new CrmshLoader(edit.result(), true).statement(statement);
    return "created defaults set " + id;
  }
}
