package io.rulemaker.cli;

import static io.rulemaker.analysis.report.SummarySection.count;

import io.rulemaker.admin.agent.AgentCheck;
import io.rulemaker.admin.analysis.ConfigurationReview;
import io.rulemaker.analysis.verify.ConfigurationVerifier;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Problem.Severity;
import io.rulemaker.scheduler.summary.OutOfService;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Validates a configuration and reports its problems. */
@Command(
    name = "verify",
    description =
        "Validate a configuration. Reports each problem with its location and a suggested"
            + " fix. A setting that the cluster would override or ignore is reported as an"
            + " error; any other problem is reported as a warning.",
    exitCodeList = {
      "0:no errors were found",
      "1:errors were found, or warnings with --strict",
      "64:invalid option or argument",
      "65:the input cannot be read",
      "78:the configuration has an unknown schema",
      "102:no file is given, and no cluster member is reachable"
    })
final class VerifyCommand implements Callable<Integer> {

  @Mixin private ClusterInput input;

  @Option(
      names = "--strict",
      description = "Exit with 1 if there are warnings, even if there are no errors.")
  private boolean strict;

  @Option(
      names = {"-q", "--quiet"},
      description = "Print nothing if no problems are found.")
  private boolean quiet;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help message and exit.")
  private boolean help;

  // Accepted for compatibility with crm_verify and ignored: details are always printed.
  @Option(names = "-V", hidden = true, arity = "0")
  private boolean[] verbose;

  @Override
  public Integer call() throws CibException {
    Element cib = input.read(Status.NONE);
    List<Problem> problems = ConfigurationReview.problems(cib);
    problems.addAll(
        AgentCheck.review(
            cib,
            unchecked -> {
              if (!quiet) {
                input.output.progress("Not checked: " + unchecked.message());
              }
            }));
    if (!quiet) {
      ConfigurationVerifier.notes(cib).forEach(input.output::progress);
    }
    if (input.isLive()) {
      ClusterSnapshot now = new ClusterSnapshot(cib.copy(), input.now(cib));
      OutOfService.of(new Scheduler(PolicySet.builtIn()).observe(now))
          .map(
              out ->
                  new Problem(Severity.WARNING, Code.CANNOT_RUN, null, out.problem(), out.advice()))
          .ifPresent(problems::add);
    }
    long errors = problems.stream().filter(p -> p.severity() == Severity.ERROR).count();
    long warnings = problems.size() - errors;
    input.output.list(problems, Problem::toString);
    if (!problems.isEmpty()) {
      input.output.progress(count(errors, "error") + ", " + count(warnings, "warning"));
    } else if (!quiet) {
      input.output.progress("No problems found.");
    }
    return errors > 0 || strict && warnings > 0 ? ExitCodes.PROBLEM_FOUND : ExitCodes.OK;
  }
}
