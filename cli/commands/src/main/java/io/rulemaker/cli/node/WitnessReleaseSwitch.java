package io.rulemaker.cli.node;

import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.release.HostReleases;
import io.rulemaker.common.release.ReleasePin;
import io.rulemaker.transport.witness.ReleaseSwitch;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Switches the release of the witness by exiting, after which systemd starts it again.
 *
 * @param restartable whether this process is the systemd unit of a package
 */
record WitnessReleaseSwitch(boolean restartable) implements ReleaseSwitch {
  /** Creates the switch of this process, and keeps its release for the following starts. */
  static WitnessReleaseSwitch open(Path data) throws IOException {
    boolean restartable =
        System.getenv("INVOCATION_ID") != null
            && data.equals(ReleasePin.WITNESS.file().getParent());
    if (restartable) {
      ReleasePin.WITNESS.keepOwnRelease();
    }
    return new WitnessReleaseSwitch(restartable);
  }

  @Override
  public HostReleases releases() throws IOException {
    HostReleases own = ReleasePin.releases();
    return restartable ? own : new HostReleases(own.running(), own.running());
  }

  @Override
  public void restart() throws IOException {
    ReleasePin.WITNESS.remove();
    ServiceLog.flush();
    Runtime.getRuntime().halt(ExitCodes.OK); // Every vote is on disk before it is granted.
  }
}
