package io.rulemaker.agents;

import java.io.IOException;
import java.nio.file.Path;

/** Identifies the low-level tools in {@code /usr/sbin}, which can be Rulemaker's or Pacemaker's. */
public final class InstalledTools {
  private InstalledTools() {}

  /** Returns whether a tool is that of the package {@code rulemaker-commands}. */
  public static boolean includes(String name) {
    try {
      return Path.of("/usr/sbin", name).toRealPath().endsWith("tool-client");
    } catch (IOException e) {
      return false;
    }
  }
}
