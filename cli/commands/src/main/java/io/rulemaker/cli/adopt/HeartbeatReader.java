package io.rulemaker.cli.adopt;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.cib.value.Durations;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads members, loss detection time and watchdog from Heartbeat's {@code ha.cf}. */
final class HeartbeatReader {
  private static final long DEFAULT_DEADTIME_MS = 30_000;

  private HeartbeatReader() {}

  static PreviousClusterSettings read(Path file, List<String> lines, Findings findings) {
    Map<String, List<String>> members = new LinkedHashMap<>();
    Set<String> unused = new LinkedHashSet<>();
    long deadtimeMs = DEFAULT_DEADTIME_MS;
    String watchdog = null;
    for (String written : lines) {
      String line = written.replaceFirst("#.*", "").strip();
      String[] words = line.split("\\s+", 2);
      String value = words.length == 2 ? words[1] : "";
      switch (value.isEmpty() ? "" : words[0]) {
        case "" -> {}
        case "node" -> List.of(value.split("\\s+")).forEach(n -> members.put(n, List.of(n)));
        case "deadtime" -> deadtimeMs = deadtimeMs(file, value);
        case "watchdog" -> watchdog = value;
        case "ping", "ping_group" ->
            findings.note("'" + line + "' must be replaced; see 'rulemaker recipe show ping'");
        case "stonith", "stonith_host" ->
            findings.block("'" + words[0] + "' is not carried over: configure a fence device");
        default -> unused.add(words[0]);
      }
    }
    if (!unused.isEmpty()) {
      findings.note("these options only apply to Heartbeat: " + String.join(", ", unused));
    }
    // With two nodes, Heartbeat lets either node keep running alone, which corresponds to two_node.
    Map<String, String> quorum = members.size() == 2 ? Map.of("two_node", "true") : Map.of();
    return new PreviousClusterSettings(
        "cluster", members, deadtimeMs, quorum, watchdog, /* hasQuorumDevice= */ false);
  }

  private static long deadtimeMs(Path file, String value) {
    return Durations.exactInterval(value)
        .orElseThrow(
            () ->
                INVALID_INPUT.exception(
                    "%s: invalid deadtime '%s': expected a duration such as 30", file, value));
  }
}
