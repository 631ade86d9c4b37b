package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.FenceLatency;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.StatusFault;
import io.rulemaker.transport.kafka.KafkaSettings;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The options that a seed has drawn, and the cluster that they describe. */
final class RunOptions {
  /** Three quarters of the runs have a device, so a quarter of all runs has a slow one. */
  private static final int SLOW_DEVICE_PERCENT = 33;

  private final long seed;
  private final FenceLatency fenceLatency;
  private final Map<RunOption, String> values = new EnumMap<>(RunOption.class);

  RunOptions(long seed, ClusterShape shape) {
    this.seed = seed;
    for (RunOption option : RunOption.values()) {
      option.draw(random(option.name())).ifPresent(value -> values.put(option, value));
    }
    restrictTo(shape);
    removeInapplicable();
    this.fenceLatency =
        has(RunOption.FENCE_DEVICE)
            ? SlowFencing.draw(shape, SLOW_DEVICE_PERCENT, random("fence latency"))
            : FenceLatency.NONE;
    removeUnattainableTimeouts();
  }

  /** Returns the random sequence for one purpose. Adding a purpose does not affect the others. */
  RandomChoices random(String purpose) {
    return new RandomChoices(new SplittableRandom(seed).nextLong() + purpose.hashCode());
  }

  private void restrictTo(ClusterShape shape) {
    if (shape.witness()) {
      values.put(RunOption.MEMBERS, "2");
      values.put(RunOption.WITNESS, "w");
      values.remove(RunOption.STONITH_ENABLED);
      if (random("witness with watchdogs").percent(60)) {
        values.putIfAbsent(RunOption.STONITH_WATCHDOG_TIMEOUT, "-1");
      }
    }
    if (shape.watchdogs()) {
      values.putIfAbsent(RunOption.STONITH_WATCHDOG_TIMEOUT, "-1");
      values.remove(RunOption.STONITH_ENABLED);
    }
    keepIf(shape.powerQueries(), RunOption.PCMK_OFF_DETECTION);
    if (shape.executors()) {
      values.putIfAbsent(
          RunOption.EXECUTORS, random("executors").pick(RunOption.EXECUTORS.choices()));
    }
    if (shape.bus() != null) {
      values.put(RunOption.BUS, shape.bus().toString());
    }
  }

  /** Removes the options that the product would reject, or with which it could start nothing. */
  private void removeInapplicable() {
    int members = number(RunOption.MEMBERS);
    keepIf(members == 2 && !has(RunOption.VOTES), RunOption.TWO_NODE);
    keepIf(
        members > 1 && !has(RunOption.TWO_NODE),
        RunOption.AUTO_TIE_BREAKER,
        RunOption.LAST_MAN_STANDING_MS,
        RunOption.ALLOW_DOWNSCALE);
    keepIf(has(RunOption.AUTO_TIE_BREAKER), RunOption.TIE_BREAKER);
    boolean watchdogsFence =
        fences()
            && has(RunOption.STONITH_WATCHDOG_TIMEOUT)
            && !ignoresQuorum()
            && (members > 2 || (members == 2 && has(RunOption.WITNESS)))
            && !has(RunOption.EXECUTORS);
    keepIf(watchdogsFence, RunOption.WATCHDOG_ONLY);
    keepIf(fences() && !has(RunOption.WATCHDOG_ONLY), RunOption.FENCE_DEVICE);
    if (has(RunOption.EXECUTORS)) {
      // Only a node itself can register its SCSI key, and an executor runs no fence agent.
      values.replace(RunOption.FENCE_DEVICE, "scsi", "fabric");
    }
    values
        .keySet()
        .removeIf(option -> option.scope == RunOption.Scope.DEVICE && !has(RunOption.FENCE_DEVICE));
    keepIf(has(RunOption.PCMK_OFF_DETECTION), RunOption.STATUS_FAULT);
    if ("kafka".equals(get(RunOption.BUS))) {
      values.computeIfPresent(
          RunOption.LOSS_DETECTION,
          (option, value) ->
              Durations.intervalMs(value) < KafkaSettings.MIN_LOSS_DETECTION_MS ? "1s" : value);
    }
    if (ignoresQuorum() && (members > 2 || has(RunOption.EXECUTORS) || has(RunOption.WITNESS))) {
      // A leader only tolerates this combination. Each fenced node could unfence itself.
      values.replace(RunOption.FENCE_DEVICE, "power");
    }
    // A leader may reject a configuration that ignores quorum, so that must exist from the start.
    keepIf(
        !ignoresQuorum() || !(fences() || has(RunOption.STONITH_WATCHDOG_TIMEOUT)),
        RunOption.EMPTY_DISKS);
  }

  /** Removes the configured timeouts within which the device could never confirm a fencing. */
  private void removeUnattainableTimeouts() {
    for (RunOption timeout :
        List.of(
            RunOption.STONITH_TIMEOUT, RunOption.PCMK_OFF_TIMEOUT, RunOption.PCMK_REBOOT_TIMEOUT)) {
      keepIf(
          has(timeout)
              && SlowFencing.confirmsWithin(fenceLatency, Durations.intervalMs(get(timeout))),
          timeout);
    }
  }

  private void keepIf(boolean applicable, RunOption... options) {
    if (!applicable) {
      List.of(options).forEach(values::remove);
    }
  }

