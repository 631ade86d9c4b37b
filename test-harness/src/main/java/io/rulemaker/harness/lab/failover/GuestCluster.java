package io.rulemaker.harness.lab.failover;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.PhysicalServers;
import io.rulemaker.harness.lab.cluster.LabWitness;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.membership.Reply;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Installs and operates the cluster of a {@link FailoverSetup} on the guests of a lab. */
final class GuestCluster implements AutoCloseable {
  /** How long to wait for the cluster to form, fail over or recover, in ms. */
  private static final long TIMEOUT_MS = 300_000;

  private static final long POLL_MS = 2_000;

  /**
   * Defaults: a long operation timeout because guests are slow, and stickiness so that the service
   * does not fail back.
   */
  private static final String DEFAULTS =
      "op_defaults timeout=90s\nrsc_defaults resource-stickiness=100\n";

  private final Lab lab;
  private final FailoverSetup setup;
  private final boolean fencing;
  private final RulemakerStack stack = new RulemakerStack();
  private LabWitness witness;

  GuestCluster(Lab lab, FailoverSetup setup, boolean fencing) {
    this.lab = lab;
    this.setup = setup;
    this.fencing = fencing;
  }

  /** Prepares the storage, starts the cluster, and loads its configuration. */
  void install() throws LabException {
    String first = setup.members().get(0).name();
    stack.install(lab);
    if (setup == FailoverSetup.WATCHDOG) {
      PhysicalServers.imitate(lab);
    }
    lab.write(first, "/shared/journal.py", "644", resource("journal.py"));
    lab.write(first, "/shared/setup.sh", "644", resource("common.sh") + resource(setup + ".sh"));
    for (LabHost host : setup.storageHosts()) {
      lab.script(host.name(), step("serve_storage"));
    }
    for (LabHost member : setup.members()) {
      lab.script(member.name(), step("prepare"));
    }
    lab.script(first, step("format"));
    for (LabHost member : setup.members()) {
      lab.script(member.name(), "lab-service enable; systemctl start --no-block rulemaker");
    }
    await("the cluster forms", this::isSettled);
    if (setup == FailoverSetup.WATCHDOG) {
      enableWatchdogFencing(first);
    }
    String properties = fencing ? "" : "property stonith-enabled=false\n";
    stack.load(lab, first, DEFAULTS + properties + resource(setup + ".crm"));
  }

  /**
   * Starts a witness, enables watchdog fencing, and waits until the witness has a vote. Watchdog
   * fencing in a two-member cluster works only once the witness can vote.
   */
  private void enableWatchdogFencing(String host) throws LabException {
    witness = new LabWitness(lab);
    witness.join(lab, host);
    lab.run(host, "rulemaker", "property", "set", "stonith-watchdog-timeout=10s");
    await("the witness has a vote", this::isSettled);
  }

  /** Waits for a condition. Polls slowly, because each query takes processor time from a guest. */
  static void await(String what, WebCluster.Condition condition) throws LabException {
    WebCluster.await(
        what,
        TIMEOUT_MS,
        () -> {
          Lab.pause(POLL_MS);
          return condition.holds();
        });
  }

  private String step(String function) {
    return "FENCING=" + fencing + "; . /shared/setup.sh; " + function;
  }

  private static String resource(String name) throws LabException {
    return LabIo.resource(GuestCluster.class, name);
  }

  private boolean isSettled() throws LabException {
    for (LabHost member : setup.members()) {
      if (!stack.isSettled(lab, member.name(), setup.members())) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether both members are online and idle, and the storage is redundant. */
  boolean isHealthy() throws LabException {
    if (!isSettled()) {
      return false;
    }
    for (LabHost member : setup.members()) {
      if (stack.status(lab, member.name()).contains("<ban ")
          || !lab.attempt(member.name(), "bash", "-c", step("is_healthy")).succeeded()) {
        return false;
      }
    }
    return isSettled();
  }

  /**
   * Returns the nodes that any member reports as fenced after the given time, in ms since the
   * epoch.
   */
  Set<String> fencedSince(long epochMs) throws LabException {
    Set<String> fenced = new TreeSet<>();
    for (LabHost member : setup.members()) {
      for (Reply.Fencing event :
          stack.state(lab, member.name()).map(Reply.State::fencings).orElse(List.of())) {
        if (event.atMs() > epochMs
            && !event.action().equals("on")
            && !event.outcome().matches("pending|failed")) {
          fenced.add(event.target());
        }
      }
    }
    return fenced;
  }

  /** Reads the ids of all writes from the storage, on the member that runs the service. */
  Set<Long> storedIds(String active) throws LabException {
    return lab.script(active, step("stored_ids"))
        .lines()
        .filter(line -> line.matches("\\d{1,18}"))
        .map(Long::valueOf)
        .collect(Collectors.toSet());
  }

  @Override
  public void close() throws LabException {
    if (witness != null) {
      witness.close();
    }
  }
}
