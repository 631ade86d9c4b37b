package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import java.util.Optional;
import java.util.Set;

/** Selects the fence devices that are asked whether a silent node is powered off. */
public final class PowerOffDetection {
  /** The parameter of a device that overrides the default for its agent. */
  public static final String PARAMETER = "pcmk_off_detection";

  /** The agents whose "off" is never a machine that runs or will resume, with their aliases. */
  private static final Set<String> RELIABLE_AGENTS =
      Set.of(
          "fence_ipmilan",
          "fence_ipmilanplus",
          "fence_idrac",
          "fence_ilo3",
          "fence_ilo4",
          "fence_ilo5",
          "fence_imm",
          "fence_redfish",
          "fence_aws",
          "fence_gce",
          "fence_lab");

  private PowerOffDetection() {}

  /** Returns whether a device is asked, given the value of {@link #PARAMETER}. */
  public static boolean isEnabled(String agent, Optional<String> value) {
    return value.flatMap(Booleans::parse).orElse(RELIABLE_AGENTS.contains(agent));
  }

  /** Returns whether a CIB may have such a device. Rules and constraints are not evaluated. */
  public static boolean isPossibleIn(Element cib) {
    Element configuration = cib.child("configuration");
    Element resources = configuration == null ? null : configuration.child("resources");
    return resources != null && !resources.findAll(PowerOffDetection::enables).isEmpty();
  }

  private static boolean enables(Element element) {
    return PARAMETER.equals(element.get("name"))
        ? Booleans.isTrue(element.get("value"))
        : "stonith".equals(element.get("class"))
            && isEnabled(element.get("type", ""), Optional.empty());
  }
}
