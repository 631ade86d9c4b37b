package io.rulemaker.harness;

import io.rulemaker.cli.console.OptionChecks;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** A mixin that also rejects numeric options that are out of range. */
@Command
public final class RangeChecks extends OptionChecks {
  /** Fails if the value of one of the numeric options is less than {@code minimum}. */
  public void atLeast(long minimum, String... options) {
    for (String option : options) {
      requireRange(option, minimum, Long.MAX_VALUE, "at least " + minimum);
    }
  }

  /** Fails if the value of a numeric option is outside an inclusive range. */
  public void between(long minimum, long maximum, String option) {
    requireRange(option, minimum, maximum, minimum + " to " + maximum);
  }

  private void requireRange(String option, long minimum, long maximum, String expected) {
    Number value = find(option).getValue();
    if (value != null && (value.longValue() < minimum || value.longValue() > maximum)) {
      throw new ParameterException(
          command.commandLine(), "Invalid %s '%s': expected %s".formatted(option, value, expected));
    }
  }
}
