package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.AddressMonitor;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.harness.lab.cluster.WebMonitor.Outage;
import java.util.List;
import java.util.Map;

/** A virtual IP address that the distribution's keepalived manages with VRRP version 3. */
record KeepalivedAddress(Lab lab) implements AddressService {
  private static final String SERVICE =
      "#!/bin/sh\nexec keepalived --dont-fork --log-console --vrrp\n";

  private static final String CONFIGURATION =
      """
      vrrp_instance web {
        version 3
        interface eth0
        virtual_router_id 26
        nopreempt
        priority %d
        advert_int %s
        virtual_ipaddress {
          %s/24
        }
      }
      """;

  /** A backup takes over after it has missed this many advertisements. */
  private static final int MISSED_ADVERTISEMENTS = 3;

  /**
   * A lower priority delays the takeover. High priorities keep that delay short, and this distance
   * between them keeps two backups from taking over at the same time.
   */
  private static final int PRIORITY_STEP = 32;

  private static final int MAX_PRIORITY = 254;

  static KeepalivedAddress start(LabPlan plan, Contender contender) throws LabException {
    // VRRP counts in hundredths of a second.
    long centiseconds =
        contender.lossDetection().map(t -> t.toMillis() / 10 / MISSED_ADVERTISEMENTS).orElse(100L);
    KeepalivedAddress service = new KeepalivedAddress(Lab.create(plan));
    try {
      int priority = MAX_PRIORITY;
      for (String host : plan.hostNames()) {
        String address = plan.address(ADDRESS_NUMBER);
        service.install(host, CONFIGURATION.formatted(priority, centiseconds / 100.0, address));
        priority -= PRIORITY_STEP;
      }
      return service;
    } catch (LabException e) {
      service.close();
      throw e;
    }
  }

  private void install(String host, String configuration) throws LabException {
    WebCluster.installWebServer(lab, host);
    AddressService.startWebServer(lab, host);
    lab.write(host, "/etc/keepalived/keepalived.conf", "644", configuration);
    lab.write(host, "/var/lib/lab/service", "755", SERVICE);
    lab.script(host, "lab-service enable; lab-service start");
  }

  @Override
  public void prepare(AddressMonitor addresses) throws LabException {
    // keepalived starts as a backup, so there is no join to wait for.
    HostUsage.awaitIdle(lab, IDLE_WAIT_SECONDS);
  }

  @Override
  public void restore(String host) throws LabException {
    lab.powerOn(host);
    AddressService.startWebServer(lab, host);
  }

  @Override
  public Map<Metric, Long> phases(Outage outage, String lost) {
    return Map.of();
  }

  @Override
  public FailoverLog log(Outage outage, String lost) {
    return new FailoverLog(List.of()); // keepalived logs only whole seconds.
  }

  @Override
  public void close() throws LabException {
    lab.close();
  }
}
