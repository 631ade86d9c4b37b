package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.status.StatusDocuments;
import io.rulemaker.admin.status.StatusText;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.analysis.report.Section;
import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.common.command.ExitCodes;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the status of the running cluster. */
@Command(
    name = "status",
    description =
        "Show the status of the running cluster. Includes the leader, quorum, nodes, resources,"
            + " failed actions and fencing history.")
public final class StatusCommand extends ClusterQueryCommand implements Callable<Integer> {
  private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

  @Mixin private LiveSession session;
  @Mixin private OptionChecks checks;

  @Option(
      names = {"-w", "--watch"},
      arity = "0..1",
      fallbackValue = "2",
      paramLabel = "SECONDS",
      description = "Refresh the status every SECONDS (2 if omitted) until interrupted.")
  private Integer watchSeconds;

  @Option(
      names = {"-A", "--show-attrs"},
      description = "Also show node attributes.")
  private boolean attributes;

  @Option(
      names = {"-f", "--failcounts"},
      description = "Also show fail counts.")
  private boolean failCounts;

  @Option(
      names = {"-n", "--by-node"},
      description = "Group resources by the node on which they run.")
  private boolean byNode;

  @Option(
      names = {"-o", "--operations"},
      description = "Also show the most recent operations on each node.")
  private boolean operations;

  @Option(
      names = {"-s", "--simple"},
      description =
          "Print one line for monitoring systems: 'CLUSTER OK: …', or 'CLUSTER WARN: …' with"
              + " exit code 1.")
  private boolean simple;

  @Option(
      names = "--notes",
      description = "Also show current notices, such as configuration problems.")
  private boolean notes;

  @Override
  public Integer call() {
    session.output.rejectJsonIf(attributes || failCounts || operations, "-A, -f and -o");
    checks.onlyIf(
        !simple,
        "without --simple",
        "--watch",
        "--show-attrs",
        "--failcounts",
        "--by-node",
        "--operations",
        "--notes");
    if (simple) {
      StatusView.Summary summary = session.admin().status().summary();
      session.output.show(summary, summary.text());
      return summary.healthy() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
    }
    if (watchSeconds == null) {
      showOnce();
      return ExitCodes.OK;
    }
    if (watchSeconds < 1) {
      throw INVALID_ARGUMENT.exception(
          "Invalid --watch interval '%s': expected at least 1 second.", watchSeconds);
    }
    return watch();
  }

  private void showOnce() {
    StatusView view = session.admin().status();
    session.output.show(
        view,
        () ->
            new StatusText(view.state(), view.cluster(), sections(), notes, byNode)
                .write(session::line),
        () -> StatusDocuments.xml(view.state()));
  }

  private Set<Section> sections() {
    Set<Section> sections = EnumSet.noneOf(Section.class);
    if (attributes) {
      sections.add(Section.ATTRIBUTES);
    }
    if (failCounts) {
      sections.add(Section.FAILCOUNTS);
    }
    if (operations) {
      sections.add(Section.OPERATIONS);
    }
    return sections;
  }

  /**
   * Shows the status repeatedly until interrupted. Errors do not end the loop, because the member
   * may respond again later.
   */
  private int watch() {
    boolean terminal = System.console() != null && session.output.isText();
    while (!Thread.currentThread().isInterrupted()) {
      if (terminal) {
        session.output.console.out().println(CLEAR_SCREEN);
      }
      try {
        showOnce();
      } catch (AdminException e) {
        session.output.console.warn(e.getMessage());
      }
      session.output.console.flush();
      try {
        Thread.sleep(watchSeconds * 1000L);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return ExitCodes.OK;
  }
}
