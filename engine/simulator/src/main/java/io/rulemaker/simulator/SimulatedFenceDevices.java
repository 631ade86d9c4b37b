package io.rulemaker.simulator;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessOutcome.Ending;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.fencing.AgentHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Simulates the fence agent processes of a cluster and the power switch that they control. Every
 * agent is installed and can control the power of every machine. Device selection, delays, retries
 * and timeouts are handled by the production fencer.
 *
 * <p>Two kinds of agents have the same limitations as the real ones. {@code fence_kdump} always
 * fails, because no simulated kernel dumps. SCSI reservation agents need unfencing, and have no
 * effect once their own host has been fenced.
 */
public final class SimulatedFenceDevices {
  private static final String METADATA =
      """
      <resource-agent name="fence_simulated">
        <parameters><parameter name="port"/></parameters>
        <actions>
          <action name="on"/><action name="off"/><action name="reboot"/>
          <action name="status"/><action name="list"/><action name="monitor"/>
        </actions>
      </resource-agent>
      """;
  private static final int STATUS_OFF = 2;
  private static final long MAX_STATUS_MS = 30_000;

  private final VirtualCluster cluster;
  private final RandomChoices random;
  private final Set<String> broken = new HashSet<>();
  private final Set<String> fenced = new HashSet<>();
  private final List<Unfencing> unfencings = new ArrayList<>();
  private FenceLatency normalLatency = FenceLatency.NONE;

  /** The total length of the periods in which the normal latency delays a command, in ms. */
  private long scheduledDelayMs;

  /** The end of the last of these periods, in ms. */
  private long delayedUntilMs;

  private StatusFault statusFault = StatusFault.NONE;
  private long extraLatencyMs;
  private long confirmDelayMs;
  private boolean cutsPower = true;
  private boolean keysRegistered;

  SimulatedFenceDevices(VirtualCluster cluster, RandomChoices random, Element cib) {
    // If the initial CIB uses unfencing, assume that the keys are already registered.
    this.keysRegistered = !cib.findAll(each -> "unfencing".equals(each.get("value"))).isEmpty();
    this.cluster = cluster;
    this.random = random;
  }

  /**
   * Returns the agent host for one service process.
   *
   * @param process runs a callback in that process: delayed if the process is paused, never if it
   *     has exited
   */
  AgentHost agentHostFor(String host, Consumer<Runnable> process) {
    return new AgentHost() {
      @Override
      public boolean isProgram(Path path) {
        return true;
      }

      @Override
      public CompletableFuture<Void> sleep(long delayMs) {
        CompletableFuture<Void> elapsed = new CompletableFuture<>();
        cluster.time().after(delayMs, () -> process.accept(() -> elapsed.complete(null)));
        return elapsed;
      }

      @Override
      public void run(ProcessSpec spec, Consumer<ProcessOutcome> whenDone) {
        runAgent(host, spec, process, outcome -> process.accept(() -> whenDone.accept(outcome)));
      }
    };
  }

  private void runAgent(
      String host,
      ProcessSpec spec,
      Consumer<Runnable> process,
      Consumer<ProcessOutcome> whenDone) {
    Map<String, String> input =
        spec.command().size() == 1 ? agentInput(spec) : pluginInput(spec.command());
    String action = input.get("action");
    String target = input.get("nodename");
    switch (action) {
      case "metadata" -> whenDone.accept(exited(0, metadata(spec)));
      case "list" -> whenDone.accept(exited(0, machineNames()));
      case "status" -> reportPower(target, spec.timeoutMs(), whenDone);
      case "on", "off", "reboot" -> {
        long delayMs = action.equals("on") ? 0 : Durations.intervalMs(input.get("delay"));
        Runnable request =
            () -> switchPower(host, spec, action, target, delayMs, process, whenDone);
        if (delayMs == 0) {
          request.run();
        } else {
          cluster.time().after(Math.min(delayMs, spec.timeoutMs()), () -> process.accept(request));
        }
      }
      default -> whenDone.accept(exited(0, ""));
    }
  }

