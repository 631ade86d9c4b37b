package io.rulemaker.harness.lab.cluster;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tracks over time which hosts of a lab hold a virtual IP address. It reads the kernel's address
 * notifications in each host's network namespace, and the power switch log.
 */
public final class AddressMonitor implements AutoCloseable {
  private static final Pattern CHANGE = Pattern.compile("\\[(\\S+)] (Deleted )?\\d+: .*");
  private static final long POLL_MS = 20;

  private final Lab lab;
  private final String address;
  private final Map<String, Process> monitors = new TreeMap<>();
  private final List<OwnershipPeriod> periods = new ArrayList<>();
  private final Thread powerReader;
  private int powerLinesSeen;
  private volatile boolean closed;

  /**
   * A period in which a host held the address.
   *
   * @param from ms since the epoch
   * @param to ms since the epoch; {@link Long#MAX_VALUE} if the host still holds it
   */
  public record OwnershipPeriod(String host, long from, long to) {
    boolean overlaps(OwnershipPeriod other) {
      return !host.equals(other.host) && from < other.to && other.from < to;
    }
  }

  /** Starts monitoring an IP address on all hosts. */
  public AddressMonitor(Lab lab, String address) throws LabException {
    this.lab = lab;
    this.address = address;
    powerLinesSeen = lab.powerLog().size();
    for (LabHost host : lab.plan().hosts()) {
      if (lab.isOn(host.name())) {
        watch(host.name());
      }
    }
    powerReader = DaemonThread.begin(this::followPowerLog, "power-watch");
  }

  private synchronized void watch(String host) throws LabException {
    // Run the monitor outside the host, so that freezing the host does not freeze the monitor.
    String namespace = lab.plan().namespace(host);
    ProcessBuilder monitor =
        new ProcessBuilder("ip", "-ts", "-n", namespace, "-o", "-4", "monitor", "address");
    monitors.put(host, LabIo.get("watch the addresses of " + host, monitor::start));
    LabIo.follow(monitors.get(host), line -> read(host, line));
    // The host may have acquired the address before the monitor started.
    if (isCurrentOwner(host)) {
      acquired(host, System.currentTimeMillis());
    }
  }

  private boolean isCurrentOwner(String host) throws LabException {
    return lab.run(host, "ip", "-o", "-4", "address", "show").contains(" " + address + "/");
  }

  private void read(String host, String line) {
    Matcher change = CHANGE.matcher(line);
    if (change.matches() && line.contains(" " + address + "/")) {
      LocalDateTime local = LocalDateTime.parse(change.group(1));
      long time = local.atZone(ZoneId.systemDefault()).toInstant().toEpochMilli();
      if (change.group(2) == null) {
        acquired(host, time);
      } else {
        released(host, time);
      }
    }
  }

  private void followPowerLog() {
    while (!closed) {
      try {
        List<String> lines = lab.powerLog();
        for (; powerLinesSeen < lines.size(); powerLinesSeen++) {
          String[] words = lines.get(powerLinesSeen).split(" ");
          if (words[1].equals("off")) {
            released(words[2], Long.parseLong(words[0]));
            stop(words[2]);
          } else {
            watch(words[2]);
          }
        }
        Thread.sleep(POLL_MS);
      } catch (LabException e) {
        // The host was powered off again in the meantime; skip to the next power log line.
        powerLinesSeen++;
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private synchronized void acquired(String host, long time) {
    if (!holders().contains(host)) {
      periods.add(new OwnershipPeriod(host, time, Long.MAX_VALUE));
    }
  }

  private synchronized void released(String host, long time) {
    periods.replaceAll(
        period ->
            period.host().equals(host) && period.to() == Long.MAX_VALUE
                ? new OwnershipPeriod(host, period.from(), Math.max(time, period.from()))
                : period);
  }

  private synchronized void stop(String host) {
    Process process = monitors.remove(host);
    if (process != null) {
      process.destroyForcibly();
    }
  }

  /** Returns the hosts that hold the address now. */
  public synchronized List<String> holders() {
    return periods.stream()
        .filter(period -> period.to() == Long.MAX_VALUE)
        .map(OwnershipPeriod::host)
        .sorted()
        .toList();
  }

  /** Returns all periods in which hosts had the address, in order of time. */
  public synchronized List<OwnershipPeriod> history() {
    return periods.stream().sorted(Comparator.comparingLong(OwnershipPeriod::from)).toList();
  }

  /** Describes each period after {@code since} in which two hosts held the address. */
  public synchronized List<String> findOverlappingOwners(long since) {
    List<String> found = new ArrayList<>();
    List<OwnershipPeriod> all = history();
    for (int i = 0; i < all.size(); i++) {
      for (int j = i + 1; j < all.size(); j++) {
        OwnershipPeriod one = all.get(i);
        OwnershipPeriod other = all.get(j);
        long end = Math.min(one.to(), other.to());
        if (one.overlaps(other) && end > since) {
          String duration =
              end == Long.MAX_VALUE ? "an unlimited time" : end - other.from() + " ms";
          found.add(
              "%s on both %s and %s for %s".formatted(address, one.host(), other.host(), duration));
        }
      }
    }
    return found;
  }

  @Override
  public void close() {
    closed = true;
    powerReader.interrupt();
    synchronized (this) {
      monitors.values().forEach(Process::destroyForcibly);
    }
  }
}
