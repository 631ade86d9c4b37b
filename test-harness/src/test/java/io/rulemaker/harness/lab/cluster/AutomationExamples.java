package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.LabHost;
import java.util.List;
import java.util.stream.IntStream;

/** Adapts the examples in {@code docs/automation} to the lab. */
final class AutomationExamples {
  static final String SECRET = "0123456789abcdef".repeat(4);

  /** Succeeds on a host that reaches the service of the examples. */
  static final String SERVICE_ANSWERS = "ping -c 1 -W 1 10.0.0.100";

  private AutomationExamples() {}

  /** Returns hosts with the addresses of the examples. */
  static List<LabHost> hosts(String prefix, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(n -> new LabHost(prefix + n, "10.0.0." + n))
        .toList();
  }

  /** Replaces the fence agent and its parameters, given the prefix of the host names. */
  static String withLabFencing(String configuration, String prefix) {
    String device = "fence_lab params pcmk_host_map=\"s1:%1$s1;s2:%1$s2;s3:%1$s3;s4:%1$s4\" \\\\";
    return configuration.replaceFirst("fence_pve \\\\\n.*", device.formatted(prefix));
  }
}
