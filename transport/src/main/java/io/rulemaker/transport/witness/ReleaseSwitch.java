package io.rulemaker.transport.witness;

import io.rulemaker.common.release.HostReleases;
import java.io.IOException;

/** The releases of a witness, which its members read and switch through keepalives. */
public interface ReleaseSwitch {
  /** Begins a keepalive that names the program to switch to. It is the same in all releases. */
  String REQUEST = "upgrade ";

  HostReleases releases() throws IOException;

  /** Restarts the witness with its installed release. */
  void restart() throws IOException;
}