  /** Returns the value of an option; null for the default. */
  String get(RunOption option) {
    return values.get(option);
  }

  boolean has(RunOption option) {
    return values.containsKey(option);
  }

  /** Returns the value of a numeric option; 0 for the default. */
  int number(RunOption option) {
    return Integer.parseInt(values.getOrDefault(option, "0"));
  }

  boolean fences() {
    return !has(RunOption.STONITH_ENABLED);
  }

  FenceLatency fenceLatency() {
    return fenceLatency;
  }

  StatusFault statusFault() {
    return StatusFault.valueOf(
        values.getOrDefault(RunOption.STATUS_FAULT, "none").toUpperCase(Locale.ROOT));
  }

  boolean fencesPower() {
    return "power".equals(get(RunOption.FENCE_DEVICE));
  }

  boolean fencesStorage() {
    return has(RunOption.FENCE_DEVICE) && !get(RunOption.FENCE_DEVICE).equals("power");
  }

  boolean ignoresQuorum() {
    return "ignore".equals(get(RunOption.NO_QUORUM_POLICY));
  }

  /**
   * Returns whether every service waits for the fencing of a lost node, as guarantee 2 requires.
   */
  boolean guaranteesExclusion() {
    return fences()
        && !has(RunOption.STARTUP_FENCING)
        && values.getOrDefault(RunOption.REQUIRES, "fencing").equals("fencing");
  }

  List<String> members() {
    return names("n", RunOption.MEMBERS);
  }

  List<String> executors() {
    return names("x", RunOption.EXECUTORS);
  }

  private List<String> names(String prefix, RunOption count) {
    return IntStream.rangeClosed(1, number(count)).mapToObj(i -> prefix + i).toList();
  }

  QuorumCounter.Settings quorum() {
    Map<String, Integer> votes = new TreeMap<>();
    members().forEach(name -> votes.put(name, 1));
    votes.put("n1", Math.max(1, number(RunOption.VOTES)));
    return new QuorumCounter.Settings(
        votes,
        has(RunOption.TWO_NODE),
        has(RunOption.TWO_NODE) || has(RunOption.WAIT_FOR_ALL),
        has(RunOption.AUTO_TIE_BREAKER),
        get(RunOption.TIE_BREAKER),
        number(RunOption.LAST_MAN_STANDING_MS),
        has(RunOption.ALLOW_DOWNSCALE));
  }

  /** Returns a new CIB with random resources and these options. */
  Element cib() {
    Element cib = SmallClusters.cib(seed, members(), fences());
    if (!has(RunOption.FENCE_DEVICE)) {
      SmallClusters.removeFenceDevice(cib);
    }
    ConfigurationTree tree = new ConfigurationTree(cib.child("configuration"));
    values.forEach(
        (option, value) -> {
          if (option.scope == RunOption.Scope.PROPERTY) {
            SmallClusters.set(cib, option.toString(), value);
          }
          for (Element resource : tree.resources()) {
            apply(option, tree, resource);
          }
        });
    if (ignoresQuorum()) {
      // A real cluster has no managed resources before its first commit, which sets this property.
      SmallClusters.set(cib, "cluster-infrastructure", "rulemaker");
    }
    if (fencesStorage()) {
      Element device =
          tree.findResource("fencing").set("type", "fence_" + get(RunOption.FENCE_DEVICE));
      NameValueBlocks.set(tree, device, "meta_attributes", "fencing-meta", "provides", "unfencing");
    }
    return cib;
  }

  private void apply(RunOption option, ConfigurationTree tree, Element resource) {
    boolean service = resource.is("primitive") && !CibQueries.isFenceDevice(resource);
    boolean applies =
        switch (option.scope) {
          case ENVIRONMENT, QUORUM, PROPERTY -> false;
          case PRIMITIVE -> service && resource.parent().is("resources");
          case CLONE -> resource.is("clone") && !ResourceEdits.isPromotable(resource);
          case PROMOTABLE -> ResourceEdits.isPromotable(resource);
          case OPERATION, MONITOR -> service;
          case DEVICE -> CibQueries.isFenceDevice(resource);
        };
    if (applies && option.scope == RunOption.Scope.OPERATION) {
      RandomChoices random = random(option + " of " + resource.id());
      for (String task : List.of("start", "stop", "migrate_to")) {
        if (random.percent(task.equals("start") ? 80 : 40)) {
          operation(resource, task).set(option.toString(), get(option));
        }
      }
    } else if (applies && option.scope == RunOption.Scope.MONITOR) {
      operation(resource, "monitor").set(option.toString(), get(option));
    } else if (applies) {
      String block =
          option.scope == RunOption.Scope.DEVICE ? "instance_attributes" : "meta_attributes";
      NameValueBlocks.set(
          tree, resource, block, resource.id() + "-" + block, option.toString(), get(option));
    }
  }

  private static Element operation(Element primitive, String task) {
    Element operations = primitive.getOrCreateChild("operations");
    Element existing = operations.child("op", "name", task);
    return existing != null
        ? existing
        : operations.add("op", primitive.id() + "-" + task).set("name", task).set("interval", "0");
  }

  /** Returns the options that differ from their defaults, as {@code name=value} words. */
  @Override
  public String toString() {
    return values.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "))
        + (fenceLatency.isSlow() ? " fence-latency=" + fenceLatency : "");
  }
}
