package io.rulemaker.fencing.sbd;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.fencing.FenceDevice;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings with which an SBD fence device fences one target node.
 *
 * @param id the id of the fence resource
 * @param configuredDisks the paths of the shared disks; empty to use {@code SBD_DEVICE}
 * @param slot the name of the slot to which the agent writes the target's poison pill
 * @param timeoutOption the option that limits how long the agent may run
 * @param timeoutMs the value of that option, in ms
 */
public record SbdDevice(
    String id, List<String> configuredDisks, String slot, String timeoutOption, long timeoutMs) {
  private static final Set<String> AGENTS = Set.of("fence_sbd", "external/sbd");
  private static final List<Path> DAEMON_SETTINGS =
      List.of(Path.of("/etc/default/sbd"), Path.of("/etc/sysconfig/sbd"));
  private static final Pattern SBD_DEVICE = Pattern.compile("(?m)^SBD_DEVICE=[\"']?([^\"'#\\n]*)");

  /** Returns whether a fence agent is an SBD agent, which writes poison pills to shared disks. */
  public static boolean isSbdAgent(String agent) {
    return agent != null && AGENTS.contains(agent);
  }

  /**
   * Returns whether a CIB contains an SBD fence agent. This check is cheaper than building the
   * cluster model.
   */
  public static boolean isConfigured(Element cib) {
    List<String> types = new ArrayList<>();
    Element configuration = cib.child("configuration");
    if (configuration != null) {
      configuration.walk(element -> types.add(element.get("type")));
    }
    return types.stream().anyMatch(SbdDevice::isSbdAgent);
  }

  /** Returns the enabled SBD devices that may be used to fence a node. */
  public static List<SbdDevice> findForTarget(Cluster cluster, String node) {
    List<SbdDevice> devices = new ArrayList<>();
    for (Primitive resource : resources(cluster)) {
      Map<String, String> parameters = Parameters.of(cluster, resource, cluster.nodes.named(node));
      FenceDevice device;
      try {
        String id = InstanceIds.stripInstanceNumber(resource.id);
        device = new FenceDevice(id, resource.config.agent().type(), parameters);
      } catch (IllegalArgumentException e) {
        continue; // Skip a malformed device. The fencer also ignores it, and logs the reason.
      }
      if (!device.excludes(node)) {
        devices.add(of(cluster, device, parameters, node));
      }
    }
    return devices.stream().distinct().toList();
  }

  private static List<Primitive> resources(Cluster cluster) {
    return cluster.primitives().stream()
        .filter(each -> each.config.fenceDevice() && isSbdAgent(each.config.agent().type()))
        .filter(each -> each.config.requestedRole() != Role.STOPPED)
        .toList();
  }

  private static SbdDevice of(
      Cluster cluster, FenceDevice device, Map<String, String> parameters, String node) {
    String option = "pcmk_" + cluster.options().fencingAction + "_timeout";
    long timeoutMs = Durations.interval(parameters.get(option)).orElse(-1);
    if (timeoutMs < 0) {
      option = "stonith-timeout";
      timeoutMs = Durations.intervalMs(cluster.options().fencingTimeout);
    }
    long agentTimeoutMs = agentTimeoutMs(device, parameters);
    if (agentTimeoutMs > 0 && agentTimeoutMs < timeoutMs) {
      option = "power_timeout";
      timeoutMs = agentTimeoutMs;
    }
    String disks = parameters.getOrDefault("devices", parameters.getOrDefault("sbd_device", ""));
    String slot =
        parameters.getOrDefault("plug", parameters.getOrDefault("port", device.portOf(node)));
    return new SbdDevice(device.id(), split(disks), slot, option, timeoutMs);
  }

  /** Returns the agent's own timeout in ms; 0 if it has none. */
  private static long agentTimeoutMs(FenceDevice device, Map<String, String> parameters) {
    boolean disabled =
        parameters.getOrDefault("disable_timeout", "true").matches("(?i)1|yes|on|true");
    return disabled || !device.agent().equals("fence_sbd")
        ? 0
        : Durations.interval(parameters.getOrDefault("power_timeout", "30")).orElse(0);
  }

  /** Returns the paths of the shared disks on this host; empty if none is configured. */
  List<String> disks() {
    if (!configuredDisks.isEmpty()) {
      return configuredDisks;
    }
    String disks = "";
    for (Path file : DAEMON_SETTINGS) {
      try {
        for (Matcher line = SBD_DEVICE.matcher(Files.readString(file)); line.find(); ) {
          disks = line.group(1);
        }
      } catch (IOException e) {
        // Ignore a missing file: each distribution has only one of these settings files.
      }
    }
    return split(disks);
  }

  /** Splits a list of disks as {@code SBD_DEVICE} and the fence agents accept it. */
  public static List<String> split(String disks) {
    return Arrays.stream(disks.split("[,;\\s]+")).filter(path -> !path.isEmpty()).toList();
  }
}
