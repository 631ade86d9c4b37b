package io.rulemaker.tools.attribute;

import io.rulemaker.admin.ResourceChanges;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.Event.HistoryCleared;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import io.rulemaker.tools.common.ToolException;
import java.util.Objects;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** {@code crm_failcount}: reads and clears the fail count of a resource on a node. */
@CommandLine.Command(description = "Read or clear the fail count of a resource.")
public final class CrmFailcount extends AttributeTool {
  @Option(
      names = {"-r", "--resource", "--resource-id"},
      paramLabel = "ID",
      description =
          "Resource whose fail count to read or clear (default: the resource of the"
              + " calling agent).")
  private String resource;

  @Option(
      names = {"-n", "--operation"},
      paramLabel = "NAME",
      description = "Count only the failures of this operation.")
  private String operation;

  @Option(
      names = {"-I", "--interval"},
      paramLabel = "DURATION",
      description = "Interval of the operation given by --operation (default: 0).")
  private String interval;

  @Override
  PairSelector selector(Section section, KnownNode target) {
    return new PairSelector(section, target, false, null, null, null);
  }

  @Override
  protected ExitStatus run() {
    if (action == null) {
      throw ExitStatus.USAGE.exception("must specify a command");
    }
    resource =
        resourceOrCaller(resource)
            .orElseThrow(() -> ExitStatus.USAGE.exception("resource name required"));
    if (interval != null && operation == null) {
      throw ExitStatus.USAGE.exception("--interval requires --operation");
    }
    if (id != null || section(Section.STATUS) != Section.STATUS) {
      throw ExitStatus.USAGE.exception("fail counts are transient and have no fixed ID");
    }
    if (action == Action.QUERY) {
      printCount();
    } else {
      clear();
    }
    return ExitStatus.OK;
  }

  private void printCount() {
    String prefix = "fail-count-" + resource;
    String suffix = operation == null ? "" : "#" + operation + "_" + intervalMs();
    String names =
        Pattern.quote(prefix) + (operation == null ? "(#.+_\\d+)?" : Pattern.quote(suffix));
    AttributeCommand command;
    try {
      command = command(Section.STATUS);
    } catch (ToolException e) {
      output.error(errorText(e)); // Like Pacemaker, report an unknown count as empty, not as 0.
      output.line(quiet ? "" : "scope=status  name=" + prefix + suffix + " value=");
      return;
    }
    int count =
        command.find(Pattern.compile(names).asMatchPredicate()).stream()
            .mapToInt(pair -> Score.parse(pair.get("value")).orElse(0))
            .reduce(0, Score::add);
    command.print(prefix + suffix, Score.text(count));
  }

  private long intervalMs() {
    return Durations.interval(Objects.toString(interval, "0"))
        .orElseThrow(() -> ExitStatus.USAGE.exception("invalid interval '%s'", interval));
  }

  private void clear() {
    if (action == Action.UPDATE && !value.equals("0")) {
      throw ExitStatus.USAGE.exception("a fail count can only be set to 0");
    }
    String target =
        KnownNode.canonicalName(call.admin().state().cib(), TargetNode.name(call, node));
    String only = operation == null ? null : HistoryCleared.operation(operation, intervalMs());
    call.admin()
        .apply(
            ResourceChanges.cleanup(InstanceIds.stripInstanceNumber(resource), target, only),
            ChangeOptions.DEFAULT);
    if (!quiet) {
      output.line("Cleaned up %s on %s", resource, target);
    }
  }
}
