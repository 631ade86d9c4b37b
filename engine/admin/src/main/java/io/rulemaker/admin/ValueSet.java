package io.rulemaker.admin;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Secrets;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.NameValueBlocks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A set of name-value pairs that a node or resource has in the configuration. */
public enum ValueSet {
  NODE_ATTRIBUTES("attributes", "instance_attributes", ConfigurationEdit::nodeAttribute),
  NODE_UTILIZATION("capacities", "utilization", ConfigurationEdit::nodeUtilization),
  PARAMETERS("parameters", "instance_attributes", ConfigurationEdit::parameter),
  META_ATTRIBUTES("meta attributes", "meta_attributes", ConfigurationEdit::meta),
  UTILIZATION("utilization values", "utilization", ConfigurationEdit::utilization);

  private final String label;
  private final String block;
  private final Setter setter;

  private interface Setter {
    void set(ConfigurationEdit edit, String owner, String name, String value) throws EditException;
  }

  ValueSet(String label, String block, Setter setter) {
    this.label = label;
    this.block = block;
    this.setter = setter;
  }

  /**
   * Sets name-value pairs. A null value removes the pair.
   *
   * @param owner the resource or node
   */
  public Change set(String owner, Map<String, String> values) {
    return Change.edit(
        (edit, state) -> {
          for (Map.Entry<String, String> value : values.entrySet()) {
            setter.set(edit, owner, value.getKey(), value.getValue());
          }
          // Omit parameter values: they may be passwords, and viewers can read the description.
          String details =
              this == PARAMETERS ? String.join(", ", values.keySet()) : describe(values);
          return "Updated the " + label + " of " + owner + ": " + details;
        });
  }

  static String describe(Map<String, String> values) {
    List<String> parts = new ArrayList<>();
    values.forEach(
        (name, value) ->
            parts.add(value == null ? name + " unset" : name + "=" + Secrets.shown(name, value)));
    return String.join(", ", parts);
  }

  String label() {
    return label;
  }

  Map<String, String> read(Element cib, String id) {
    return NameValueBlocks.all(owner(cib, id), block);
  }

  private Element owner(Element cib, String id) {
    ConfigurationTree tree = new ConfigurationEdit(cib).tree();
    try {
      return this == NODE_ATTRIBUTES || this == NODE_UTILIZATION
          ? tree.node(id)
          : tree.resource(id);
    } catch (EditException e) {
      throw AdminException.of(e);
    }
  }
}
