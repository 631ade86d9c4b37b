package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.application.Application;
import io.rulemaker.harness.lab.application.ApplicationCatalog;
import io.rulemaker.harness.lab.application.LifecycleResult;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.PacemakerStack;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the lifecycle test of each application in a catalog, in a dedicated lab. */
@Command(
    name = "applications",
    mixinStandardHelpOptions = true,
    description = {
      "Test real applications in a temporary lab. Each application is created, reconfigured,"
          + " killed, moved and deleted. In between, its node is put in standby, has its cluster"
          + " service restarted, and loses power. After each step, the actual state of the hosts"
          + " is compared with the cluster status. Prints a table at the end."
    },
    exitCodeList = {
      "0:all checks passed for every application",
      "1:a check failed; see the table",
      "64:invalid option or argument",
      "69:this machine cannot run a lab"
    })
final class LabApplicationsCommand extends TemporaryLabCommand {

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME",
      description = "Test only these applications, identified by directory name.")
  private List<String> names = List.of();

  @Option(
      names = "--catalogue",
      paramLabel = "DIR",
      defaultValue = "scenarios/applications",
      description = "Directory with one subdirectory per application (default: ${DEFAULT-VALUE}).")
  private Path directory;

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
  private Path evidence = DEFAULT_EVIDENCE;

  LabApplicationsCommand(Console console) {
    super(console);
  }

  @Override
  int execute() throws CommandFailure {
    requireLab(peer);
    Lab.removeAbandoned();
    ApplicationCatalog catalog = ApplicationCatalog.read(directory);
    List<Application> applications = new ArrayList<>();
    for (Application each : catalog.choose(names)) {
      each.unmetRequirement()
          .ifPresentOrElse(why -> print("skipped: " + why), () -> applications.add(each));
    }
    List<LifecycleResult> ours = test(catalog, applications, new RulemakerStack());
    List<LifecycleResult> theirs =
        peer ? test(catalog, applications, new PacemakerStack()) : List.of();
    print(LifecycleResult.table(ours, theirs));
    return exitCode(
        ours.size() == applications.size()
            && ours.stream().allMatch(LifecycleResult::hasPassedAllSteps));
  }

  private List<LifecycleResult> test(
      ApplicationCatalog catalog, List<Application> applications, ClusterStack stack)
      throws CommandFailure {
    String prefix = stack instanceof PacemakerStack ? "peer" : "apps";
    LabPlan plan = LabPlan.temporary(prefix, ApplicationCatalog.HOSTS, 1024, List.of(launcher()));
    return catalog.test(
        applications, plan, stack, line -> print(stack.name() + ": " + line), evidence);
  }
}
