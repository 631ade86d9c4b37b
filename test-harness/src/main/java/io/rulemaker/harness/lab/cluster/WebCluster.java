package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabPlan;
import java.util.ArrayList;
import java.util.List;

/**
 * A lab cluster that serves a web page at a virtual address, using the real {@code
 * ocf:heartbeat:IPaddr2} and {@code ocf:heartbeat:apache} agents. Each host's page is {@code hello
 * NAME}.
 */
public record WebCluster(Lab lab, ClusterStack stack, String address) implements AutoCloseable {
  private static final long POLL_MS = 100;

  /** The hosts of a larger cluster start one by one, because they share this machine's cores. */
  private static final int MAX_SIMULTANEOUS_STARTS = 8;

  private static final long START_INTERVAL_MS = 12_000;

  /** Returns hosts {@code web1} to {@code webN}, with addresses in 192.168.1.0/24. */
  public static List<LabHost> hosts(int count) {
    List<LabHost> hosts = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      hosts.add(new LabHost("web" + i, i == 1 ? "192.168.1.24" : "192.168.1." + (199 + i)));
    }
    return hosts;
  }

  /** Returns hosts {@code web1} to {@code webN}, followed by the given number of executors. */
  public static List<LabHost> hosts(int count, int executors) {
    List<LabHost> hosts = hosts(count);
    hosts.addAll(LabPlan.executors(executors, hosts));
    return hosts;
  }

  /**
   * Creates the lab, then installs and starts the cluster stack on all hosts, without resources.
   *
   * @param number the last octet of the virtual address, which is in the hosts' network
   */
  public static WebCluster start(LabPlan plan, ClusterStack stack, int number) throws LabException {
    long pauseMs = plan.members().size() > MAX_SIMULTANEOUS_STARTS ? START_INTERVAL_MS : 0;
    WebCluster cluster = bare(plan, stack, number);
    try {
      stack.install(cluster.lab);
      for (LabHost host : plan.hosts()) {
        cluster.lab.run(host.name(), "lab-service", "enable");
        cluster.lab.run(host.name(), "lab-service", "start");
        Lab.pause(pauseMs);
      }
      long limitMs = 60_000L * plan.members().size();
      await("the membership converges", limitMs, () -> cluster.isSettled(plan.hosts()));
      return cluster;
    } catch (LabException e) {
      cluster.close();
      throw e;
    }
  }

  /** Creates the lab and installs a web server on each host, but not the cluster stack. */
  static WebCluster bare(LabPlan plan, ClusterStack stack, int number) throws LabException {
    WebCluster cluster = new WebCluster(Lab.create(plan), stack, plan.address(number));
    try {
      for (LabHost host : plan.hosts()) {
        installWebServer(cluster.lab, host.name());
      }
      return cluster;
    } catch (LabException e) {
      cluster.close();
      throw e;
    }
  }

  /** Installs the web server configuration and page on a host, without starting the server. */
  public static void installWebServer(Lab lab, String host) throws LabException {
    String configuration = LabIo.resource(WebCluster.class, "httpd.conf");
    lab.write(host, "/etc/httpd/conf/httpd.conf", "644", configuration);
    lab.write(host, "/var/www/html/index.html", "644", "hello " + host + "\n");
  }

  /** Replaces the configuration through the first powered-on host. */
  public void configure(String configuration) throws LabException {
    stack.configure(lab, anyHost(), configuration);
  }

  /** Returns the name of the first powered-on host. */
  public String anyHost() throws LabException {
    for (LabHost host : lab.plan().hosts()) {
      if (lab.isOn(host.name())) {
        return host.name();
      }
    }
    throw new LabException("all hosts are powered off");
  }

  /** Waits until every powered-on host has joined and the cluster is idle. */
  public void awaitConverged(long limitMs) throws LabException {
    await("the cluster converges", limitMs, () -> isSettled(poweredOn()));
  }

  /** Waits until all hosts are powered on and form one idle cluster. */
  public void awaitAllConverged(long limitMs) throws LabException {
    await("all hosts rejoin and the cluster converges", limitMs, this::areAllConverged);
  }

  /** Returns whether all hosts are powered on and form one idle cluster. */
  public boolean areAllConverged() throws LabException {
    return poweredOn().size() == lab.plan().hosts().size() && isSettled(poweredOn());
  }

  private List<LabHost> poweredOn() throws LabException {
    List<LabHost> poweredOn = new ArrayList<>();
    for (LabHost host : lab.plan().hosts()) {
      if (lab.isOn(host.name())) {
        poweredOn.add(host);
      }
    }
    return poweredOn;
  }

  private boolean isSettled(List<LabHost> poweredOn) throws LabException {
    for (LabHost host : poweredOn) {
      if (!stack.isSettled(lab, host.name(), poweredOn)) {
        return false;
      }
    }
    return true;
  }

  /** A condition that {@link #await} polls. */
  public interface Condition {
    boolean holds() throws LabException;
  }

  /**
   * Polls a condition until it holds; on timeout, throws an exception that includes {@code what}.
   * An error during a poll counts as false, because a host may be powering off.
   */
  public static void await(String what, long limitMs, Condition condition) throws LabException {
    long end = System.currentTimeMillis() + limitMs;
    while (true) {
      LabException failure = null;
      try {
        if (condition.holds()) {
          return;
        }
      } catch (LabException e) {
        failure = e;
      }
      if (System.currentTimeMillis() > end) {
        String why = failure == null ? "" : "; " + failure.getMessage();
        throw new LabException(
            "timed out after " + limitMs + " ms waiting until " + what + why, failure);
      }
      Lab.pause(POLL_MS);
    }
  }

  @Override
  public void close() throws LabException {
    try (stack) {
      lab.close();
    }
  }
}
