package io.rulemaker.tools.common;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.option.OptionDefinition;
import io.rulemaker.cib.option.OptionDefinition.Flag;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A list of options as OCF metadata, from which pcs and crmsh learn the valid names and values.
 *
 * @param name the name of the list, which the metadata gives as that of an agent
 */
public record OptionMetadata(String name, String title, List<OptionDefinition> options) {
  /** pcs and crmsh hide a parameter of a daemon by default if its summary starts with this text. */
  private static final String ADVANCED = "Advanced use only: ";

  /**
   * Prints the result of {@code --list-options}. Text omits advanced options unless {@code all}.
   */
  public void print(ToolOutput output, boolean all) {
    output.xml().add(xml(false));
    output.line(title);
    printText(output, false, "  ");
    if (all && listed().stream().anyMatch(option -> option.is(Flag.ADVANCED))) {
      output.line("\n  * ADVANCED OPTIONS:");
      printText(output, true, "    ");
    }
  }

  /** Returns the metadata in the older format of the daemons, which has fewer types and flags. */
  public XmlNode daemonXml() {
    return xml(true);
  }

  private void printText(ToolOutput output, boolean advanced, String indent) {
    for (OptionDefinition option : listed()) {
      if (option.is(Flag.ADVANCED) == advanced) {
        output.line("\n%s* %s: %s", indent, option.name(), option.description());
        output.line("%s  * Possible values: %s", indent, possibleValues(option));
      }
    }
  }

  private static String possibleValues(OptionDefinition option) {
    String preset = option.defaultValue();
    if (option.values().isEmpty()) {
      return option.type()
          + (preset.isEmpty() ? " (no default)" : " (default: \"" + preset + "\")");
    }
    return option.currentValues().stream()
        .map(value -> '"' + value + '"' + (value.equals(preset) ? " (default)" : ""))
        .collect(Collectors.joining(", "));
  }

  private XmlNode xml(boolean daemon) {
    XmlNode agent =
        new XmlNode("resource-agent")
            .set("name", name)
            .set("version", PacemakerRelease.EMULATED.version());
    agent.add("version").text("1.1");
    describe(agent, title);
    XmlNode parameters = agent.add("parameters");
    listed().forEach(option -> parameters.add(parameter(option, daemon)));
    return agent;
  }

  private static XmlNode parameter(OptionDefinition option, boolean daemon) {
    XmlNode parameter = new XmlNode("parameter").set("name", option.name());
    if (!daemon) {
      parameter.set("advanced", option.is(Flag.ADVANCED) ? 1 : 0);
      parameter.set("generated", option.is(Flag.GENERATED) ? 1 : 0);
    }
    describe(
        parameter, (daemon && option.is(Flag.ADVANCED) ? ADVANCED : "") + option.description());
    XmlNode content =
        parameter
            .add("content")
            .set("type", daemon ? daemonType(option.type()) : option.type())
            .set("default", option.defaultValue().isEmpty() ? null : option.defaultValue());
    (daemon ? option.values() : option.currentValues())
        .forEach(value -> content.add("option").set("value", value));
    return parameter;
  }

  private static String daemonType(String type) {
    return switch (type) {
      case "duration", "timeout" -> "time";
      case "score", "nonnegative_integer" -> "integer";
      case "version" -> "string";
      default -> type;
    };
  }

  private static void describe(XmlNode element, String text) {
    element.add("longdesc").set("lang", "en").text(text);
    element.add("shortdesc").set("lang", "en").text(text);
  }

  private List<OptionDefinition> listed() {
    List<OptionDefinition> listed = new ArrayList<>();
    for (OptionDefinition option : options) {
      if (!option.is(Flag.UNLISTED)) {
        listed.add(option);
        if (!option.alias().isEmpty()) {
          listed.add(aliasOf(option));
        }
      }
    }
    return listed;
  }

  /** An alias has no default, which clients would display even if the other name has a value. */
  private static OptionDefinition aliasOf(OptionDefinition option) {
    return new OptionDefinition(
        option.alias(),
        "",
        option.type(),
        option.values(),
        option.obsoleteValues(),
        "",
        Set.of(Flag.ADVANCED),
        "Another name for " + option.name());
  }
}
