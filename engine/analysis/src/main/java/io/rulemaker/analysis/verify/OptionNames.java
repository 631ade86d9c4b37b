package io.rulemaker.analysis.verify;

import java.util.List;

/** The names of the options that the cluster itself reads, by the place where they belong. */
public final class OptionNames {
  static final List<String> META = KnownSettings.options("meta");
  static final List<String> OPERATION = KnownSettings.options("operation");
  static final List<String> CLUSTER = KnownSettings.options("property");
  static final List<String> ALERT = KnownSettings.options("alert-meta");

  /** The meta attributes that only a clone reads. */
  static final List<String> CLONE = KnownSettings.options("clone-meta");

  /** The parameters that every fence device has. */
  static final List<String> FENCE_DEVICE = KnownSettings.options("parameter");

  private OptionNames() {}

  /** Returns whether the cluster reads a meta attribute of this name. */
  public static boolean isMeta(String name) {
    return META.contains(name);
  }

  /**
   * Returns whether a name is a meta attribute that no agent uses for a parameter. Names such as
   * {@code priority} are both.
   */
  public static boolean isOnlyMeta(String name) {
    return isMeta(name) && name.matches(".*-.*|interleave|promotable");
  }

  /** Returns whether a missing parameter is reported even without the agent's metadata. */
  public static boolean isKnownAsRequired(String agentType, String parameter) {
    return ResourceCheck.REQUIRED.getOrDefault(agentType, List.of()).contains(parameter);
  }
}
