package io.rulemaker.harness.sim;

import io.rulemaker.admin.FencingChanges;
import io.rulemaker.admin.ResourceChanges;
import io.rulemaker.admin.change.Change;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Holder.Contact;
import io.rulemaker.scheduler.model.Remedy;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Blocks a resource in a healthy cluster, and clears the block only by following one of the
 * remedies that the status prints. A remedy that does not release its holder is a violation.
 */
final class RemedyDrill {
  private static final int TIMEOUT_SECONDS = 180;

  /** How long the library policy {@code lost-node-grace-period} delays a fencing. */
  private static final int GRACE_PERIOD_SECONDS = 120;

  private static final String RESOURCE = "drill";

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final RandomChoices random;
  private final Set<String> accepted = new TreeSet<>();
  private final int timeoutSeconds;
  private SimulatedMachine target;

  RemedyDrill(VirtualCluster cluster, SimulatedOperator operator, RunOptions options) {
    this.cluster = cluster;
    this.operator = operator;
    this.random = options.random("remedies");
    boolean waits = "lost-node-grace-period".equals(options.get(RunOption.POLICY));
    this.timeoutSeconds = TIMEOUT_SECONDS + (waits ? GRACE_PERIOD_SECONDS : 0);
  }

  /** Returns the names of the admin operations that the cluster has accepted. */
  Set<String> accepted() {
    return accepted;
  }

  /** Returns whether any member may be lost, and the leader soon gives up on a broken device. */
  static boolean appliesTo(RunOptions options) {
    return Stream.of(
                RunOption.VOTES,
                RunOption.STONITH_WATCHDOG_TIMEOUT,
                RunOption.PCMK_DELAY_BASE,
                RunOption.PCMK_DELAY_MAX,
                RunOption.PCMK_OFF_RETRIES,
                RunOption.PCMK_REBOOT_RETRIES)
            .noneMatch(options::has)
        && "power".equals(options.get(RunOption.FENCE_DEVICE))
        && !"INFINITY".equals(options.get(RunOption.STONITH_MAX_ATTEMPTS));
  }

  /** Runs the drill on a cluster with at least three members. */
  void run() {
    target = random.pick(cluster.all());
    Contact contact = random.pick(List.of(Contact.LEFT, Contact.DOUBTFUL, Contact.LOST));
    edit(
        edit -> {
          edit.result()
              .getOrCreateChild("resources")
              .add("primitive", RESOURCE)
              .set("class", "ocf")
              .set("provider", "sim")
              .set("type", "Dummy");
          edit.move(RESOURCE, target.name());
        });
    await(
        "its start",
        () -> isIdle() && cluster.actualState().nodesOf(RESOURCE).equals(Set.of(target.name())));
    block(contact);
    await("a warning", () -> isIdle() && holder(contact).isPresent());
    if (contact != Contact.LOST) {
      changeSafetySettings();
    }

    Holder holder = holder(contact).orElseThrow(() -> violation("a warning that stays"));
    Remedy remedy = random.pick(holder.remedies());
    cluster.fencer().setBroken(target.name(), contact == Contact.LOST && remedy != Remedy.FENCE);
    follow(holder, remedy);

    await(
        "recovery by " + remedy + " from: " + holder.describe(),
        () ->
            isIdle()
                && holder(contact).isEmpty()
                && cluster.actualState().nodesOf(RESOURCE).size() == 1);
    cluster.fencer().setBroken(target.name(), false);
    cluster.actualState().repair(RESOURCE, null);
  }

  private void block(Contact contact) {
    if (contact == Contact.LOST) {
      cluster.fencer().setBroken(target.name(), true);

      target.powerOff("drill");
    } else if (contact == Contact.LEFT) {
      edit(edit -> edit.meta(RESOURCE, "is-managed", "false"));
      target
          .service()
          .ask(new Command.SubmitEvent(new Event.ShutdownRequested(target.name())), reply -> {});
      await("the shutdown", () -> !target.serves());
      edit(edit -> edit.meta(RESOURCE, "is-managed", null));
    } else {
      int code = random.pick(List.of(ExitCode.NOT_INSTALLED, ExitCode.INVALID_PARAMETER));
      for (String task : List.of("probe", "start", "stop")) {
        cluster
            .actualState()
            .arm(new AgentFault(RESOURCE, target.name(), task, code, false, "injected fault", -1));
      }
      apply(ResourceChanges.refresh(RESOURCE, null));
    }
  }

  /** Changes the settings with which an operator might try to lift a block. None may release it. */
  private void changeSafetySettings() {
    edit(
        edit -> {
          edit.property("stonith-enabled", Boolean.toString(random.percent(50)));
          edit.property("no-quorum-policy", random.pick(List.of("stop", "freeze", "demote")));
          edit.meta(RESOURCE, "requires", random.pick(List.of("nothing", "quorum", "fencing")));
        });
    await("a decision", this::isIdle);
    edit(
        edit -> {
          edit.property("stonith-enabled", "true");
          edit.meta(RESOURCE, "requires", null);
        });
  }

  private void follow(Holder holder, Remedy remedy) {
    cluster.trace().log("operator", () -> "follows " + remedy + " for " + holder);
    switch (remedy) {
      case START_SERVICE -> cluster.boot(target);
      case FENCE -> apply(FencingChanges.fence(holder.node(), null));
      case REFRESH -> {
        cluster.actualState().repair(RESOURCE, holder.node());
        apply(ResourceChanges.refresh(null, holder.node()));
      }
      case RELEASE -> {
        cluster.actualState().injectServiceFailure(RESOURCE, holder.node(), ExitCode.NOT_RUNNING);
        cluster.confirmDown(holder.node());
        apply(ResourceChanges.release(holder.resource(), holder.node()));
        accepted.add(AdminOperations.RELEASE.name());
      }
      case CONFIRM_DOWN -> {
        target.powerOff("switched off by the operator");
        cluster.confirmDown(holder.node());
        apply(FencingChanges.confirmDown(holder.node()));
      }
    }
  }

  private void edit(SimulatedOperator.Change change) {
    apply(
        Change.edit(
            (edit, state) -> {
              change.make(edit);
              return "Changed the drill";
            }));
  }

  private void apply(Change change) {
    await("an idle leader", this::isIdle);
    // A fencing can outlast the client's timeout. The drill checks the effect instead.
    SimulatedConnection.apply(operator, member(), change);
  }

  private SimulatedMachine member() {
    return cluster.machines().stream().filter(each -> each != target).findFirst().orElseThrow();
  }

  private boolean isIdle() {
    Reply.State state = member().state();
    return state != null
        && state.quorate()
        && state.settled()
        && state.leader() != null
        && cluster.machine(state.leader()).serves();
  }

  private Optional<Holder> holder(Contact contact) {
    return Holder.read(member().state().cib(), Holder.REPORTED).stream()
        .filter(each -> each.contact() == contact && each.mayHold(RESOURCE))
        .findFirst();
  }

  private void await(String what, BooleanSupplier condition) {
    Deadline deadline = new Deadline(cluster, (timeoutSeconds - 1) * 1_000L);
    do {
      if (deadline.hasPassed()) {
        throw violation(what);
      }
      cluster.pass(1_000);
    } while (!condition.getAsBoolean());
  }

  private InvariantViolation violation(String expected) {
    return new InvariantViolation("the remedy drill on " + target.name() + " expected " + expected);
  }
}
