package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.admin.agent.AgentCheck;
import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.analysis.TrialDecision;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.analysis.survive.InterpretedAgents;
import io.rulemaker.analysis.verify.ConfigurationVerifier;
import io.rulemaker.analysis.verify.IntermediateStates;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.edit.ChangedResources;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Problem.Severity;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Validates a new configuration before it is sent. Only new errors block a change, so that an
 * invalid configuration can be repaired step by step.
 *
 * @param force whether to downgrade errors to warnings
 * @param purpose why the configuration changes, which determines the advice in a refusal
 */
record ChangeValidator(
    Reply.State state,
    Analyzer analyzer,
    boolean force,
    ChangePurpose purpose,
    Consumer<String> warnings) {

  /**
   * Throws {@link AdminException} if the configuration introduces errors.
   *
   * @param thorough whether to also run the slow checks of agents and policies
   * @param installed opens the member's agents; null if they are not on this machine
   */
  void validate(Element configuration, boolean thorough, Supplier<InstalledAgents> installed) {
    Element changed = proposed(configuration);
    boolean watchdogs = watchdog(changed).isEnabled();
    boolean fences = ClusterProperties.of(changed, Cibs.nowSeconds()).fencingEnabled();
    if (fences && watchdogs != watchdog(state.cib()).isEnabled()) {
      // Validate with the value of have-watchdog that the leader will set after the change.
      ConfigurationEdit edit = new ConfigurationEdit(changed);
      changed = Cibs.with(changed, edit.property("have-watchdog", "" + watchdogs).result());
      if (watchdogs && watchdog(changed).deviceTimeoutMs().orElse(0) <= 0) {
        warnings.accept(
            "warning: watchdog fencing works only on members that have armed a watchdog; arm them"
                + " with 'rulemaker cluster watchdog enable'");
      }
    }
    // A new cluster has fencing enabled and no device, which its first resources do not cause.
    boolean first = addsFirstResources(changed);
    List<Problem> errors =
        newErrors(
            configuration,
            changed,
            error -> force || (first && error.code() == Code.NO_FENCE_DEVICE));
    if (!errors.isEmpty()) {
      throw rejected(summary(errors));
    }
    if (thorough && installed != null) {
      try (InstalledAgents agents = installed.get()) {
        var parts = ChangedResources.of(Cibs.configuration(state.cib()), configuration);
        AgentCheck.problems(agents, parts.before(), parts.after())
            .forEach(problem -> warnings.accept(problem.toString()));
      }
    }
    // A forced change evaluates no custom policy, so that a faulty one cannot block a repair.
    boolean hasPolicies = !state.policies().isEmpty() || !ConfiguredPolicies.of(changed).isEmpty();
    if (thorough && !force && hasPolicies) {
      Element withHistories = Cibs.with(Cibs.upgraded(state.cib()), changed.child("configuration"));
      String problem = analyzer.run(new PolicyValidator(state, withHistories));
      if (problem != null) {
        throw rejected(problem);
      }
    }
  }

  /**
   * Throws {@link AdminException} if the configuration introduces errors other than those of {@link
   * IntermediateStates}.
   */
  void validateStep(Element configuration) {
    List<Problem> errors;
    try {
      errors = newErrors(configuration, proposed(configuration), IntermediateStates::includes);
    } catch (AdminException e) {
      if (e.kind() != AdminException.Kind.TRY_AGAIN) {
        throw e;
      }
      // A busy worker must not block the constraint with which DRBD's handler fences its peer.
      warnings.accept("warning: the change was not validated: " + e.getMessage());
      return;
    }
    if (!errors.isEmpty()) {
      throw INVALID_CONFIGURATION.exception(
          "Validation failed, nothing was changed: %s", summary(errors));
    }
  }

  /** Throws {@link AdminException} if the configuration newly violates the CIB schema. */
  void checkSchema(Element configuration) {
    Element translated = configuration.copy();
    SchemaUpgrade.translate(translated);
    Problem problem =
        CibSchema.newProblem(state.cib().child("configuration"), translated).orElse(null);
    if (problem != null && !force) {
      throw rejected(problem.toString());
    } else if (problem != null) {
      warnings.accept(problem.toString());
    }
  }

  private static WatchdogOptions watchdog(Element cib) {
    return new WatchdogOptions(ClusterProperties.of(cib, Cibs.nowSeconds())::value);
  }

  /** Returns whether the cluster has no resources yet, and a change keeps its properties. */
  private boolean addsFirstResources(Element changed) {
    Element current = state.cib().getOrCreateChild("configuration");
    Element before = current.child("crm_config");
    Element after = changed.getOrCreateChild("configuration").child("crm_config");
    return before != null
        && after != null
        && before.contentEquals(after)
        && current.findAll(element -> element.is("primitive") || element.is("bundle")).isEmpty();
  }

  /** Returns the new errors that are not tolerated, and warns about all other new problems. */
  private List<Problem> newErrors(
      Element configuration, Element changed, Predicate<Problem> tolerated) {
    List<Problem> errors = new ArrayList<>();
    for (Problem problem : newProblems(configuration, changed)) {
      if (problem.severity() == Severity.ERROR && !tolerated.test(problem)) {
        errors.add(problem);
      } else {
        warnings.accept(problem.toString());
      }
    }
    return errors;
  }

  /** A change of parameters that only their agents read is checked without the other resources. */
  private List<Problem> newProblems(Element configuration, Element changed) {
    Element current = Cibs.withoutHistories(state.cib());
    ChangedResources parts =
        ChangedResources.of(current.getOrCreateChild("configuration"), configuration);
    if (parts.onlyParametersDiffer()
        && parts.primitives().stream().noneMatch(InterpretedAgents::includes)
        && !new TrialDecision(state.cib(), configuration, null, null).isNeeded()) {
      Element after = Cibs.upgraded(ChangedResources.asCib(current, parts.after()));
      return new NewProblems(ChangedResources.asCib(current, parts.before()), after).run();
    }
    Analyzer verifier = isCheap(configuration) ? Analyzer.IN_PROCESS : analyzer;
    return verifier.run(new NewProblems(current, changed));
  }

  private Element proposed(Element configuration) {
    return Cibs.upgrade(Cibs.with(Cibs.withoutHistories(state.cib()), configuration), notice -> {});
  }

  /**
   * Returns whether validation needs no worker process, whose start would take much longer. The
   * change must be small, and no constraint may expand to many pairs of resources.
   */
  private boolean isCheap(Element configuration) {
    return configuration.findAll(ChangeValidator::selectsManyResources).isEmpty()
        && !new TrialDecision(state.cib(), configuration, null, null).isNeeded();
  }

  private static boolean selectsManyResources(Element element) {
    return element.is("resource_set")
        || element.is("tag")
        || element.is("template")
        || element.has("rsc-pattern");
  }

  private static String summary(List<Problem> errors) {
    return errors.get(0) + (errors.size() > 1 ? " (and " + (errors.size() - 1) + " more)" : "");
  }

  /** Finds the problems of the changed CIB that the current one does not have. */
  record NewProblems(Element current, Element changed) implements Analysis<List<Problem>> {
    @Override
    public List<Problem> run() {
      List<Problem> problems = new ArrayList<>(ConfigurationVerifier.verify(changed));
      if (!problems.isEmpty()) {
        problems.removeAll(new HashSet<>(ConfigurationVerifier.verify(Cibs.upgraded(current))));
      }
      return problems;
    }
  }

  private AdminException rejected(String problem) {
    if (purpose.kind() == ChangePurpose.Kind.UNDO) {
      return INVALID_CONFIGURATION.exception(
          "Cannot revert the change, because the result would be invalid: %s. Nothing was changed."
              + " Revert the later changes that conflict with it first, or edit the configuration.",
          problem);
    }
    return INVALID_CONFIGURATION.exception(
        "Validation failed, nothing was changed: %s; use --force to apply the change anyway",
        problem);
  }

  /** Warns about the agents of new resources that another member lacks, and returns them. */
  Map<String, Reply.Missing> checkOtherMembers(LiveConnection connection, Element configuration) {
    ChangedResources parts = ChangedResources.of(Cibs.configuration(state.cib()), configuration);
    List<String> agents = MissingSoftware.agentsAdded(parts.before(), parts.after());
    String message =
        "warning: agent '%s' is not installed on %s (install it on every node that may run the resource)";
    Map<String, Reply.Missing> members =
        MissingSoftware.onOtherMembers(connection, state, agents, List.of(), unchecked -> {});
    members.forEach(
        (member, missing) ->
            missing.agents().forEach(agent -> warnings.accept(message.formatted(agent, member))));
    return members;
  }
}
