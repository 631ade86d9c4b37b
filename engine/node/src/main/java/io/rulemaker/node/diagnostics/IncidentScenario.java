package io.rulemaker.node.diagnostics;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Redactor;
import io.rulemaker.cib.value.Task;
import io.rulemaker.common.yaml.YamlWriter;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.node.diagnostics.IncidentJournal.Entry;
import io.rulemaker.scheduler.model.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Converts the events of an incident to a scenario. What happened to the cluster becomes the events
 * of the steps, and what the cluster did becomes their expectations.
 */
final class IncidentScenario {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The time that a simulated cluster may need to start, or to detect a failure. */
  private static final long MARGIN_MS = 30_000;

  private static final Set<Task> CHANGES =
      EnumSet.of(
          Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  private final ExportedFiles files;
  private final List<ObjectNode> steps = new ArrayList<>();
  private final Set<String> up = new HashSet<>();
  private final Set<String> beingFenced = new HashSet<>();

  /** The steps that make the fencing of a node fail, by node. */
  private final Map<String, ObjectNode> unfenceable = new HashMap<>();

  /** The nodes of each service, as in {@link ServiceLocations#of}. */
  private final Map<String, Set<String>> places;

  /** The services whose placement the next expectation checks. */
  private final Set<String> affected = new TreeSet<>();

  private long startMs;
  private long nowMs;
  private boolean idle = true;
  private Step step;

  /** The step under construction. */
  private final class Step {
    final ObjectNode events = JSON.createObjectNode();
    final Set<String> done = new LinkedHashSet<>();
    final Set<String> fenced = new TreeSet<>();

    /** A replay completes the previous step first, which may then take over some of the actions. */
    final boolean interrupts = !idle;

    long atMs = nowMs;

    /** The time until the last action that followed a pause, such as a policy's grace period. */
    long delayMs;
  }

  IncidentScenario(ExportedFiles files, long snapshotMs) {
    this.files = files;
    this.startMs = snapshotMs;
    this.places = ServiceLocations.of(files.initial());
    files.initial().nodes.stream().filter(Node::online).forEach(node -> up.add(node.name));
  }

  IncidentExport export(Incident incident, List<Entry> entries) {
    ObjectNode scenario =
        JSON.createObjectNode()
            .put(
                "title",
                "Incident " + incident.id() + ": " + files.cleanMessage(incident.summary()))
            .put("cluster", ExportedFiles.CLUSTER);
    scenario.set("policies", JSON.valueToTree(files.policies()));
    for (Entry entry : entries) {
      nowMs = entry.atMs();
      take(entry.what());
    }
    idle = true;
    endStep(0);
    scenario
        .put("start", Instant.ofEpochSecond(startMs / 1000).toString())
        .set("steps", JSON.valueToTree(steps));
    return files.with(
        "# The expectations describe what the cluster did. Edit them to test a fix.\n"
            + YamlWriter.document(scenario));
  }

  private void take(Object what) {
    if (what instanceof IncidentJournal.Idle) {
      idle = true;
    } else if (what instanceof IncidentJournal.Fencing fencing) {
      beingFenced.add(files.clean(fencing.node()));
    } else if (what instanceof Event.MembershipChanged change) {
      change.lost().forEach(node -> down(files.clean(node), "node-lost"));
      change.left().forEach(node -> down(files.clean(node), "node-leaves"));
      change.joined().stream()
          .map(files::clean)
          .filter(up::add)
          .forEach(node -> nodeEvent("node-joined", node));
    } else if (what instanceof Event.ShutdownRequested request) {
      down(files.clean(request.node()), "node-leaves");
    } else if (what instanceof Event.OperationFinished end) {
      operation(end);
    } else if (what instanceof Event.FencingFinished end && !end.request().unfences()) {
      fencing(end);
    } else if (what instanceof Event.FailureReported failure) {
      begin()
          .set(
              "service-fails", scope(failure.resource(), failure.node()).put("rc", ExitCode.ERROR));
    } else if (what instanceof Event.HistoryCleared clear) {
      begin()
          .set(clear.failuresOnly() ? "cleanup" : "refresh", scope(clear.resource(), clear.node()));
    } else if (what instanceof Event.ConfigurationChanged change) {
      configure(change);
    } else if (what instanceof Event.AttributeChanged change) {
      attribute(change);
    } else if (what instanceof Event.TicketChanged change) {
      if (change.granted() != null) {
        begin().put(change.granted() ? "grant" : "revoke", files.clean(change.ticket()));
      }
      if (change.standby() != null) {
        begin()
            .put(
                change.standby() ? "ticket-standby" : "ticket-activate",
                files.clean(change.ticket()));
      }
    }
  }

  private void down(String node, String event) {
    if (up.remove(node) && !beingFenced.contains(node)) {
      nodeEvent(event, node);
    }
    places.forEach(
        (service, nodes) -> {
          if (nodes.remove(node)) {
            affected.add(service);
          }
        });
  }

  private void nodeEvent(String event, String node) {
    boolean simultaneous =
        !idle && step.events.has(event) && step.done.isEmpty() && step.fenced.isEmpty();
    (simultaneous ? step.events : begin()).withArray(event).add(node);
    beingFenced.remove(node);
  }

  private void configure(Event.ConfigurationChanged change) {
    List<String> before = files.policies();
    Optional<String> file = files.configure(change.configuration());
    if (file.isPresent() || !before.equals(files.policies())) {
      ObjectNode events = begin().put("step", files.cleanMessage(String.valueOf(change.what())));
      file.ifPresent(name -> events.put("configure", name));
      if (!before.equals(files.policies())) {
        events.set("policies", JSON.valueToTree(files.policies()));
      }
    }
  }

  private void attribute(Event.AttributeChanged change) {
    // The simulated agents set their own promotion scores during actions.
    boolean simulated =
        change.name().startsWith("master-") && !idle && !step.events.has("attribute");
    if (!simulated && up.contains(files.clean(change.node()))) {
      String value = Redactor.isSecretName(change.name()) ? ExportedFiles.REDACTED : change.value();
      begin()
          .set(
              "attribute",
              scope(null, change.node())
                  .put("name", files.clean(change.name()))
                  .put("value", change.value() == null ? "" : files.cleanMessage(value)));
    }
  }

  static boolean hasFailed(Event.OperationFinished end) {
    int code = ExitCode.withoutDegradation(end.result().exitCode());
    return end.result().status() != ExecutionStatus.DONE
        || (end.request().probes()
            ? !Set.of(ExitCode.OK, ExitCode.NOT_RUNNING, ExitCode.PROMOTED).contains(code)
            : code != end.key().targetRc());
  }

  private void operation(Event.OperationFinished end) {
    OperationRequest request = end.request();
    ObjectNode fault = scope(request.resource(), end.node());
    String service = fault.get("resource").asText();
    String node = fault.get("node").asText();
    boolean changes = CHANGES.contains(request.type());
    if (changes) {
      reaction().done.add(request.task() + " " + service + " on " + node);
    }
    if (!hasFailed(end)) {
      place(request, service, node);
    } else if (request.recurring()
        && end.result().exitCode() == ExitCode.NOT_RUNNING
        && nodes(service).contains(node)) {
      begin().set("service-fails", fault);
      place(request.withTask("stop"), service, node);
    } else if (changes || request.is(Task.MONITOR)) {
      boolean hangs = end.result().status() == ExecutionStatus.TIMEOUT;
      fault.put("operation", request.probes() ? "probe" : request.task()).put("times", 1);
      if (!hangs) {
        fault
            .put("rc", end.result().exitCode())
            .put("reason", files.cleanMessage(end.result().exitReason()));
      }

      (request.recurring() ? begin() : prepare())
          .set(hangs ? "operation-hangs" : "operation-fails", fault);
    }
  }

  private void place(OperationRequest request, String service, String node) {
    if (request.agent().standard().equals("stonith")) {
      return;
    }
    String promoted = ServiceLocations.promoted(service);
    switch (request.type()) {
      case START, MIGRATE_FROM -> set(service, node, true);
      case PROMOTE, DEMOTE -> set(promoted, node, request.is(Task.PROMOTE));
      case STOP -> List.of(service, promoted).forEach(each -> set(each, node, false));
      default -> {} // Other operations do not change the placement.
    }
  }

  private void set(String service, String node, boolean runs) {
    if (runs ? nodes(service).add(node) : nodes(service).remove(node)) {
      affected.add(service);
    }
  }

  private Set<String> nodes(String service) {
    return places.computeIfAbsent(service, any -> new TreeSet<>());
  }

  private void fencing(Event.FencingFinished end) {
    String node = files.clean(end.request().target());
    if (end.result().succeeded()) {
      // A scenario cannot specify how many attempts fail.
      steps.remove(unfenceable.remove(node));
      down(node, "node-lost");
      reaction().fenced.add(node);
    } else if (!end.result().wasCanceled()) {
      unfenceable.computeIfAbsent(node, any -> prepare().put("fencing-fails", node));
    }
  }

  private ObjectNode scope(String resource, String node) {
    ObjectNode scope = JSON.createObjectNode();
    if (resource != null) {
      scope.put("resource", files.clean(InstanceIds.stripInstanceNumber(resource)));
    }
    return node == null ? scope : scope.put("node", files.clean(node));
  }

  /** Inserts a step before the current one, for a fault that its actions run into. */
  private ObjectNode prepare() {
    steps.add(JSON.createObjectNode());
    return steps.get(steps.size() - 1);
  }

  /** Begins a step, and returns the mapping for its events. */
  private ObjectNode begin() {
    if (step == null) {
      startMs = nowMs;
    } else {
      endStep(nowMs - step.atMs);
    }
    step = new Step();
    idle = false;
    return step.events;
  }

  /** Returns the step to which an action belongs. */
  private Step reaction() {
    if (step == null) {
      // Only the passage of time has caused the action.
      step = new Step();
      startMs = Math.max(startMs, nowMs - 2 * MARGIN_MS);
      step.atMs = startMs;
    }
    if (idle) {
      step.delayMs = nowMs - step.atMs + MARGIN_MS;
    }
    idle = false;
    return step;
  }

  private void endStep(long durationMs) {
    if (step == null) {
      return;
    }
    long waitMs = Math.max(step.delayMs, durationMs);
    if (waitMs > Incident.QUIET_MS) {
      step.events.put("wait", waitMs / 1000 + "s");
    }
    ObjectNode expect = JSON.createObjectNode();
    if (!step.interrupts) {
      step.done.forEach(action -> expect.withArray("done").add(action));
      if (idle) {
        expect.set("fenced", JSON.valueToTree(step.fenced));
      }
    }
    if (idle) {
      for (String service : affected) {
        String resource = service.split(" ", 2)[0];
        expect
            .withObjectProperty(resource.equals(service) ? "running" : "promoted")
            .set(resource, JSON.valueToTree(nodes(service)));
      }
      affected.clear();
    }
    steps.add(expect.isEmpty() ? step.events : step.events.<ObjectNode>set("expect", expect));
  }
}
