package io.rulemaker.tools.attribute;

import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that {@code crm_attribute} shares with its specialized variants. */
abstract class AttributeTool extends Tool {
  /** The action to perform on the attribute. If several are given, the last one wins. */
  enum Action {
    QUERY,
    UPDATE,
    DELETE
  }

  @Option(
      names = {"-N", "--node", "-U", "--uname", "--node-uname"},
      paramLabel = "NODE",
      description = "Query or change the attributes of this node.")
  String node;

  @Option(
      names = {"-q", "-Q", "--quiet"},
      description = "Print only the attribute values.")
  boolean quiet;

  @Option(
      names = {"-i", "--id", "--attr-id"},
      paramLabel = "ID",
      description = "Select the name-value pair with this XML ID.")
  String id;

  @Option(
      names = {"-V", "--verbose"},
      description = "Accepted for compatibility; there is no debug output.")
  boolean[] verbose;

  /** The selected action, or null if no option has selected one. */
  Action action;

  /** The value of {@code --update}. */
  String value;

  /** The value of {@code --lifetime}, or of an equivalent option; null if there is none. */
  String lifetime;

  @Option(
      names = {"-G", "--query", "--get-value"},
      description = "Print the value of the attribute.")
  void query(boolean selected) {
    action = Action.QUERY;
  }

  @Option(
      names = {"-v", "--update", "--attr-value"},
      paramLabel = "VALUE",
      description = "Set the attribute to this value.")
  void update(String newValue) {
    action = Action.UPDATE;
    value = newValue;
  }

  @Option(
      names = {"-D", "--delete", "--delete-attr"},
      description = "Delete the attribute.")
  void delete(boolean selected) {
    action = Action.DELETE;
  }

  @Option(
      names = {"-l", "--lifetime"},
      paramLabel = "LIFETIME",
      description = "Keep the value until the node restarts (reboot) or permanently (forever).")
  void lifetime(String text) {
    lifetime = text;
  }

  /** Returns the pairs on which the tool operates. */
  abstract PairSelector selector(Section section, KnownNode target);

  AttributeCommand command(Section section) {
    return AttributeCommand.of(call, output, this, section);
  }

  /** Returns the section that the options select, or the given default if they select none. */
  Section section(Section otherwise) {
    return lifetime == null ? otherwise : Section.parse(lifetime);
  }

  /** Performs the selected action, which is a query by default. */
  ExitStatus perform(AttributeCommand command, String defaultValue) {
    switch (Objects.requireNonNullElse(action, Action.QUERY)) {
      case QUERY -> command.query(name -> true, defaultValue);
      case UPDATE -> command.update(value);
      case DELETE -> command.delete();
    }
    return ExitStatus.OK;
  }

  /** Returns the given resource or, if it is null or empty, that of the calling agent. */
  Optional<String> resourceOrCaller(String resource) {
    return Optional.ofNullable(resource)
        .filter(name -> !name.isEmpty())
        .or(() -> call.process().variable("OCF_RESOURCE_INSTANCE"));
  }

  /** Pacemaker's variants delegate to crm_attribute, so most errors carry that tool's name. */
  @Override
  protected String errorText(ToolException failure) {
    boolean ofVariant = failure.status() == ExitStatus.USAGE && !(this instanceof CrmAttribute);
    return (ofVariant ? "error: " : "crm_attribute: ") + failure.getMessage();
  }
}
