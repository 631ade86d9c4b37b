package io.rulemaker.harness.lab;

/**
 * Makes lab hosts pass for physical servers with softdog, even if the lab runs on a virtual
 * machine. Otherwise they refuse watchdog fencing, and wait for two timeouts of an unknown driver.
 */
public final class PhysicalServers {
  private PhysicalServers() {}

  /** Applies to all hosts of a lab, which must be on. The effect survives a reboot. */
  public static void imitate(Lab lab) throws LabException {
    for (LabHost host : lab.plan().hosts()) {
      imitate(lab, host.name());
    }
  }

  /** Applies to one host. */
  public static void imitate(Lab lab, String host) throws LabException {
    lab.write(host, "/usr/local/sbin/systemd-detect-virt", "755", "#!/bin/sh\necho none\nexit 1\n");
    lab.write(host, "/var/lib/lab/watchdog.identity", "644", "Software Watchdog\n");
  }
}
