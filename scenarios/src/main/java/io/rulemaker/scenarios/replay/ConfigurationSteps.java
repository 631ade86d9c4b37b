package io.rulemaker.scenarios.replay;

import static com.google.common.base.Strings.emptyToNull;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.MoveTarget;
import io.rulemaker.membership.Command;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.StepAction.Ban;
import io.rulemaker.scenarios.StepAction.Clear;
import io.rulemaker.scenarios.StepAction.Configure;
import io.rulemaker.scenarios.StepAction.Move;
import io.rulemaker.scenarios.StepAction.SetMeta;
import io.rulemaker.scenarios.StepAction.SetNodeAttribute;
import io.rulemaker.scenarios.StepAction.SetParameters;
import io.rulemaker.scenarios.StepAction.SetProperties;
import io.rulemaker.scenarios.StepAction.UsePolicies;
import io.rulemaker.scenarios.replay.StepRunner.InapplicableStepException;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.SimulatedPolicies;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Applies the step actions that change the configuration. */
record ConfigurationSteps(ReplayedCluster cluster, Scenario scenario, Consumer<String> happened) {
  void run(StepAction action) throws EditException, ScenarioException, InapplicableStepException {
    if (action instanceof Configure a) {
      replace(a.document());
      return;
    }
    if (action instanceof UsePolicies a) {
      usePolicies(a.files());
      return;
    }
    ConfigurationEdit edit = new ConfigurationEdit(cluster.cib());
    String description = apply(edit, action);
    change(edit.result(), description);
  }

  private void usePolicies(List<String> names) throws ScenarioException {
    List<PolicySource> fromCommandLine = new ArrayList<>(cluster.virtual().policies().sources());
    fromCommandLine.removeAll(ScenarioInput.sources(scenario));
    List<PolicySource> files =
        PolicySource.replace(ScenarioInput.sources(scenario, names), fromCommandLine);
    ScenarioInput.compile(files);
    SimulatedPolicies installed = cluster.virtual().simulatedPolicies();
    installed.files().forEach(old -> installed.remove(old.file()));
    files.forEach(installed::install);
    Element configuration = cluster.cib().child("configuration").copy();
    if (ConfiguredPolicies.removeReplaced(configuration, files)) {
      change(configuration, "loaded policies replaced by files");
    }
    happened.accept("the policy files are now " + names);
    cluster.virtual().notifyPoliciesChanged();
  }

  /** Replaces the configuration with an inline one, or with the content of the named file. */
  private void replace(String document) throws ScenarioException {
    String source = ScenarioReader.isDocument(document) ? "" : " by " + document;
    change(read(document).child("configuration"), "configuration replaced" + source);
  }

  private Element read(String document) throws ScenarioException {
    if (ScenarioReader.isDocument(document)) {
      return ScenarioInput.cib(scenario.file(), document);
    }
    Path file = Path.of(scenario.file()).toAbsolutePath().resolveSibling(document);
    return ScenarioInput.cib(file.toString(), null);
  }

  /** Returns the CIB of the first 'configure' step that defines a resource. */
  Optional<Element> findDefinition(String resource) throws ScenarioException {
    for (Scenario.Step step : scenario.steps()) {
      for (StepAction action : step.actions()) {
        if (action instanceof Configure a) {
          Element cib = read(a.document());
          if (CibQueries.isConfigured(cib, resource)) {
            return Optional.of(cib);
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Applies an action to the configuration edit and returns a description of the change. */
  private String apply(ConfigurationEdit edit, StepAction action)
      throws EditException, InapplicableStepException {
    if (action instanceof SetNodeAttribute a) {
      for (String node : a.nodes()) {
        edit.nodeAttribute(node, a.name(), emptyToNull(a.value()));
      }
      return String.join(", ", a.nodes()) + ": " + a.name() + "=" + a.value();
    }
    if (action instanceof Move a) {
      if (a.node() != null) {
        edit.move(a.resource(), a.node());
        return a.resource() + " moved to " + a.node();
      }
      return banFromCurrent(edit, a.resource());
    }
    if (action instanceof Ban a) {
      edit.ban(a.resource(), banTarget(a));
      return a.resource() + " banned from " + a.node();
    }
    if (action instanceof Clear a) {
      edit.clear(a.resource(), null);
      return "moves and bans of " + a.resource() + " cleared";
    }
    if (action instanceof SetMeta a) {
      for (String resource : a.resources()) {
        edit.meta(resource, a.name(), emptyToNull(a.value()));
      }
      return String.join(", ", a.resources()) + ": " + a.name() + "=" + a.value();
    }
    if (action instanceof SetParameters a) {
      for (Map.Entry<String, String> parameter : a.parameters().entrySet()) {
        edit.parameter(a.resource(), parameter.getKey(), emptyToNull(parameter.getValue()));
      }
      return a.resource() + ": parameters " + a.parameters();
    }
    if (action instanceof SetProperties a) {
      a.properties().forEach((name, value) -> edit.property(name, emptyToNull(value)));
      return "cluster options " + a.properties();
    }
    throw new IllegalArgumentException("Unsupported action: " + action);
  }

  /** Returns the target of a ban. The expiry time is computed from the leader's wall clock. */
  private MoveTarget banTarget(Ban ban) {
    if (ban.lifetimeMs() == 0) {
      return MoveTarget.on(ban.node());
    }
    long nowMs = cluster.virtual().machine(cluster.state().node()).wallMs();
    return MoveTarget.until(ban.node(), Instant.ofEpochMilli(nowMs + ban.lifetimeMs()));
  }

  private String banFromCurrent(ConfigurationEdit edit, String resource)
      throws EditException, InapplicableStepException {
    List<String> primitives = CibQueries.primitives(cluster.cib(), resource);
    Set<String> nodes = cluster.virtual().actualState().nodesOf(primitives.get(0));
    if (nodes.isEmpty()) {
      throw new InapplicableStepException(
          "resource '" + resource + "' is not running; specify the target node with 'to'");
    }
    for (String node : nodes) {
      edit.ban(resource, node);
    }
    return resource + " moved away from " + String.join(", ", nodes);
  }

  private void change(Element configuration, String what) {
    happened.accept(what);
    ConfiguredPolicies.removeReplaced(configuration, cluster.virtual().simulatedPolicies().files());
    cluster.ask(new Command.ChangeConfiguration(null, configuration, what, "replay"));
  }
}
