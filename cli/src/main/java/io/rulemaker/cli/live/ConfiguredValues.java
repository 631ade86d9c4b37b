package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.admin.ConfigurationTree;
import io.rulemaker.engine.admin.EditException;
import io.rulemaker.engine.admin.NameValueBlocks;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.Reply;
import java.util.List;
import java.util.Map;

/** The kinds of name-value pairs that nodes and resources have in the configuration. */
enum ConfiguredValues {
  NODE_ATTRIBUTES("node", "instance_attributes", ConfigurationEdit::nodeAttribute),
  NODE_UTILIZATION("node", "utilization", ConfigurationEdit::nodeUtilization),
  PARAMETERS("resource", "instance_attributes", ConfigurationEdit::parameter),
  META_ATTRIBUTES("resource", "meta_attributes", ConfigurationEdit::meta),
  UTILIZATION("resource", "utilization", ConfigurationEdit::utilization);

  private final String kind;
  private final String block;
  private final Setter setter;

  /** Sets one value, or removes it if it is null. */
  private interface Setter {
    void set(ConfigurationEdit edit, String owner, String name, String value) throws EditException;
  }

  ConfiguredValues(String kind, String block, Setter setter) {
    this.kind = kind;
    this.block = block;
    this.setter = setter;
  }

  /**
   * Sets values, or shows them if the arguments contain no assignment.
   *
   * @param owner the resource or node; null for the node of the contacted member
   * @param pairs {@code NAME=VALUE} to set or {@code NAME} to show; null to show all
   */
  int showOrSet(ChangeSession session, Output output, String owner, List<String> pairs)
      throws CommandFailure {
    List<String> arguments = pairs == null ? List.of() : pairs;
    if (!NameValueArguments.set(arguments)) {
      Reply.State state = session.state();
      String id = LiveSession.nodeOrLocal(owner, state);
      Map<String, String> all = NameValueBlocks.all(element(state, id), block);
      NameValueArguments.show(session, output, kind + " [" + id + "]", all, arguments);
      return ExitCodes.OK;
    }
    Map<String, String> values = NameValueArguments.parse(arguments);
    // Omit parameter values: they may be passwords, and this text is visible to every user who can
    // read the status.
    String what =
        this == PARAMETERS ? NameValueArguments.names(values) : NameValueArguments.text(values);
    return session.change(
        (edit, state) -> {
          String id = LiveSession.nodeOrLocal(owner, state);
          for (Map.Entry<String, String> value : values.entrySet()) {
            setter.set(edit, id, value.getKey(), value.getValue());
          }
          return kind + " " + id + " has " + what;
        });
  }

  private Element element(Reply.State state, String id) throws CommandFailure {
    ConfigurationTree tree = new ConfigurationEdit(state.cib()).tree();
    try {
      return kind.equals("node") ? tree.node(id) : tree.resource(id);
    } catch (EditException e) {
      throw LiveSession.impossible(e);
    }
  }
}