  private void reportPower(String target, long timeoutMs, Consumer<ProcessOutcome> whenDone) {
    StatusFault fault =
        statusFault != StatusFault.NONE && random.percent(50) ? statusFault : StatusFault.NONE;
    boolean on = cluster.machine(target).isOn() != (fault == StatusFault.WRONG);
    ProcessOutcome answer = exited(on ? 0 : STATUS_OFF, "");
    if (fault == StatusFault.SLOW) {
      long delayMs = random.skewedLow(100, MAX_STATUS_MS);
      ProcessOutcome killed = new ProcessOutcome(Ending.TIMED_OUT, -1, "", "", timeoutMs);
      cluster
          .time()
          .after(
              Math.min(delayMs, timeoutMs),
              () -> whenDone.accept(delayMs <= timeoutMs ? answer : killed));
    } else {
      whenDone.accept(fault == StatusFault.FAILING ? exited(1, "") : answer);
    }
  }

  private static Map<String, String> agentInput(ProcessSpec spec) {
    Map<String, String> input = new HashMap<>();
    spec.input().lines().map(line -> line.split("=", 2)).forEach(kv -> input.put(kv[0], kv[1]));
    return input;
  }

  /** Translates a command line of cluster-glue's {@code stonith} program into agent input. */
  private static Map<String, String> pluginInput(List<String> command) {
    int operation = command.indexOf("-T");
    String last = command.get(command.size() - 1);
    return operation < 0
        ? Map.of("action", Map.of("-m", "metadata", "-l", "list").getOrDefault(last, "monitor"))
        : Map.of("action", command.get(operation + 1).replace("reset", "reboot"), "nodename", last);
  }

  /**
   * Returns the agent's metadata. Like the real SCSI reservation agents, fence_scsi and fence_mpath
   * unfence only the node that runs them.
   */
  private static String metadata(ProcessSpec spec) {
    return usesReservations(spec)
        ? METADATA.replace("name=\"on\"", "name=\"on\" on_target=\"1\" automatic=\"1\"")
        : METADATA;
  }

  private static boolean usesReservations(ProcessSpec spec) {
    return spec.command().get(0).matches(".*/fence_(scsi|mpath)");
  }

  private String machineNames() {
    return cluster.all().stream().map(SimulatedMachine::name).collect(Collectors.joining("\n"));
  }

  /**
   * Switches the power of a machine. A request that has reached the switch takes effect even if the
   * agent is killed in the meantime. As the protocol assumes, an unfencing does not undo a later
   * fencing if it times out, or if its fencer is lost.
   */
  private void switchPower(
      String host,
      ProcessSpec spec,
      String action,
      String target,
      long elapsedMs,
      Consumer<Runnable> process,
      Consumer<ProcessOutcome> whenDone) {
    long leftMs = Math.max(0, spec.timeoutMs() - elapsedMs);
    boolean fences = !action.equals("on");
    FenceLatency latency = fences ? normalLatency : FenceLatency.NONE;
    long switchMs = random.fencingMs() + extraLatencyMs + latency.switchMs();
    long replyMs = confirmDelayMs + latency.confirmMs();
    FenceCall call = new FenceCall(cluster.machine(host).service(), target, cluster.time().nowMs());
    if (fences) {
      recordDelay(latency.totalMs());
      cluster.notifyWatchers(watcher -> watcher.deviceCalled(call));
    }
    boolean timesOut = switchMs + replyMs > leftMs;
    if (timesOut) {
      ProcessOutcome killed = new ProcessOutcome(Ending.TIMED_OUT, -1, "", "", spec.timeoutMs());
      cluster.time().after(leftMs, () -> whenDone.accept(killed));
    }
    Unfencing unfencing = new Unfencing(cluster.machine(host).service(), target, timesOut);
    if (action.equals("on")) {
      unfencings.add(unfencing);
    }
    Runnable effect =
        () -> {
          boolean superseded = action.equals("on") && !unfencings.remove(unfencing);
          ProcessOutcome outcome = superseded ? exited(0, "") : apply(call, spec, action);
          if (!timesOut) {
            if (fences && outcome.succeeded()) {
              cluster.time().after(replyMs, () -> process.accept(() -> notifyConfirmed(call)));
            }
            cluster.time().after(replyMs, () -> whenDone.accept(outcome));
          }
        };
    cluster.time().after(switchMs, usesReservations(spec) ? () -> process.accept(effect) : effect);
  }

  private void notifyConfirmed(FenceCall call) {
    cluster.notifyWatchers(watcher -> watcher.deviceConfirmed(call));
  }

