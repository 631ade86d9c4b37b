package io.rulemaker.harness.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the root directory for hosts that run a given Debian release, with its Pacemaker, pcs,
 * crmsh and agents.
 */
public final class DebianRoot {
  private static final Map<Integer, String> CODENAMES = Map.of(12, "bookworm", 13, "trixie");

  private DebianRoot() {}

  /**
   * Returns the plan with hosts of the release that the system property {@code
   * rulemaker.lab.debian} names, or the plan itself if that property is not set.
   *
   * @throws LabException if the release is not supported, or the build fails
   */
  public static LabPlan applySelected(LabPlan plan) throws LabException {
    String release = System.getProperty("rulemaker.lab.debian");
    if (release == null) {
      return plan;
    }
    if (!release.matches("\\d\\d") || !supports(Integer.parseInt(release))) {
      throw new LabException("invalid rulemaker.lab.debian '" + release + "': expected 12 or 13");
    }
    return plan.withRoot(build(Integer.parseInt(release)));
  }

  /** Returns whether {@link #build} accepts a release number. */
  public static boolean supports(int release) {
    return CODENAMES.containsKey(release);
  }

  /** Returns a one-line reason why this machine cannot run such hosts; empty if it can. */
  public static Optional<String> unmetRequirement() {
    return LabRequirements.has("mmdebstrap")
        ? LabRequirements.unmetRequirement()
        : Optional.of("hosts with another Debian release need the Debian package mmdebstrap");
  }

  /**
   * Returns the root directory of a release, from the cache if it was built before. The first build
   * downloads Debian from the mirrors of this machine.
   *
   * @param release a number for which {@link #supports} is true, such as 13
   * @throws LabException if the build fails
   */
  public static Path build(int release) throws LabException {
    return GuestImage.runBuildScript(
        "build-root", "the root of Debian " + release, List.of(CODENAMES.get(release)));
  }
}
