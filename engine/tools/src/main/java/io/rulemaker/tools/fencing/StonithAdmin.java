package io.rulemaker.tools.fencing;

import io.rulemaker.admin.FencingChanges;
import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.fencing.DeviceTargets;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stonith_admin}: fences nodes, and prints fence devices and the fencing history. */
@CommandLine.Command(description = "Fence nodes, and print fence devices and the fencing history.")
public final class StonithAdmin extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();
  @Mixin private final AgentOptions agent = new AgentOptions();

  @Option(
      names = {"-V", "--verbose"},
      description = "With --history, print all fencing operations.")
  private boolean[] verbose = {};

  @Option(
      names = {"-q", "--quiet"},
      description = "With --history, print only the time; with --validate, print nothing.")
  private boolean quiet;

  @Option(
      names = {"-t", "--timeout"},
      paramLabel = "SECONDS",
      description = "Time out if the operation does not complete within this many seconds.")
  private int timeoutSeconds = 120;

  @Option(
      names = {"-y", "--delay"},
      paramLabel = "SECONDS",
      description = "Delay fencing by this many seconds.")
  private int delaySeconds;

  @Option(
      names = "--tolerance",
      paramLabel = "DURATION",
      description = "Skip fencing if the same action succeeded on the node within this duration.")
  private String tolerance = "0";

  @Option(
      names = {"-n", "--as-node-id"},
      description = "With --last, interpret NODE as a node ID instead of a name.")
  private boolean byId;

  @Option(
      names = {"-b", "--broadcast"},
      description = "Accepted for compatibility; all nodes share the fencing history.")
  boolean broadcast;

  @Option(
      names = {"-T", "--tag"},
      paramLabel = "TAG",
      description = "Record this client name in the log and the fencing history.")
  private String tag;

  @Option(
      names = {"-c", "--cleanup"},
      description = "With --history, clear the fencing history.")
  private boolean cleanup;

  @Option(
      names = {"-R", "--register", "-D", "--deregister"},
      hidden = true)
  private String registration;

  @Option(
      names = {"-i", "--index"},
      paramLabel = "LEVEL",
      description = "Select the fencing level to register or delete, from 1 to 9.")
  private int index;

  @Option(
      names = {"-v", "--device"},
      paramLabel = "DEVICE",
      description = "With --register-level, add this device to the fencing level. May be repeated.")
  private List<String> devices = new ArrayList<>();

  public StonithAdmin() {
    commands.add("-F --fence NODE", "Power a node off.", node -> fence(node, "off"));
    commands.add("-B --reboot NODE", "Reboot a node.", node -> fence(node, "reboot"));
    commands.add("-U --unfence NODE", "Unfence a node.", node -> fence(node, "on"));
    commands.add(
        "-C --confirm NODE",
        "Confirm that a node is down, so that it is treated as fenced.",
        node -> apply(FencingChanges.confirmDown(canonicalName(node))));
    commands.add(
        "-H --history NODE|*",
        "Print the fencing history of a node, or of all nodes (*).",
        this::history);
    commands.add(
        "-r --register-level TARGET",
        "Register a fencing level. TARGET is a node name, @PATTERN or ATTRIBUTE=VALUE.",
        target -> apply(new LevelEdit(target, index).set(devices)));
    commands.add(
        "-d --deregister-level TARGET",
        "Delete a fencing level; without --index, delete all levels of the target.",
        target -> apply(new LevelEdit(target, index).delete()));
    commands.add(
        "-Q --query DEVICE",
        "Check that a fence device responds.",
        device -> query(device, "monitor"));
    commands.add(
        "-s --list-targets DEVICE",
        "List the targets that a fence device reports it can fence.",
        device -> printList("fence targets", "target", DeviceTargets.names(query(device, "list"))));
    commands.add(
        "-h --last NODE", "Print the time at which a node was last fenced.", this::printLast);
    commands.add(
        "-L --list-registered", "List the configured fence devices.", none -> printDevices(null));
    commands.add("-l --list NODE", "Print the devices that can fence a node.", this::printDevices);
    commands.add("-I --list-installed", "Print the installed fence agents.", none -> printAgents());
    commands.add(
        "-M --metadata",
        "Print the metadata of the fence agent given by --agent.",
        none -> agent.printMetadata(call.process(), output, timeoutSeconds));
    commands.add(
        "-K --validate",
        "Validate device parameters with the fence agent given by --agent.",
        none -> agent.validate(call.process(), output, timeoutSeconds, quiet));
  }

  @Override
  protected ExitStatus run() {
    if (output.isFancy()) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception("--text-fancy is not supported");
    }
    if (registration != null) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
          "--register and --deregister are not supported; configure the device as a resource");
    }
    if (delaySeconds < 0) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception("A negative --delay is not supported");
    }
    if (!commands.run()) {
      throw ExitStatus.USAGE.exception("Must specify a command");
    }
    return ExitStatus.OK;
  }

  private void fence(String requested, String action) {
    long toleranceMs =
        Durations.interval(tolerance)
            .orElseThrow(() -> ExitStatus.USAGE.exception("Invalid tolerance '%s'", tolerance));
    call.process().requireOwnProcess();
    Reply.State state = state();
    String node = KnownNode.canonicalName(state.cib(), requested);
    long sinceMs = System.currentTimeMillis() - toleranceMs;
    // A node that has rejoined since it was last fenced must be fenced again.
    boolean stillFenced = action.equals("on") || !state.members().contains(node);
    if (toleranceMs > 0
        && stillFenced
        && FencingHistory.of(state, node, output)
            .lastSuccess()
            .filter(last -> last.action().equals(action) && last.atMs() >= sinceMs)
            .isPresent()) {
      return;
    }
    await(() -> apply(FencingChanges.fence(node, action, tag)));
  }

  /** Runs a request after the delay, and stops waiting for it after the timeout. */
  private void await(Runnable request) {
    Executor delayed = CompletableFuture.delayedExecutor(delaySeconds, TimeUnit.SECONDS);
    try {
      CompletableFuture.runAsync(request, delayed)
          .orTimeout((long) delaySeconds + timeoutSeconds, TimeUnit.SECONDS)
          .join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : ExitStatus.TIMEOUT.exception("No result within the timeout; fencing may still succeed");
    }
  }

  private void apply(Change change) {
    call.live().admin().apply(change, ChangeOptions.DEFAULT.withForce(true));
  }

  private String query(String device, String action) {
    call.process().requireOwnProcess();
    return new DeviceQuery(state(), AgentSettings.FENCE_AGENTS).run(device, action, timeoutSeconds);
  }

  private void history(String node) {
    if (cleanup) {
      clearHistory(node);
    } else {
      printHistory(node);
    }
  }

  private void clearHistory(String node) {
    apply(FencingChanges.clearHistory(node.equals("*") ? null : canonicalName(node)));
    if (!quiet) {
      output.line("cleaning up fencing-history for node %s", node);
    }
  }

  private void printHistory(String node) {
    FencingHistory history = FencingHistory.of(state(), node, output);
    if (quiet && !output.isXml()) {
      history.lastSuccess().ifPresent(event -> output.line("%d", event.atMs() / 1000));
    } else {
      history.print(verbose.length > 0);
    }
  }

  private void printLast(String node) {
    Reply.State state = state();
    String name =
        KnownNode.members(state.cib()).stream()
            .filter(each -> byId && each.id().equals(node))
            .map(KnownNode::name)
            .findFirst()
            .orElse(node);
    FencingHistory.of(state, name, output).printLast(node);
  }

  private void printDevices(String target) {
    Cluster cluster = Cibs.observe(state().cib());
    if (target == null) {
      printList(
          "registered fence devices",
          "device",
          cluster.primitives().stream()
              .filter(d -> d.config.fenceDevice())
              .map(d -> InstanceIds.stripInstanceNumber(d.id))
              .toList());
      return;
    }
    Node node = cluster.nodes.named(canonicalName(target));
    List<Primitive> devices =
        node == null ? List.of() : new FenceDeviceCoverage(cluster).devicesTargeting(node);
    printList(
        "fence devices",
        "device",
        devices.stream().map(d -> InstanceIds.stripInstanceNumber(d.id)).toList());
  }

  private void printAgents() {
    call.process().requireOwnProcess();
    try (InstalledAgents agents = InstalledAgents.standard()) {
      printList("installed fence devices", "device", agents.list("stonith", null));
    }
  }

  private void printList(String title, String noun, List<String> entries) {
    List<String> names = entries.stream().distinct().toList();
    XmlNode list = output.xml().add("list").set("name", title).set("count", names.size());
    for (String name : names) {
      output.line(name);
      list.add("item").set("name", "device").text(name);
    }
    output.line("%d fence %s%s found", names.size(), noun, names.size() == 1 ? "" : "s");
  }

  private String canonicalName(String node) {
    return KnownNode.canonicalName(state().cib(), node);
  }

  private Reply.State state() {
    return call.live().admin().state();
  }
}
