package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that creates and removes its own labs, and therefore rejects {@code --lab}. */
@Command(modelTransformer = TemporaryLabCommand.HideLabOption.class)
abstract class TemporaryLabCommand extends HarnessCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  TemporaryLabCommand(Console console) {
    super(console);
  }

  @Override
  public final Integer call() throws CommandFailure {
    CommandLine command = spec.commandLine();
    if (LabCommand.namesLab(command)) {
      throw new ParameterException(
          command, "--lab does not apply, because this command creates its own lab");
    }
    // An interrupted command must not leave its hosts running.
    Runtime.getRuntime().addShutdownHook(new Thread(this::removeLabs));
    return execute();
  }

  private void removeLabs() {
    try {
      Lab.removeOwnOnExit();
    } catch (LabException e) {
      console.error(e.getMessage() + "; the next lab command removes the lab");
    }
  }

  /** Runs the command and returns its exit code. */
  abstract int execute() throws CommandFailure;

  /** Omits the inherited option from the help. It is still parsed, to explain its rejection. */
  static final class HideLabOption implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      OptionSpec lab = command.findOption("--lab");
      return command.remove(lab).addOption(OptionSpec.builder(lab).hidden(true).build());
    }
  }
}
