package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;

import com.google.common.primitives.Ints;
import io.rulemaker.admin.UpgradeChanges;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.status.ClusterReleases;
import io.rulemaker.admin.status.Upgrade;
import io.rulemaker.cli.live.Arguments;
import io.rulemaker.cli.live.MutatingSession;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.release.ReleasePin;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.host.RunningRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Switches the services of a cluster to the release that their hosts have installed. */
@Command(
    name = "upgrade",
    description = {
      "Restart the services of all nodes and the witness with the installed release, while the"
          + " resources keep running. Install the same package on every host first.",
      "The cluster is in maintenance mode meanwhile, and completes the upgrade even if this"
          + " command is interrupted. Run it again to keep waiting."
    },
    exitCodeList = {
      "0:success, or nothing to upgrade",
      "1:a check failed; nothing was changed",
      "64:invalid option or argument",
      "74:with --local, the selected release cannot be changed",
      "102:cannot connect to the node service",
      "106:the cluster has no quorum",
      "124:the upgrade still waits for a host"
    })
public final class UpgradeCommand implements Callable<Integer> {
  /** Tells the command of the new release that it continues the one of the old release. */
  private static final String CONTINUED = "RULEMAKER_UPGRADE_CONTINUED";

  @Mixin private MutatingSession session;
  @Spec private CommandSpec spec;
  @ArgGroup private Mode mode = new Mode();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      defaultValue = "10min",
      description = "How long to wait for the end of the upgrade (default: ${DEFAULT-VALUE}).")
  private String timeout;

  private String awaited = "";

  static final class Mode {
    @Option(
        names = {"-f", "--force"},
        description =
            "Upgrade even if the cluster is unhealthy, a host is offline, or the witness is shared.")
    boolean force;

    @Option(
        names = "--abandon",
        description = "End an upgrade that waits for a host, and its maintenance mode.")
    boolean abandon;

    @Option(
        names = "--local",
        description =
            "Only make the services of this host use the installed release from their next start.")
    boolean local;
  }

  @Override
  public Integer call() throws IOException {
    int seconds = Ints.saturatedCast(Arguments.durationMs("--timeout", timeout) / 1000);
    if (mode.local) {
      selectInstalledRelease();
      return ExitCodes.OK;
    }
    if (System.getenv(CONTINUED) == null) {
      Change change = mode.abandon ? UpgradeChanges.abandon() : UpgradeChanges.begin(mode.force);
      ChangeResult result = session.execute(change, session.options());
      if (result.dryRun() || (!result.changed() && hasEnded()) || mode.abandon) {
        session.output.show(result);
        return ExitCodes.OK;
      }
    }
    if (!ConvergenceWaiter.poll(seconds, () -> serviceHasSwitched() || hasEnded())) {
      throw TIMEOUT.exception(
          "The upgrade still waits for %s. The cluster completes it as soon as it can."
              + " To end it now, run 'rulemaker cluster upgrade --abandon'.",
          awaited);
    } else if (serviceHasSwitched()) {
      return continueWithNewRelease();
    }
    List<String> releases = ClusterReleases.of(session.admin().state()).lines();
    session.output.show(
        Map.of("changed", true, "releases", releases),
        "The upgrade is complete: " + String.join("; ", releases));
    return ExitCodes.OK;
  }

  private void selectInstalledRelease() {
    boolean changed = false;
    for (ReleasePin pin : List.of(ReleasePin.NODE, ReleasePin.WITNESS)) {
      try {
        changed |= session.options().dryRun() ? Files.exists(pin.file()) : pin.remove();
      } catch (IOException e) {
        throw AdminException.cannotWrite(pin.file(), e);
      }
    }
    session.output.show(
        Map.of("changed", changed),
        (session.options().dryRun() ? "[dry run] " : "")
            + "The services of this host use the installed release when you restart them.");
  }

  private boolean hasEnded() {
    try {
      Reply.State state = session.admin().state();
      Upgrade upgrade = Upgrade.of(state.cib()).orElse(null);
      if (upgrade != null) {
        upgrade.waitingFor(state).ifPresent(this::showAwaited);
      }
      return upgrade == null && state.settled();
    } catch (AdminException e) {
      showAwaited("the node service to restart");
      return false;
    }
  }

  private void showAwaited(String text) {
    if (!text.equals(awaited)) {
      session.output.progress("Waiting for " + text);
    }
    awaited = text;
  }

  /** This process may not understand a service of the new release. */
  private static boolean serviceHasSwitched() {
    try {
      Path running = Files.readSymbolicLink(RunningRelease.LAUNCHER);
      return running.equals(ReleasePin.NEWEST_LAUNCHER.toRealPath())
          && ReleasePin.ownLauncher()
              .filter(own -> own.startsWith("/usr/lib/rulemaker") && !own.equals(running))
              .isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  private int continueWithNewRelease() throws IOException {
    List<String> command = new ArrayList<>(List.of(RunningRelease.LAUNCHER.toString()));
    command.addAll(spec.root().commandLine().getParseResult().originalArgs());
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().put(CONTINUED, "1");
    return builder.start().onExit().join().exitValue();
  }
}
