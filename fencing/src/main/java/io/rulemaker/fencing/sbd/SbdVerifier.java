package io.rulemaker.fencing.sbd;

import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.fencing.sbd.SbdReport.Unprotected;
import io.rulemaker.fencing.sbd.SbdReport.Watching;
import java.util.List;
import java.util.Optional;

/** Verifies that the sbd daemon of this host acts on the poison pills of a fence device. */
public final class SbdVerifier {
  /** The report for a host on which the daemon is not running. */
  public static final SbdReport NOT_RUNNING =
      new Unprotected(
          "the sbd daemon is not running; set SBD_DEVICE in /etc/default/sbd and run 'systemctl"
              + " start rulemaker-sbd'");

  private final SbdDiskReader reader;

  public SbdVerifier(ProcessRunner processes) {
    this.reader = new SbdDiskReader(processes);
  }

  /** Checks the device's disks against the daemon's state. May block for several seconds. */
  public SbdReport verify(SbdDevice device, SbdDaemon daemon) {
    List<String> paths = device.disks();
    return verify(device.slot(), paths, reader.read(paths).join(), daemon);
  }

  static SbdReport verify(
      String slot, List<String> paths, List<SbdDisk> readable, SbdDaemon daemon) {
    Optional<String> problem =
        watchdogProblem(daemon)
            .or(() -> diskProblem(paths, readable, daemon))
            .or(() -> slotProblem(slot, readable, daemon))
            .or(() -> timeoutProblem(readable));
    if (problem.isPresent()) {
      return new Unprotected(problem.get());
    }
    int msgwaitSeconds = readable.stream().mapToInt(SbdDisk::msgwaitSeconds).max().orElseThrow();
    return new Watching(slot, daemon.slots().keySet().stream().sorted().toList(), msgwaitSeconds);
  }

  private static Optional<String> watchdogProblem(SbdDaemon daemon) {
    return daemon.watchdog() != null
        ? Optional.empty()
        : Optional.of(
            "the sbd daemon runs without a watchdog, so a hung host would survive its fencing; set"
                + " SBD_WATCHDOG_DEV in /etc/default/sbd");
  }

  /**
   * Checks that the daemon watches a majority of the device's disks and no others. The agent
   * reports success after writing to a majority of its disks, so a daemon that watches other disks
   * could miss the poison pill.
   */
  private static Optional<String> diskProblem(
      List<String> paths, List<SbdDisk> readable, SbdDaemon daemon) {
    if (2 * readable.size() <= paths.size()) {
      return Optional.of(
          "cannot read a majority of the SBD disks %s; check each with 'sbd -d DISK dump'"
              .formatted(paths));
    }
    List<String> uuids = readable.stream().map(SbdDisk::uuid).toList();
    if (2 * daemon.slots().size() <= paths.size() || !uuids.containsAll(daemon.slots().keySet())) {
      return Optional.of(
          "the sbd daemon does not watch the same disks as the fence device, %s; check SBD_DEVICE"
                  .formatted(paths)
              + " in /etc/default/sbd");
    }
    return Optional.empty();
  }

  private static Optional<String> slotProblem(String slot, List<SbdDisk> disks, SbdDaemon daemon) {
    for (SbdDisk disk : disks) {
      Integer watched = daemon.slots().get(disk.uuid());
      if (watched != null && !watched.equals(disk.slots().get(slot))) {
        return Optional.of(
            "the sbd daemon does not watch slot '%s' on %s; set SBD_OPTS=\"-n %s\" in"
                    .formatted(slot, disk.path(), slot)
                + " /etc/default/sbd");
      }
    }
    return Optional.empty();
  }

  private static Optional<String> timeoutProblem(List<SbdDisk> disks) {
    return disks.stream()
        .filter(disk -> disk.msgwaitSeconds() < 2 * disk.watchdogSeconds())
        .findFirst()
        .map(
            disk ->
                ("msgwait (%d s) on %s must be at least twice the watchdog timeout (%d s); stop sbd"
                        + " on all nodes and run 'sbd create' again with -1 WATCHDOG -4 MSGWAIT")
                    .formatted(disk.msgwaitSeconds(), disk.path(), disk.watchdogSeconds()));
  }
}
