package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.AddressMonitor;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.IpmiControllers;
import io.rulemaker.harness.lab.cluster.PacemakerStack;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.harness.lab.cluster.WebConfiguration;
import io.rulemaker.harness.lab.cluster.WebMonitor.Outage;
import io.rulemaker.harness.lab.compare.Contender.Product;
import io.rulemaker.harness.lab.compare.FailoverCase.Fencing;
import java.util.Map;

/** A virtual IP address that Rulemaker or Pacemaker manages with the {@code IPaddr2} agent. */
record ClusterAddress(WebCluster cluster, FailoverCase failover, FailoverPhases.Messages messages)
    implements AddressService {
  private static final long LIMIT_MS = 120_000;
  private static final int MAX_PLACEMENTS = 4;

  static ClusterAddress start(LabPlan plan, FailoverCase failover, Contender contender)
      throws LabException {
    boolean pacemaker = contender.product == Product.PACEMAKER;
    ClusterStack stack = pacemaker ? new PacemakerStack() : rulemaker(failover);
    contender.lossDetection().ifPresent(stack::lossDetection);
    ClusterAddress service =
        new ClusterAddress(
            WebCluster.start(plan, stack, ADDRESS_NUMBER),
            failover,
            pacemaker ? FailoverPhases.PACEMAKER : FailoverPhases.RULEMAKER);
    try {
      service.configure();
      return service;
    } catch (LabException e) {
      service.close();
      throw e;
    }
  }

  private static RulemakerStack rulemaker(FailoverCase failover) {
    return failover.fencing == Fencing.WATCHDOG
        ? RulemakerStack.withWitness()
        : new RulemakerStack();
  }

  private void configure() throws LabException {
    for (String host : lab().plan().hostNames()) {
      lab().faults().recordAgentCalls(host, "ocf:heartbeat:IPaddr2");
      startUnmanagedServer(host);
    }
    if (failover.fencing == Fencing.IPMI) {
      IpmiControllers controllers = new IpmiControllers(lab());
      controllers.install();
      for (String host : lab().plan().hostNames()) {
        controllers.startOn(host);
      }
      cluster.configure(
          WebConfiguration.failover(cluster.address(), controllers.devices(), managesServer()));
      return;
    }
    boolean fencing = failover.fencing != Fencing.NONE;
    cluster.configure(WebConfiguration.failover(cluster.address(), fencing, managesServer()));
  }

  private boolean managesServer() {
    return failover == FailoverCase.APACHE;
  }

  private void startUnmanagedServer(String host) throws LabException {
    if (!managesServer()) {
      AddressService.startWebServer(lab(), host);
    }
  }

  @Override
  public Lab lab() {
    return cluster.lab();
  }

  @Override
  public void awaitConverged() throws LabException {
    cluster.awaitConverged(LIMIT_MS);
  }

  @Override
  public void prepare(AddressMonitor addresses) throws LabException {
    // The leader can change while the hosts are starting, so check the placement after the wait.
    for (int attempt = 0; attempt < MAX_PLACEMENTS; attempt++) {
      cluster.awaitAllConverged(LIMIT_MS);
      HostUsage.awaitIdle(lab(), IDLE_WAIT_SECONDS);
      String leader = cluster.stack().leader(lab(), cluster.anyHost());
      if (AddressService.holder(addresses).equals(leader) == failover.onLeader) {
        return;
      }
      String target = failover.onLeader ? leader : lab().plan().hostsExcept(leader).get(0);
      cluster.stack().move(lab(), leader, resource(), target);
      WebCluster.await(
          "the address is on " + target,
          LIMIT_MS,
          () -> AddressService.holder(addresses).equals(target));
      cluster.stack().clearMove(lab(), leader, resource());
    }
    throw new LabException("the leader or the address keeps changing without a fault");
  }

  private String resource() {
    return managesServer() ? "web" : "vip";
  }

  @Override
  public void disrupt(String active) throws LabException {
    if (failover == FailoverCase.MOVE) {
      cluster.stack().move(lab(), active, resource(), lab().plan().hostsExcept(active).get(0));
    } else if (failover == FailoverCase.UNPLUGGED_LEADER) {
      lab().network().unplug(active);
    } else {
      lab().powerOff(active);
    }
  }

  @Override
  public void restore(String host) throws LabException {
    if (failover == FailoverCase.MOVE) {
      cluster.stack().clearMove(lab(), host, resource());
    } else {
      awaitConverged();
      lab().powerOn(host);
      if (failover == FailoverCase.UNPLUGGED_LEADER) {
        lab().network().plug(host);
      } else if (failover.fencing == Fencing.IPMI) {
        new IpmiControllers(lab()).startOn(host);
      }
      startUnmanagedServer(host);
    }
  }

  @Override
  public Map<Metric, Long> phases(Outage outage, String lost) throws LabException {
    return failover == FailoverCase.MOVE
        ? Map.of()
        : new FailoverPhases(failover, messages, log(outage, lost)).split(outage.milliseconds());
  }

  @Override
  public FailoverLog log(Outage outage, String lost) throws LabException {
    return FailoverLog.read(lab(), lab().plan().hostsExcept(lost), cluster.stack().logs(), outage);
  }

  @Override
  public void close() throws LabException {
    cluster.close();
  }
}
