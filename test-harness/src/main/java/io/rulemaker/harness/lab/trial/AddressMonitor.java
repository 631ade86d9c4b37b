package io.rulemaker.harness.lab.trial;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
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
  private final List<OwnershipPeriod> ownershipPeriods = new ArrayList<>();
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

  /** Starts to watch an address on all hosts. */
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
    try {
      // Does not use Lab.inside: this process must not belong to the host.
      Process process =
          new ProcessBuilder(
                  "ip", "-ts", "-n", lab.plan().namespace(host), "-o", "-4", "monitor", "address")
              .start();
      monitors.put(host, process);
      DaemonThread.begin(() -> read(host, process), "address-watch-" + host);
    } catch (IOException e) {
      throw new LabException("cannot watch addresses of [" + host + "]: " + e.getMessage(), e);
    }
    // The host may have acquired the address before the monitor started.
    if (isCurrentOwner(host)) {
      begins(host, System.currentTimeMillis());
    }
  }

  private boolean isCurrentOwner(String host) throws LabException {
    return lab.run(host, "ip", "-o", "-4", "address", "show").contains(" " + address + "/");
  }

  private void read(String host, Process process) {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher change = CHANGE.matcher(line);
        if (change.matches() && line.contains(" " + address + "/")) {
          long time =
              LocalDateTime.parse(change.group(1))
                  .atZone(ZoneId.systemDefault())
                  .toInstant()
                  .toEpochMilli();
          if (change.group(2) == null) {
            begins(host, time);
          } else {
            ends(host, time);
          }
        }
      }
    } catch (IOException e) {
      // The monitor was terminated when its host was powered off; the power switch log has the
      // time.
      return;
    }
  }

  private void followPowerLog() {
    while (!closed) {
      try {
        List<String> lines = lab.powerLog();
        for (; powerLinesSeen < lines.size(); powerLinesSeen++) {
          String[] words = lines.get(powerLinesSeen).split(" ");
          if (words[1].equals("off")) {
            ends(words[2], Long.parseLong(words[0]));
            stop(words[2]);
          } else {
            watch(words[2]);
          }
        }
        Thread.sleep(POLL_MS);
      } catch (LabException e) {
        // The host was powered off again in the meantime, which the next line records.
        powerLinesSeen++;
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private synchronized void begins(String host, long time) {
    if (ownershipPeriods.stream()
        .noneMatch(h -> h.host().equals(host) && h.to() == Long.MAX_VALUE)) {
      ownershipPeriods.add(new OwnershipPeriod(host, time, Long.MAX_VALUE));
    }
  }

  private synchronized void ends(String host, long time) {
    ownershipPeriods.replaceAll(
        h ->
            h.host().equals(host) && h.to() == Long.MAX_VALUE
                ? new OwnershipPeriod(host, h.from(), Math.max(time, h.from()))
                : h);
  }

  private synchronized void stop(String host) {
    Process process = monitors.remove(host);
    if (process != null) {
      process.destroyForcibly();
    }
  }

  /** The hosts that have the address now. */
  public synchronized List<String> holders() {
    return ownershipPeriods.stream()
        .filter(holding -> holding.to() == Long.MAX_VALUE)
        .map(OwnershipPeriod::host)
        .sorted()
        .toList();
  }

  /** Returns all periods in which hosts had the address, in order of time. */
  public synchronized List<OwnershipPeriod> history() {
    return ownershipPeriods.stream()
        .sorted(Comparator.comparingLong(OwnershipPeriod::from))
        .toList();
  }

  /**
   * Describes, one line each, the periods after {@code since} in which two hosts held the address
   * at once.
   */
  public synchronized List<String> findOverlappingOwners(long since) {
    List<String> found = new ArrayList<>();
    List<OwnershipPeriod> all = history();
    for (int i = 0; i < all.size(); i++) {
      for (int j = i + 1; j < all.size(); j++) {
        OwnershipPeriod one = all.get(i);
        OwnershipPeriod other = all.get(j);
        long end = Math.min(one.to(), other.to());
        if (one.overlaps(other) && end > since) {
          found.add(
              address
                  + " on both "
                  + one.host()
                  + " and "
                  + other.host()
                  + " for "
                  + (end == Long.MAX_VALUE ? "an unlimited time" : end - other.from() + " ms"));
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
