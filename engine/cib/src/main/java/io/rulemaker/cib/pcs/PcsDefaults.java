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
 * Implements {@code pcs resource [op] defaults …}: the defaults for all resources or operations.
 */
final class PcsDefaults {
  private static final String BLOCK = "meta_attributes";

  private final ConfigurationEdit edit;
  private final PcsArguments words;
  private final String section;

  /**
   * Creates a handler for one defaults section.
   *
   * @param section {@code rsc_defaults} or {@code op_defaults}
   */
  PcsDefaults(ConfigurationEdit edit, PcsArguments words, String section) {
    this.edit = edit;
    this.words = words;
    this.section = section;
  }

  /** Executes {@code [update] K=V…} or {@code set create|update|delete …}. */
  String execute() throws EditException {
    if (words.take("set")) {
      return set();
    }
    words.take("update");
    Map<String, String> pairs = words.pairs();
    words.end();
    if (pairs.isEmpty()) {
      throw new EditException("NAME=VALUE is missing after [defaults]");
    }
    Element owner = edit.result().getOrCreateChild(section);
    String id = section.startsWith("op") ? "op-options" : "rsc-options";
    pairs.forEach(
        (name, value) ->
            NameValueBlocks.set(
                edit.tree(), owner, BLOCK, id, name, value.isEmpty() ? null : value));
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
      words
          .pairs()
          .forEach(
              (name, value) ->
                  NameValueBlocks.set(edit.tree(), set, name, value.isEmpty() ? null : value));
      words.end();
      return "updated defaults set " + set.id();
    }
    words.take("create");
    return create();
  }

  /** Returns the defaults set with the given id; fails if there is none. */
  private Element find(String id) throws EditException {
    return edit.result().getOrCreateChild(section).children(BLOCK).stream()
        .filter(set -> id.equals(set.id()))
        .findFirst()
        .orElseThrow(
            () ->
                new EditException(
                    EditException.Kind.NO_SUCH_THING,
                    (section.startsWith("op") ? "operation" : "resource")
                        + " defaults set ["
                        + id
                        + "] not found; run 'rulemaker config defaults' to list the sets"));
  }

  /** Creates a set from {@code [id=ID] [score=N] [meta K=V…] [rule EXPRESSION]}. */
  private String create() throws EditException {
    Map<String, String> values = words.pairs();
    String given = values.remove("id");
    String score = values.remove("score");
    String id = given == null ? edit.tree().unusedId(section + "-" + BLOCK) : given;
    if (edit.tree().find(id) != null) {
      throw new EditException(
          EditException.Kind.EXISTS, "id [" + id + "] already exists; choose another id");
    }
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
