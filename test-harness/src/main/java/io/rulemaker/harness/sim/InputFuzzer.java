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
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scenarios.virtual.InvariantViolation;
import io.rulemaker.scenarios.virtual.RandomChoices;
import io.rulemaker.scenarios.virtual.SimulatedMachine;
import io.rulemaker.scenarios.virtual.SimulatedService;
import io.rulemaker.scenarios.virtual.TraceFormatter;
import io.rulemaker.scenarios.virtual.VirtualCluster;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Fuzzes a simulated cluster with malformed or unusual inputs: commands, peer messages,
 * configurations, attributes, agent results, policies, persisted CIBs and corrupted recordings. No
 * input may crash a service, stall the cluster or split it, and the cluster must converge
 * afterwards. A run is fully determined by its seed.
 */
public final class InputFuzzer {
  private static final long START_MS = 1_767_225_600_000L;

  /** The number of inputs between checks that the cluster still works. */
  private static final int INPUTS_PER_CHECK = 25;

  /** The maximum time until a change is acknowledged, in ms. */
  private static final long ACKNOWLEDGE_TIMEOUT_MS = 120_000;

  /** The number of corrupted recordings to replay. */
  private static final int RECORDING_COUNT = 3;

  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private final long seed;
  private final int inputs;
  private final RandomChoices rng;
  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final MessageFuzzer odd;
  private final PolicyFuzzer policies;
  private final Random random;
  private final Element before;
  private int taken;
  private int refused;
  private int questions;
  private int answered;

  private InputFuzzer(long seed, int inputs, Consumer<String> trace) {
    this.seed = seed;
    this.inputs = inputs;
    this.rng = new RandomChoices(seed);
    this.random = new Random(seed);
    this.before = SmallClusters.cib(seed, NODES, true);
    RandomChoices executorRandom = rng.split();
    this.cluster =
        new VirtualCluster(
            RandomQuorumSettings.some(NODES, executorRandom.split()),
            PolicySet.builtIn(),
            before,
            START_MS,
            executorRandom,
            trace);
    cluster.addExecutors(List.of("x1"), 30_000, rng.split());
    SafetyChecker.watch(cluster).restrictToLeaderChecks();
    this.operator = new SimulatedOperator(cluster, rng.split());
    this.odd = new MessageFuzzer(rng.split());
    this.policies = new PolicyFuzzer(rng.split());
  }

  /**
   * Runs the simulation for one seed.
   *
   * @param inputs the number of fuzzed inputs
   * @param trace receives the trace, line by line; null for none
   */
  public static SimulationVerdict run(long seed, int inputs, Consumer<String> trace) {
    InputFuzzer fuzzer = new InputFuzzer(seed, inputs, trace);
    try {
      fuzzer.live();
      return fuzzer.verdict(null, null);
    } catch (InvariantViolation e) {
      return fuzzer.verdict(e.getMessage(), e.getCause());
    } catch (RuntimeException | StackOverflowError e) {
      return fuzzer.verdict("unexpected exception: " + e, e);
    }
  }

  private void live() {
    cluster.all().forEach(cluster::boot);
    settle("at the start");
    new RecordingFuzzer(cluster, operator, odd, rng.split()).replay(RECORDING_COUNT);
    taken += RECORDING_COUNT;
    Element configuration = leading().cib().child("configuration").copy();
    for (int i = 1; i <= inputs; i++) {
      input();
      cluster.pass(rng.skewedLow(0, 400));
      if (i % INPUTS_PER_CHECK == 0) {
        works();
      }
    }
    cluster.simulatedPolicies().remove();
    cluster.notifyPoliciesChanged();
    replace(configuration);
    settle("after the fuzzed inputs ended");
  }

  private void input() {
    SimulatedMachine machine = rng.pick(cluster.all());
    if (!machine.serves()) {
      return;
    }
    SimulatedService service = machine.service();
    if (rng.permille(30)) {
      policy();
      return;
    }
    if (rng.permille(10)) {
      startWithFuzzedDisk(machine);
      return;
    }
    switch (rng.between(0, 9)) {
      case 0, 1, 2, 3 -> command(machine, odd.corruptMessage(randomCommand()));
      case 4, 5 -> command(machine, Optional.of(corruptedConfiguration()));
      case 6 -> reportFuzzedAgentResult(service);
      default -> message(machine);
    }
  }

  /** Installs a random user policy. If it is rejected, each error must be a single line. */
  private void policy() {
    String text = policies.text();
    try {
      UserPolicies rules = UserPolicies.compile(List.of(new PolicySource("odd.drl", text)));
      taken++;
      cluster.trace().log("operator", () -> "ODD policy " + text);
      cluster.simulatedPolicies().install(PolicySet.builtIn().with(rules));
      cluster.notifyPoliciesChanged();
    } catch (PolicyException e) {
      refused++;
      for (String problem : e.problems()) {
        if (!problem.matches("odd\\.drl:\\d+: [^\\n]+")) {
          throw new InvariantViolation(
              "the error message spans several lines: [" + problem + "] for " + text);
        }
      }
    }
  }

  /**
   * Restarts a member with a persisted CIB that is readable but that no leader would have written.
   */
  private void startWithFuzzedDisk(SimulatedMachine machine) {
    if (!machine.votes()) {
      return;
    }
    taken++;
    machine.kill();
    MemberDocument stored = machine.disk().durable();
    Element cib = stored.cib().copy();
    new CibMutator(random).change(cib);
    machine.disk().replace(new MemberDocument(stored.promised(), stored.writtenIn(), cib));
    traceInput(machine, "document on disk");
    machine.start();
  }

