package io.rulemaker.harness.lab.trial;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A lab cluster that serves a web page at a virtual address, using the real {@code
 * ocf:heartbeat:IPaddr2} and {@code ocf:heartbeat:apache} agents. Each host's page is {@code hello
 * NAME}.
 */
public final class WebCluster implements AutoCloseable {
  private static final long POLL_MS = 100;

  private final Lab lab;
  private final ClusterStack stack;
  private final String address;

  private WebCluster(Lab lab, ClusterStack stack, String address) {
    this.lab = lab;
    this.address = address;
    this.stack = stack;
  }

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
    WebCluster cluster = bare(plan, stack, number);
    try {
      stack.install(cluster.lab);
      for (LabHost host : plan.hosts()) {
        cluster.lab.run(host.name(), "lab-service", "enable");
        cluster.lab.run(host.name(), "lab-service", "start");
      }
      cluster.awaitMembers(60_000);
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
  static void installWebServer(Lab lab, String host) throws LabException {
    try (InputStream text = WebCluster.class.getResourceAsStream("httpd.conf")) {
      String configuration = new String(text.readAllBytes(), StandardCharsets.UTF_8);
      lab.write(host, "/etc/httpd/conf/httpd.conf", "644", configuration);
    } catch (IOException e) {
      throw new LabException("cannot read httpd.conf: " + e.getMessage(), e);
    }
    lab.write(host, "/var/www/html/index.html", "644", "hello " + host + "\n");
  }

  public Lab lab() {
    return lab;
  }

  /** The virtual address. */
  public String address() {
    return address;
  }

  public ClusterStack stack() {
    return stack;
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
    throw new LabException("no host has power");
  }

  /**
   * Waits until the members have converged. Executors are ignored, because their connections start
   * only once fencing is configured.
   */
  private void awaitMembers(long limitMs) throws LabException {
    List<LabHost> members = lab.plan().members();
    await("the membership converges", limitMs, () -> isSettled(members));
  }

  /** Waits until every powered-on host has joined and the cluster is idle. */
  public void awaitConverged(long limitMs) throws LabException {
    await("the cluster converges", limitMs, () -> isSettled(on()));
  }

  /** Waits until all hosts are powered on and form one idle cluster. */
  public void awaitAllConverged(long limitMs) throws LabException {
    await("every host is back and the cluster converges", limitMs, this::areAllConverged);
  }

  /** Returns whether all hosts are powered on and form one idle cluster. */
  public boolean areAllConverged() throws LabException {
    return on().size() == lab.plan().hosts().size() && isSettled(on());
  }

  private List<LabHost> on() throws LabException {
    List<LabHost> on = new ArrayList<>();
    for (LabHost host : lab.plan().hosts()) {
      if (lab.isOn(host.name())) {
        on.add(host);
      }
    }
    return on;
  }

  private boolean isSettled(List<LabHost> on) throws LabException {
    for (LabHost host : on) {
      if (!stack.isSettled(lab, host.name(), on)) {
        return false;
      }
    }
    return true;
  }

  /** A condition to wait for. */
  public interface Condition {
    boolean holds() throws LabException;
  }

  /**
   * Waits for a condition; on timeout, throws an exception that includes {@code what}. An error
   * while checking counts as false, because a host may be powering off.
   */
  public static void await(String what, long limitMs, Condition condition) throws LabException {
    long end = System.currentTimeMillis() + limitMs;
    while (true) {
      LabException obstacle = null;
      try {
        if (condition.holds()) {
          return;
        }
      } catch (LabException e) {
        obstacle = e;
      }
      if (System.currentTimeMillis() > end) {
        String why = obstacle == null ? "" : "; " + obstacle.getMessage();
        throw new LabException(
            "timed out after " + limitMs + " ms waiting until " + what + why, obstacle);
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
