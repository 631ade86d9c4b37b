package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.analysis.survive.Progress;
import io.rulemaker.analysis.survive.Search;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Program;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.SurvivalVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows which failures a cluster survives. */
@Command(
    name = "survive",
    description = {
      "Predict the impact of each possible single failure. Simulates the failure of every node,"
          + " rack or site, fence device, resource and ticket, one at a time. The real cluster is"
          + " not affected.",
      "Times are estimates based on the past durations of actions and fencing operations. For a"
          + " resource failure, downtime is counted from when its monitor detects the failure."
    },
    exitCodeList = {
      "0:every service survives every simulated failure",
      "1:a failure causes an outage or split brain, or a service is already down",
      "64:invalid option or argument",
      "65:the input cannot be read",
      "78:unknown configuration schema or invalid policy",
      "102:no file is given, and no cluster member is reachable"
    })
final class SurviveCommand implements Callable<Integer> {

  @Mixin private ClusterInput input;

  @Option(
      names = "--pairs",
      description = "Simulate every pair of simultaneous failures instead of single failures.")
  private boolean pairs;

  @Option(names = "--all", description = "Also show failures that cause no outage.")
  private boolean all;

  @Option(
      names = "--exhaustive",
      description =
          "Simulate equivalent failures separately, and list every service that moves only to"
              + " balance the load. Slow in a large cluster.")
  private boolean exhaustive;

  @Override
  public Integer call() throws CibException {
    Element cib = input.read();
    FailureReport report;
    try {
      report =
          new FailureReport(
              cib, input.now(cib), input.policies(), input.runtimeFacts(), input.witnessVotes());
    } catch (CibException e) {
      throw INVALID_CONFIGURATION.exception(e);
    }
    if (!report.idle().isEmpty()) {
      String skipped = String.join(", ", report.idle());
      input.output.console.error("Skipped services that are not running: " + skipped);
    }
    Progress progress =
        System.console() != null && input.output.isText()
            ? new ForecastProgress(input.output.console.err())
            : Progress.NONE;
    Search search = exhaustive ? Search.EXHAUSTIVE : Search.FAST;
    List<FailureForecast> forecasts =
        pairs ? report.pairs(progress) : report.singles(search, progress);
    String kind = pairs ? "double failure" : "single failure";
    SurvivalVerdict verdict = report.verdict(forecasts, kind);
    List<String> lines = new ArrayList<>(List.of("Survives any " + kind + ": " + verdict));
    for (FailureForecast forecast : forecasts) {
      if (all || !forecast.survived() || forecast.remedy() != null) {
        describe(forecast, report, lines);
      }
    }
    input.output.show(forecasts, lines);
    return verdict.negative() || !report.down().isEmpty() ? ExitCodes.PROBLEM_FOUND : ExitCodes.OK;
  }

  private static void describe(FailureForecast forecast, FailureReport report, List<String> lines) {
    lines.add("");
    lines.add(forecast.failure());
    describe(lines, "stops", forecast.stopped());
    forecast.causes().forEach(cause -> lines.add("    " + cause.sentence()));
    describe(lines, "cannot be fenced", forecast.unfenceable());
    describe(lines, "risk of split brain or concurrent mounts", forecast.multipleActive());
    describe(lines, "also restarts", forecast.restarted());
    describe(
        lines,
        "estimated downtime",
        forecast.downtimeSeconds().entrySet().stream().map(SurviveCommand::seconds).toList());
    Map<Boolean, List<String>> degraded =
        forecast.degraded().stream().collect(Collectors.partitioningBy(report::isExpendable));
    describe(lines, "runs on fewer nodes", degraded.get(false));
    describe(lines, "expendable, and stops on some or all nodes", degraded.get(true));
    if (forecast.remedy() != null) {
      lines.add("  suggested fix: " + Program.NAME + " " + forecast.remedy());
    } else if (forecast.advice() != null && !forecast.survived()) {
      lines.add("  advice: " + forecast.advice());
    }
  }

  private static String seconds(Map.Entry<String, Long> downtime) {
    return downtime.getKey() + " " + downtime.getValue() + " s";
  }

  private static void describe(List<String> lines, String what, List<String> names) {
    if (!names.isEmpty()) {
      lines.add("  " + what + ": " + String.join(", ", names));
    }
  }
}
