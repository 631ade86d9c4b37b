package io.rulemaker.tools.common;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The options that select the command of a tool. If several are given, the last one applies. */
public final class CommandOptions {
  private final List<Command> commands = new ArrayList<>();
  private Command selected;

  private record Command(OptionSpec option, Consumer<String> action) {}

  /**
   * Declares a command.
   *
   * @param syntax the names of the option and the label of its value, if it has one, as in {@code
   *     -F --fence NODE}. A label in brackets makes the value optional.
   * @param action receives the value: null if the option has none, and empty if it was omitted
   */
  public void add(String syntax, String description, Consumer<String> action) {
    String[] words = syntax.split(" ");
    String last = words[words.length - 1];
    boolean hasValue = !last.startsWith("-");
    OptionSpec.Builder option =
        OptionSpec.builder(hasValue ? Arrays.copyOf(words, words.length - 1) : words);
    if (last.startsWith("[")) {
      option.type(String.class).paramLabel(last.substring(1, last.length() - 1));
      option.arity("0..1").preprocessor(new OptionalValue());
    } else if (hasValue) {
      option.type(String.class).paramLabel(last);
    }
    commands.add(new Command(option.description(description).build(), action));
  }

  /** Runs the action of the selected command. Returns false if no command was given. */
  public boolean run() {
    if (isGiven()) {
      selected.action.accept(selected.option.getValue() instanceof String text ? text : null);
    }
    return isGiven();
  }

  public boolean isGiven() {
    return selected != null;
  }

  void addTo(CommandSpec tool) {
    commands.forEach(command -> tool.addOption(command.option));
  }

  void select(ParseResult parsed) {
    for (OptionSpec given : parsed.matchedOptions()) {
      for (Command command : commands) {
        if (command.option.longestName().equals(given.longestName())) {
          selected = command;
        }
      }
    }
  }
}
