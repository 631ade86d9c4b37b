package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.ConfigurationChanges;
import io.rulemaker.admin.HistoryQueries;
import io.rulemaker.admin.OperatorChange;
import io.rulemaker.admin.PolicyChanges;
import io.rulemaker.admin.common.TextDifference;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Commands that list, compare and restore the earlier configuration versions stored on the
 * contacted member.
 */
@Command(name = "configure")
public final class ConfigureHistory extends ClusterChangeCommand {

  @Command(
      name = "history",
      description =
          "List the changes to the configuration and the policies, newest first. Shows the version,"
              + " time, description and author.")
  static void history(@Mixin LiveSession session) {
    session.output.list(
        session.admin().history().versions(), ConfigureHistory::line, "history", "change");
  }

  private static String line(HistoryQueries.Revision revision) {
    if (revision.written() == null) {
      return revision.version() + "  initial configuration of this member";
    }
    return "%s  %s  %s (%s)"
        .formatted(revision.version(), revision.written(), revision.what(), revision.origin());
  }

  @Command(
      name = "diff",
      description =
          "Show the differences between configuration versions. Without arguments, shows the last"
              + " change by an operator; with one version, all changes since then; with two, the changes"
              + " between them.")
  static void diff(
      @Mixin LiveSession session,
      @Parameters(
              arity = "0..2",
              paramLabel = "VERSION",
              description = "Versions to compare, from 'configure history'.")
          List<String> arguments) {
    HistoryQueries history = session.admin().history();
    List<String> versions = Arguments.orEmpty(arguments);
    if (versions.isEmpty()) {
      OperatorChange last = history.lastChange();
      versions = List.of(last.before(), last.after());
    }
    String from = versions.get(0);
    String to = versions.size() < 2 ? history.versions().get(0).version() : versions.get(1);
    String diff =
        TextDifference.between(
            "version " + from, history.text(from), "version " + to, history.text(to));
    session.output.show(Map.of("diff", diff), diff.lines().toList());
  }

  @Command(
      name = "undo",
      description =
          "Revert the last change by an operator, or restore an earlier version. Without a version,"
              + " later changes by agents and by the cluster itself are kept; if they conflict,"
              + " the exit code is 103. Running 'undo' again reverts the undo.")
  static void undo(
      @Mixin ChangeSession session,
      @Option(
              names = "--policies",
              description =
                  "Revert the last policy change, or restore the policies of VERSION, and keep the"
                      + " rest of the configuration. A failing policy cannot prevent this.")
          boolean policies,
      @Option(
              names = "--change",
              paramLabel = "VERSION",
              description =
                  "Revert only the change that created this version, and keep all later ones.")
          String change,
      @Parameters(
              arity = "0..1",
              paramLabel = "VERSION",
              description =
                  "Version to restore, from 'configure history' (default: revert the last change).")
          String version) {
    if (policies && change != null) {
      throw INVALID_ARGUMENT.exception("--change cannot be combined with --policies.");
    }
    session.apply(
        policies ? PolicyChanges.undo(version) : ConfigurationChanges.undo(version, change));
  }

  @Command(
      name = "confirm",
      description = "Confirm a change made with --undo-after so that it is not reverted.")
  static void confirm(@Mixin MutatingSession session) {
    session.apply(ConfigurationChanges.confirm());
  }
}
