package io.rulemaker.cli.console;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A mixin that rejects options that a command would otherwise have to ignore. */
@Command
public class OptionChecks {
  @Spec(Spec.Target.MIXEE)
  protected CommandSpec command;

  /** Fails if more than one of the options is given. */
  public void exclusive(String... options) {
    List<String> given = Stream.of(options).filter(this::isGiven).toList();
    if (given.size() > 1) {
      throw conflict(given.get(0), given.get(1));
    }
  }

  /** Fails if {@code option} is combined with any option other than the allowed ones. */
  public void alone(String option, String... allowed) {
    List<OptionSpec> accepted =
        Stream.concat(Stream.of(option), Stream.of(allowed)).map(this::find).toList();
    for (OptionSpec given : command.commandLine().getParseResult().matchedOptions()) {
      if (!accepted.contains(given)) {
        throw conflict(option, given.longestName());
      }
    }
  }

  /**
   * Fails if one of the options is given although it does not apply.
   *
   * @param when the condition in words, such as {@code with --bootstrap}
   */
  public void onlyIf(boolean applies, String when, String... options) {
    for (String option : options) {
      if (isGiven(option) && !applies) {
        throw new ParameterException(command.commandLine(), option + " applies only " + when);
      }
    }
  }

  private boolean isGiven(String option) {
    return command.commandLine().getParseResult().hasMatchedOption(find(option));
  }

  protected final OptionSpec find(String option) {
    return Objects.requireNonNull(command.findOption(option), option);
  }

  private ParameterException conflict(String first, String second) {
    return new ParameterException(
        command.commandLine(), first + " and " + second + " cannot be combined");
  }
}
