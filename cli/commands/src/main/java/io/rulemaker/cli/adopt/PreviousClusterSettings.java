package io.rulemaker.cli.adopt;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The settings of the membership service that previously ran the cluster.
 *
 * @param name the cluster name
 * @param members the addresses of each member, one per network, by member name
 * @param toleratedMs how long a node may be unresponsive before it is excluded
 * @param quorum the {@code quorum} section of {@code node.yaml}, with values in YAML syntax
 * @param watchdog the watchdog device that the membership service feeds; null for none
 * @param hasQuorumDevice whether a quorum device has a vote
 */
public record PreviousClusterSettings(
    String name,
    Map<String, List<String>> members,
    long toleratedMs,
    Map<String, String> quorum,
    String watchdog,
    boolean hasQuorumDevice) {

  /**
   * Reads {@code corosync.conf} or Heartbeat's {@code ha.cf}.
   *
   * @param namesById node names by ID, used for nodes that have no name in the file
   * @param findings receives each setting that is not carried over
   * @throws AdminException if the file is unreadable or invalid, or lists no members
   */
  static PreviousClusterSettings read(Path file, Map<String, String> namesById, Findings findings) {
    PreviousClusterSettings cluster =
        file.endsWith("ha.cf")
            ? HeartbeatReader.read(file, lines(file), findings)
            : CorosyncReader.read(file, lines(file), namesById, findings);
    if (cluster.members().isEmpty()) {
      throw INVALID_INPUT.exception(
          "'%s' lists no members: add a nodelist with each member's address.", file);
    }
    return cluster;
  }

  /** Returns whether a {@code corosync.conf} exists and has a quorum device. */
  public static boolean listsQuorumDevice(Path file) {
    return Files.exists(file)
        && !file.endsWith("ha.cf")
        && !Section.parse(file, lines(file)).section("quorum").all("device").isEmpty();
  }

  static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw AdminException.cannotRead(file, e);
    }
  }
}
