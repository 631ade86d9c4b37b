package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.life.Application;
import io.rulemaker.harness.lab.life.ApplicationCatalog;
import io.rulemaker.harness.lab.life.LabRecipes;
import io.rulemaker.harness.lab.life.LifecycleResult;
import io.rulemaker.harness.lab.trial.ClusterStack;
import io.rulemaker.harness.lab.trial.PacemakerStack;
import io.rulemaker.harness.lab.trial.RulemakerStack;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tests the applications of a catalogue in a dedicated lab. */
@Command(
    name = "applications",
    mixinStandardHelpOptions = true,
    description = {
      "Test the life cycle of real applications in a dedicated lab. Each application"
          + " goes through creation, online reconfiguration, a kill, node standby and"
          + " return, a move, a service restart, a host power failure, and deletion. After"
          + " each step, the actual state of the hosts is compared with the cluster status."
          + " Prints a table at the end."
    },
    exitCodeList = {
      "0:all checks passed for every application",
      "1:a check failed; see the table",
      "64:invalid option or argument",
      "69:this machine cannot run a lab"
    })
final class LabApplicationsCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME",
      description = "Test only these applications, identified by directory name.")
  private List<String> names = List.of();

  @Option(
      names = "--catalogue",
      paramLabel = "DIR",
      defaultValue = "scenarios/applications",
      description = "Directory of application descriptions (default: ${DEFAULT-VALUE}).")
  private Path folder;

  @Option(
      names = "--peer",
      description = "Repeat the tests with the distribution's Corosync and Pacemaker.")
  private boolean peer;

  @Option(
      names = "--evidence",
      paramLabel = "DIR",
      description =
          "Directory in which to save the state of all hosts after a failed check"
              + " (default: ${DEFAULT-VALUE}).")
  private Path evidence = Path.of(System.getProperty("java.io.tmpdir"), "rulemaker-evidence");

  LabApplicationsCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CommandFailure {
    LabCommand.demand(peer);
    Lab.removeAbandoned();
    ApplicationCatalog catalogue =
        ApplicationCatalog.read(folder, new LabRecipes(LabPlan.numbered(2)));
    List<Application> applications = possible(catalogue.choose(names));
    String launcher = LabCommand.launcher();
    List<LifecycleResult> ours = live(catalogue, applications, new RulemakerStack(), launcher);
    List<LifecycleResult> theirs =
        peer ? live(catalogue, applications, new PacemakerStack(), launcher) : List.of();
    printLine(LifecycleResult.table(ours, theirs));
    return ours.size() == applications.size()
            && ours.stream().allMatch(LifecycleResult::hasPassedAllSteps)
        ? ExitCodes.OK
        : ExitCodes.PROBLEM_FOUND;
  }

  private List<Application> possible(List<Application> applications) {
    List<Application> possible = new ArrayList<>();
    for (Application application : applications) {
      application
          .whyNot()
          .ifPresentOrElse(why -> printLine("skipped: " + why), () -> possible.add(application));
    }
    return possible;
  }

  private List<LifecycleResult> live(
      ApplicationCatalog catalogue,
      List<Application> applications,
      ClusterStack stack,
      String launcher)
      throws LabException {
    long process = ProcessHandle.current().pid();
    String name = (stack instanceof PacemakerStack ? "peer" : "life") + process;
    LabPlan plan = new LabPlan(name, LabPlan.numbered(2), 1024, List.of(launcher), process);
    return catalogue.live(
        applications, plan, stack, line -> printLine(stack.name() + ": " + line), evidence);
  }

  private void printLine(String line) {
    console.line(line);
    console.flush();
  }
}
