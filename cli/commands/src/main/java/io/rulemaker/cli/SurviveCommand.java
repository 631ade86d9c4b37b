package io.rulemaker.cli;

import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Program;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.report.FailureForecast;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows which failures a cluster survives. */
@Command(
    name = "survive",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Predict the impact of each possible single failure. Fails every node, rack or"
          + " site, fence device, resource and ticket, one at a time. Each failure is"
          + " simulated on a copy; the cluster itself is only read.",
      "Times are estimates based on the past durations of actions and fencing"
          + " operations. For a resource failure, downtime is counted from when its monitor"
          + " detects the failure."
    },
    exitCodeList = {
      "0:every service survives every simulated failure",
      "1:a failure causes an outage or split brain",
      "64:invalid usage",
      "65:the input cannot be read",
      "78:unknown configuration schema or invalid policy"
    })
final class SurviveCommand implements Callable<Integer> {
  private final Console console;

  @Mixin private ClusterInput input;

  @Option(names = "--pairs", description = "Simulate every pair of simultaneous failures.")
  private boolean pairs;

  @Option(names = "--all", description = "Also show failures that cause no outage.")
  private boolean all;

  SurviveCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CommandFailure {
    Element cib = input.read(console);
    List<FailureForecast> forecasts;
    try {
      FailureReport report =
          new FailureReport(cib, input.now(cib), input.policies(), input.surroundings());
      if (!report.idle().isEmpty()) {
        console.error("Skipped services that are not running: " + String.join(", ", report.idle()));
      }
      forecasts = pairs ? report.pairs() : report.singles();
    } catch (CibException e) {
      throw new CommandFailure(ExitCodes.BAD_CONFIGURATION, e.getMessage(), e);
    }
    long outages = forecasts.stream().filter(each -> !each.survived()).count();
    input
        .output()
        .show(
            forecasts,
            () -> {
              String kind = pairs ? "double failure" : "single failure";
              console.line(
                  "Survives any "
                      + kind
                      + ": "
                      + (outages == 0
                          ? "yes"
                          : "no, "
                              + outages
                              + " of "
                              + forecasts.size()
                              + " "
                              + kind
                              + "s cause an outage or split brain"));
              forecasts.stream().filter(each -> all || shouldReport(each)).forEach(this::print);
            });
    return outages == 0 ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  private static boolean shouldReport(FailureForecast forecast) {
    return !forecast.survived() || forecast.remedy() != null;
  }

  private void print(FailureForecast forecast) {
    console.line("");
    console.line(forecast.failure());
    print("stops", forecast.stopped());
    print("cannot be fenced (no fence device covers it)", forecast.unfenceable());
    print("risk of split brain or concurrent mounts", forecast.multipleActive());
    print("also restarts", forecast.restarted());
    print(
        "estimated downtime",
        forecast.downtimeSeconds().entrySet().stream().map(SurviveCommand::seconds).toList());
    print("runs on fewer nodes", forecast.degraded());
    if (forecast.remedy() != null) {
      console.line("  suggested fix: " + Program.name() + " " + forecast.remedy());
    } else if (forecast.advice() != null && !forecast.survived()) {
      console.line("  advice: " + forecast.advice());
    }
  }

  private static String seconds(Map.Entry<String, Long> downtime) {
    return downtime.getKey() + " " + downtime.getValue() + " s";
  }

  private void print(String what, List<String> names) {
    if (!names.isEmpty()) {
      console.line("  " + what + ": " + String.join(", ", names));
    }
  }
}
