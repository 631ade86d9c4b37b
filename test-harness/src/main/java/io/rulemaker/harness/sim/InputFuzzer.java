package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.harness.fuzz.CibMutator;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.Dispatch;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.TraceFormatter;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Fuzzes a simulated cluster with malformed or unusual inputs: commands, peer messages,
 * configurations, attributes, agent results, policies, persisted CIBs and corrupted recordings. No
 * input may crash a service, stall the cluster or cause split brain, and the cluster must converge
 * afterwards. A run is fully determined by its seed.
 */
public final class InputFuzzer {
  private static final String POLICY_FILE = "odd.drl";

  private static final int INPUTS_PER_CHECK = 25;

  private static final long ACKNOWLEDGE_TIMEOUT_MS = 120_000;

  private static final int RECORDING_COUNT = 3;

  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private final int inputs;
  private final RandomChoices rng;
  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final MessageFuzzer messages;
  private final PolicyFuzzer policies;
  private final Random random;
  private final Element initialCib;
  private int accepted;
  private int rejected;
  private int commands;
  private int answered;

  private InputFuzzer(long seed, int inputs, Consumer<String> trace) {
    this.inputs = inputs;
    this.rng = new RandomChoices(seed);
    this.random = new Random(seed);
    this.initialCib = SmallClusters.cib(seed, NODES, true);
    RandomChoices clusterRandom = rng.split();
    this.cluster =
        new VirtualCluster(
            RandomSettings.quorum(NODES, clusterRandom.split()),
            PolicySet.builtIn(),
            initialCib,
            SimulationRun.START_MS,
            clusterRandom,
            trace);
    cluster.addExecutors(List.of("x1"), 30_000, rng.split());
    SafetyChecker.watch(cluster).restrictToLeaderChecks();
    this.operator = new SimulatedOperator(cluster, rng.split());
    this.messages = new MessageFuzzer(rng.split());
    this.policies = new PolicyFuzzer(rng.split());
  }

  /**
   * Runs the fuzzer with the given seed and number of inputs. {@code trace} receives each event;
   * null disables tracing.
   */
  public static SimulationVerdict run(long seed, int inputs, Consumer<String> trace) {
    InputFuzzer fuzzer = new InputFuzzer(seed, inputs, trace);
    return SimulationVerdict.of(
        seed, "inputs --length " + inputs, fuzzer.cluster, fuzzer::simulate, fuzzer::summary);
  }

  private void simulate() {
    cluster.all().forEach(cluster::boot);
    awaitConvergence("at the start");
    new RecordingFuzzer(cluster, operator, messages, rng.split()).replay(RECORDING_COUNT);
    accepted += RECORDING_COUNT;
    Element configuration = cluster.leader().state().cib().child("configuration").copy();
    for (int i = 1; i <= inputs; i++) {
      sendInput();
      cluster.pass(rng.skewedLow(0, 400));
      if (i % INPUTS_PER_CHECK == 0) {
        checkAcceptsChanges();
      }
    }
    cluster.simulatedPolicies().remove(POLICY_FILE);
    cluster.notifyPoliciesChanged();
    replace(configuration);
    awaitConvergence("after the fuzzed inputs ended");
  }

  private void sendInput() {
    SimulatedMachine machine = rng.pick(cluster.all());
    if (!machine.serves()) {
      return;
    }
    SimulatedService service = machine.service();
    if (rng.permille(30)) {
      installPolicy();
      return;
    }
    if (rng.permille(10)) {
      startWithFuzzedDisk(machine);
      return;
    }
    switch (rng.between(0, 9)) {
      case 0, 1, 2, 3 -> sendCommand(machine, messages.corruptMessage(randomCommand()));
      case 4, 5 -> sendCommand(machine, Optional.of(corruptedConfiguration()));
      case 6 -> reportFuzzedAgentResult(service);
      default -> sendMessage(machine);
    }
  }

