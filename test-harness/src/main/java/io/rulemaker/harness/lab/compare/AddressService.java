package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.AddressMonitor;
import io.rulemaker.harness.lab.cluster.WebMonitor.Outage;
import io.rulemaker.harness.lab.compare.Contender.Product;
import java.util.List;
import java.util.Map;

/** A lab in which one product keeps a web page available at a virtual IP address. */
interface AddressService extends AutoCloseable {
  /** The last octet of the virtual address. */
  int ADDRESS_NUMBER = 26;

  /** The longest wait for the hosts to become idle. With frequent heartbeats, they never do. */
  int IDLE_WAIT_SECONDS = 8;

  /** Creates the lab, and starts the product with the configuration of a case. */
  static AddressService start(LabPlan plan, FailoverCase failover, Contender contender)
      throws LabException {
    return contender.product == Product.KEEPALIVED
        ? KeepalivedAddress.start(plan, contender)
        : ClusterAddress.start(plan, failover, contender);
  }

  Lab lab();

  /** Waits until the powered-on hosts have no pending actions, if the product reports that. */
  default void awaitConverged() throws LabException {}

  /**
   * Waits until all hosts have joined and are idle, and puts the address where the case needs it.
   */
  void prepare(AddressMonitor addresses) throws LabException;

  /** Makes the host that has the address lose it. */
  default void disrupt(String active) throws LabException {
    lab().powerOff(active);
  }

  /** Reverts {@link #disrupt}. */
  void restore(String host) throws LabException;

  /** Returns the known phases of an outage that the loss of a host has caused. */
  Map<Metric, Long> phases(Outage outage, String lost) throws LabException;

  /** Returns what the remaining hosts have logged during an outage. */
  FailoverLog log(Outage outage, String lost) throws LabException;

  @Override
  void close() throws LabException;

  /** Returns the only host that has the address. */
  static String holder(AddressMonitor addresses) throws LabException {
    List<String> holders = addresses.holders();
    if (holders.size() != 1) {
      throw new LabException("the address is on " + holders + ", but must be on exactly one host");
    }
    return holders.get(0);
  }

  /** Starts a web server that the product does not manage. */
  static void startWebServer(Lab lab, String host) throws LabException {
    lab.run(host, "apache2", "-f", "/etc/httpd/conf/httpd.conf");
  }
}