  /** Records a delay that begins now. Overlapping delays count once. */
  private void recordDelay(long ms) {
    long nowMs = cluster.time().nowMs();
    scheduledDelayMs += nowMs + ms - Math.max(nowMs, delayedUntilMs);
    delayedUntilMs = nowMs + ms;
  }

  /** An unfencing that has not taken effect yet. */
  private record Unfencing(SimulatedService fencer, String target, boolean timesOut) {
    /** Returns whether the node that fences the target has no way to wait for this unfencing. */
    boolean isLostTo(SimulatedService other) {
      return timesOut || !fencer.responds() || !other.sees(fencer.node());
    }
  }

  private ProcessOutcome apply(FenceCall call, ProcessSpec spec, String action) {
    String host = call.fencer().node();
    String target = call.target();
    keysRegistered |= action.equals("on");
    if (!action.equals("on") && !cluster.actualState().canWrite(host)) {
      return new ProcessOutcome(Ending.EXITED, 1, "", "this host cannot reach the storage", 0);
    }
    if (usesReservations(spec) && !keysRegistered) {
      return new ProcessOutcome(Ending.EXITED, 1, "", "this host has not registered its key", 0);
    }
    if (spec.command().get(0).endsWith("/fence_kdump")) {
      return new ProcessOutcome(Ending.EXITED, 1, "", "no crash dump was announced", 0);
    }
    if (broken.contains(target)) {
      return new ProcessOutcome(Ending.EXITED, 1, "", "the fence device did not respond", 0);
    }
    if (!action.equals("on")) {
      fenced.add(target);
      cluster.notifyWatchers(watcher -> watcher.deviceActing(call));
      SimulatedService fencer = cluster.machine(host).service();
      unfencings.removeIf(each -> each.target().equals(target) && each.isLostTo(fencer));
    }
    if (cutsPower) {
      cluster.switchPower(target, action);
    } else {
      switchStorage(target, action.equals("on"));
    }
    return exited(0, "");
  }

  private void switchStorage(String target, boolean on) {
    cluster
        .trace()
        .log(target, () -> on ? "regains access to the storage" : "loses access to the storage");
    if (on) {
      cluster.actualState().grantStorage(target);
    } else {
      cluster.actualState().revokeStorage(target);
      cluster.notifyWatchers(watcher -> watcher.fenced(target));
    }
  }

  private static ProcessOutcome exited(int exitCode, String output) {
    return new ProcessOutcome(Ending.EXITED, exitCode, output, "", 0);
  }

  /** Makes the devices slow for the whole simulation. Call it before the first fencing. */
  public void setNormalLatency(FenceLatency latency) {
    normalLatency = latency;
  }

  public FenceLatency normalLatency() {
    return normalLatency;
  }

  /** Returns for how long the normal latency has delayed at least one command so far, in ms. */
  public long accumulatedDelayMs() {
    return scheduledDelayMs - Math.max(0, delayedUntilMs - cluster.time().nowMs());
  }

  /** Returns whether a slow device is still working on a command. */
  public boolean isSlowCommandPending() {
    return normalLatency.isSlow()
        && cluster.time().nowMs() <= delayedUntilMs + RandomChoices.MAX_FENCING_MS;
  }

  /** Makes half of the answers to {@code status} faulty. */
  public void setStatusFault(StatusFault fault) {
    statusFault = fault;
  }

  /** Delays power switching by the given time in ms. */
  public void setExtraLatency(long ms) {
    extraLatencyMs = ms;
  }

  /** Delays the agent's exit after it has switched the power, by a time in ms. */
  public void setConfirmDelay(long ms) {
    confirmDelayMs = ms;
  }

  /** Makes the devices switch the access to the shared storage, and leave their targets running. */
  public void disablePowerSwitching() {
    cutsPower = false;
  }

  /** Breaks or repairs the device of a node. */
  public void setBroken(String node, boolean isBroken) {
    if (isBroken) {
      broken.add(node);
    } else {
      broken.remove(node);
    }
  }

  /** Returns and clears the nodes that have been fenced since the last call. */
  public Set<String> drainFencedNodes() {
    Set<String> taken = Set.copyOf(fenced);
    fenced.clear();
    return taken;
  }
}