  /**
   * Installs a random custom policy, or checks that each of its compile errors is a single line.
   */
  private void installPolicy() {
    String text = policies.text();
    try {
      PolicySource source = new PolicySource(POLICY_FILE, text);
      UserPolicies.compile(List.of(source));
      accepted++;
      cluster.trace().log("operator", () -> "fuzzing: policy " + text);
      cluster.simulatedPolicies().install(source);
      cluster.notifyPoliciesChanged();
    } catch (PolicyException e) {
      rejected++;
      for (String problem : e.problems()) {
        if (!problem.matches("odd\\.drl:\\d+: [^\\n]+")) {
          throw new InvariantViolation(
              "the error message spans several lines: '" + problem + "' for " + text);
        }
      }
    }
  }

  /** Corrupts a member's stored CIB, leaving it well-formed, and restarts the member. */
  private void startWithFuzzedDisk(SimulatedMachine machine) {
    if (!machine.votes()) {
      return;
    }
    accepted++;
    machine.kill();
    MemberDocument stored = machine.disk().durable();
    Element cib = stored.cib().copy();
    new CibMutator(random).change(cib);
    machine.disk().replace(new MemberDocument(stored.promised(), stored.writtenIn(), cib));
    traceInput(machine, "CIB on disk");
    machine.start();
  }

  private void sendCommand(SimulatedMachine machine, Optional<Message> message) {
    if (message.isEmpty() || !(message.get() instanceof Command command)) {
      rejected++;
      return;
    }
    accepted++;
    commands++;
    traceInput(machine, "command " + command);
    machine
        .service()
        .ask(
            command,
            reply -> {
              answered++;
              traceInput(machine, "answers " + TraceFormatter.of(reply));
            });
  }

  private Command randomCommand() {
    String node = rng.percent(80) ? rng.pick(cluster.all()).name() : messages.text().strip() + "z";
    String name = rng.percent(50) ? "pingd" : "#health-disk";
    String resource = rng.percent(50) ? null : "r1";
    return switch (rng.between(0, 10)) {
      case 0 -> new Command.Query();
      case 1 -> new Command.GetRecording(rng.between(0, 5), rng.between(0, 5), false);
      case 2 -> new Command.SubmitEvent(new Event.TicketChanged("t", true, null));
      case 3 -> new Command.SubmitEvent(new Event.HistoryCleared(resource, null, true));
      case 4 -> new Command.Dampen(change("n1", name), 1_000);
      case 5 -> new Command.ConfirmDown("n1");
      case 6 -> new Command.ChangeConfiguration("0.1", new Element("configuration"), "x", "y");
      case 7 -> new Command.FenceNow("nosuch", "off");
      case 8 ->
          new Command.OnBehalfOf(
              "ann", List.of("ops"), new Command.SubmitEvent(change(shortened(node), name)));
      default -> new Command.SubmitEvent(change(shortened(node), name));
    };
  }

  private static String shortened(String name) {
    String printable = name.replaceAll("\\p{Cntrl}", "");
    return printable.substring(0, Math.min(100, printable.length()));
  }

  private Event.AttributeChanged change(String node, String name) {
    String value = messages.text();
    return new Event.AttributeChanged(node, name, value.length() > 10_000 ? "" : value);
  }

  private Command corruptedConfiguration() {
    Element cib = new Element("cib");
    SimulatedMachine leader = cluster.leader();
    Element now = rng.percent(50) || leader == null ? initialCib : leader.disk().durable().cib();
    cib.add(now.child("configuration").copy());
    CibMutator mutator = new CibMutator(random);
    for (int i = rng.between(1, 4); i > 0; i--) {
      mutator.change(cib);
    }
    Element corrupted = cib.getOrCreateChild("configuration");
    corrupted.detach();
    return new Command.ChangeConfiguration(null, corrupted, "fuzzed", "operator");
  }

  /** Reports a fuzzed agent result for the most recently dispatched operation. */
  private void reportFuzzedAgentResult(SimulatedService service) {
    Optional<Message> last = cluster.network().delivery().lastOperation();
    if (last.isPresent() && last.get() instanceof Effect.PerformOperation action) {
      OperationResult result =
          new OperationResult(
              rng.between(-3, 300),
              rng.pick(List.of(ExecutionStatus.values())),
              messages.text(),
              messages.text(),
              rng.between(-1, 10));
      Event event =
          new Event.OperationFinished(action.key(), action.node(), action.request(), result);
      messages.corruptMessage(event).ifPresent(message -> report(service, message));
    }
  }