  private void command(SimulatedMachine machine, Optional<Message> message) {
    if (message.isEmpty() || !(message.get() instanceof Command command)) {
      refused++;
      return;
    }
    taken++;
    questions++;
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
    String node = rng.percent(80) ? rng.pick(cluster.all()).name() : odd.text().strip() + "z";
    String name = rng.percent(50) ? "pingd" : "#health-disk";
    String resource = rng.percent(50) ? null : "r1";
    return switch (rng.between(0, 10)) {
      case 0 -> new Command.Query();
      case 1 -> new Command.Record(rng.between(0, 5), rng.between(0, 5));
      case 2 -> new Command.Happen(new Event.TicketChanged("t", true, null));
      case 3 -> new Command.Happen(new Event.HistoryCleared(resource, null, true));
      case 4 -> new Command.Dampen(change("n1", name), 1_000);
      case 5 -> new Command.ConfirmDown("n1");
      case 6 -> new Command.ChangeConfiguration("0.1", new Element("configuration"), "x", "y");
      case 7 -> new Command.FenceNow("nosuch", "off");
      case 8 ->
          new Command.OnBehalfOf(
              "ann", List.of("ops"), new Command.Happen(change(shortened(node), name)));
      default -> new Command.Happen(change(shortened(node), name));
    };
  }

  private static String shortened(String name) {
    String printable = name.replaceAll("\\p{Cntrl}", "");
    return printable.substring(0, Math.min(100, printable.length()));
  }

  private Event.AttributeChanged change(String node, String name) {
    String value = odd.text();
    return new Event.AttributeChanged(node, name, value.length() > 10_000 ? "" : value);
  }

  private Command corruptedConfiguration() {
    Element cib = new Element("cib");
    SimulatedMachine leader = cluster.leader();
    Element now = rng.percent(50) || leader == null ? before : leader.disk().durable().cib();
    cib.add(now.child("configuration").copy());
    CibMutator mutator = new CibMutator(random);
    for (int i = rng.between(1, 4); i > 0; i--) {
      mutator.change(cib);
    }
    Element damaged = cib.child("configuration");
    if (damaged == null) {
      damaged = new Element("configuration");
    } else {
      damaged.detach();
    }
    return new Command.ChangeConfiguration(null, damaged, "damage", "somebody");
  }

  /** Reports a fuzzed agent result for the most recently dispatched operation. */
  private void reportFuzzedAgentResult(SimulatedService service) {
    Optional<Message> last = cluster.network().lastMessageOfType(Effect.PerformOperation.class);
    if (last.isPresent() && last.get() instanceof Effect.PerformOperation action) {
      OperationResult result =
          new OperationResult(
              rng.between(-3, 300),
              rng.pick(List.of(ExecutionStatus.values())),
              odd.text(),
              odd.text(),
              rng.between(-1, 10));
      Event event =
          new Event.OperationFinished(action.key(), action.node(), action.request(), result);
      odd.corruptMessage(event).ifPresent(message -> happened(service, message));
    }
  }

  private void happened(SimulatedService service, Message message) {
    if (message instanceof Event.OperationFinished event) {
      taken++;
      service.happened(event);
    }
  }

  private void message(SimulatedMachine machine) {
    Optional<Message> last = cluster.network().randomRetainedMessage(rng);
    if (last.isEmpty() || removesMember(last.get())) {
      return;
    }
    Optional<Message> damaged = odd.corruptMessage(last.get());
    if (damaged.isEmpty() || removesMember(damaged.get()) || isForged(last.get(), damaged.get())) {
      refused++;
      return;
    }
    taken++;
    String sender = rng.pick(cluster.all()).name();
    traceInput(machine, "message of " + sender + ": " + TraceFormatter.of(damaged.get()));
    machine.service().received(sender, damaged.get());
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
   * Returns whether a mutated action names a different leader or operation. A member would have to
   * execute it, and the checker would then see two leaders.
   */
  private static boolean isForged(Message action, Message damaged) {
    return action instanceof Effect.PerformOperation one
        && damaged instanceof Effect.PerformOperation other
        && !(one.key().controller().equals(other.key().controller())
            && one.term() == other.term()
            && one.request().key().equals(other.request().key())
            && one.request().agent().equals(other.request().agent()));
  }

  /**
   * Boots all nodes that were fenced or have left, then checks that a change is acknowledged in
   * time.
   */
  private void works() {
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
        // If the fuzzed configuration is rejected as invalid, restore the original one, as an
        // operator would.
        boolean useless =
            last[0] instanceof Reply.Refused refused && refused.kind() == Reply.Kind.INVALID;
        Element now = useless ? before : leader.disk().durable().cib();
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
      works();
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

  private Reply.State leading() {
    Reply.State[] state = new Reply.State[1];
    cluster
        .leader()
        .service()
        .ask(
            new Command.Query(),
            reply -> state[0] = reply instanceof Reply.State known ? known : null);
    return state[0];
  }

  private void settle(String when) {
    ConvergenceChecker.await(cluster, operator, when, operator::restart);
  }

  private void traceInput(SimulatedMachine machine, String what) {
    cluster.trace().log(machine.name(), () -> "ODD " + what);
  }

  private SimulationVerdict verdict(String problem, Throwable defect) {
    String summary =
        String.format(
            Locale.ROOT,
            "%d inputs: %d rejected by the parser, %d accepted, %d of %d commands answered",
            inputs,
            refused,
            taken,
            answered,
            questions);
    return new SimulationVerdict(
        seed,
        problem,
        cluster.trace().sinceStartMs(),
        defect,
        summary,
        "inputs --length " + inputs);
  }
}