  private void report(SimulatedService service, Message message) {
    if (message instanceof Event.OperationFinished event) {
      accepted++;
      service.happened(event);
    }
  }

  private void sendMessage(SimulatedMachine machine) {
    Optional<Message> last = cluster.network().delivery().randomRetainedMessage(rng);
    if (last.isEmpty() || removesMember(last.get())) {
      return;
    }
    Optional<Message> corrupted = messages.corruptMessage(last.get());
    if (corrupted.isEmpty()
        || removesMember(corrupted.get())
        || isForged(Dispatch.unwrap(last.get()), Dispatch.unwrap(corrupted.get()))) {
      rejected++;
      return;
    }
    accepted++;
    String sender = rng.pick(cluster.all()).name();
    traceInput(machine, "message from " + sender + ": " + TraceFormatter.of(corrupted.get()));
    machine.service().received(sender, corrupted.get());
  }

  /**
   * Returns whether a message fences a member or lets it leave. Members must obey such messages, so
   * they are not fuzzed.
   */
  private static boolean removesMember(Message message) {
    return message instanceof MemberMessage.FencedInstance
        || message instanceof MemberMessage.LeaveResponse
        || message instanceof Effect.LetLeave
        || message instanceof Effect.FenceNode;
  }

  /**
   * Returns whether fuzzing changed the leader, term or operation of an action. The fuzzer drops
   * such an action, because members would execute it and the safety checker would report two
   * leaders.
   */
  private static boolean isForged(Message action, Message corrupted) {
    return action instanceof Effect.PerformOperation one
        && corrupted instanceof Effect.PerformOperation other
        && !(one.key().controller().equals(other.key().controller())
            && one.term() == other.term()
            && one.request().key().equals(other.request().key())
            && one.request().agent().equals(other.request().agent()));
  }

  /** Boots all stopped nodes, and checks that a change is acknowledged in time. */
  private void checkAcceptsChanges() {
    for (SimulatedMachine machine : cluster.all()) {
      if (!machine.serves()) {
        cluster.boot(machine);
      }
    }
    long endMs = cluster.time().nowMs() + ACKNOWLEDGE_TIMEOUT_MS;
    Reply[] last = new Reply[1];
    while (!(last[0] instanceof Reply.Done)) {
      if (cluster.time().nowMs() > endMs) {
        throw new InvariantViolation("changes are no longer acknowledged: " + last[0]);
      }
      SimulatedMachine leader = cluster.leader();
      if (leader != null) {
        // If the fuzzed configuration is invalid, restore the original, as an operator would.
        boolean invalid =
            last[0] instanceof Reply.Refused refused && refused.kind() == Reply.Kind.INVALID;
        Element now = invalid ? initialCib : leader.disk().durable().cib();
        ask(leader, now.child("configuration"), reply -> last[0] = reply);
      }
      cluster.pass(1_000);
    }
  }

  private void replace(Element configuration) {
    boolean[] done = new boolean[1];
    for (int attempt = 0; !done[0]; attempt++) {
      if (attempt > 100) {
        throw new InvariantViolation("the configuration can no longer be replaced");
      }
      checkAcceptsChanges();
      SimulatedMachine leader = cluster.leader();
      if (leader != null) {
        ask(leader, configuration, reply -> done[0] |= reply instanceof Reply.Done);
      }
      cluster.pass(1_000);
    }
    operator.cleanUp(false);
  }

  private static void ask(SimulatedMachine machine, Element configuration, Consumer<Reply> then) {
    machine
        .service()
        .ask(new Command.ChangeConfiguration(null, configuration, "a change", "operator"), then);
  }

  private void awaitConvergence(String when) {
    ConvergenceChecker.await(cluster, operator, when, operator::restart);
  }

  private void traceInput(SimulatedMachine machine, String what) {
    cluster.trace().log(machine.name(), () -> "fuzzing: " + what);
  }

  private String summary() {
    return String.format(
        Locale.ROOT,
        "%d inputs: %d rejected by the parser, %d accepted, %d of %d commands answered",
        inputs,
        rejected,
        accepted,
        answered,
        commands);
  }
}
