package io.rulemaker.scenarios.replay;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.crmsh.AgentProviders;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.TimeoutCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Loads the configuration and the policies that a scenario refers to. */
public final class ScenarioInput {
  private ScenarioInput() {}

  /**
   * Like {@link ScenarioReader#read(Path, Consumer)}, but an error also lists the unknown names in
   * the valid steps.
   */
  public static Scenario read(Path file, Consumer<Path> references) throws ScenarioException {
    try {
      return ScenarioReader.read(file, references);
    } catch (ScenarioException e) {
      throw withUnknownNames(e);
    }
  }

  /** Adds the unknown names in the valid part of a scenario to the error about the rest. */
  public static ScenarioException withUnknownNames(ScenarioException error) {
    Scenario valid = error.validPart().orElse(null);
    if (valid == null) {
      return error;
    }
    KnownNames names = new KnownNames();
    try {
      ClusterSnapshot snapshot = new ClusterSnapshot(cib(valid.clusterName(), valid.cluster()), 0);
      names.addAll(new Scheduler(PolicySet.builtIn()).observe(snapshot));
    } catch (ScenarioException e) {
      return new ScenarioException(error.getMessage() + "\n" + e.getMessage(), error);
    }
    return UnknownNames.addTo(error, valid.file(), valid.steps(), names);
  }

  /**
   * Loads a configuration and upgrades its schema. Parses {@code inline}, or reads the file {@code
   * name} if {@code inline} is null.
   */
  public static Element cib(String name, String inline) throws ScenarioException {
    return cib(name, inline, warning -> {});
  }

  /** Like {@link #cib(String, String)}, and reports the lines that may be lost commands. */
  static Element cib(String name, String inline, Consumer<String> warnings)
      throws ScenarioException {
    try {
      Element document =
          inline == null
              ? ClusterReader.read(
                  Path.of(name), Status.NONE, AgentProviders.NONE_INSTALLED, warnings)
              : ClusterReader.parse(inline, name, Status.NONE, warnings);
      SchemaUpgrade.upgrade(document, notice -> {});
      List<String> errors = TimeoutCheck.errors(document, LossDetection.MIN_MS);
      if (!errors.isEmpty()) {
        throw new ScenarioException(name + ": " + errors.get(0), null);
      }
      return document;
    } catch (CibException e) {
      String message = e.getMessage();
      throw new ScenarioException(message.contains(name) ? message : name + ": " + message, e);
    }
  }

  /** Returns the built-in policies together with those of a scenario. */
  public static PolicySet policies(Scenario scenario) throws ScenarioException {
    return compile(sources(scenario));
  }

  static PolicySet compile(List<PolicySource> sources) throws ScenarioException {
    try {
      return PolicySet.of(sources);
    } catch (PolicyException e) {
      throw new ScenarioException(e.report(), e);
    }
  }

  /** Reads the custom policies of a scenario without compiling them. */
  public static List<PolicySource> sources(Scenario scenario) throws ScenarioException {
    return sources(scenario, scenario.policies());
  }

  /** Like {@link #sources(Scenario)}, with other files, which are relative to the scenario. */
  static List<PolicySource> sources(Scenario scenario, List<String> files)
      throws ScenarioException {
    List<Path> paths =
        files.stream()
            .map(Path.of(scenario.file()).toAbsolutePath()::resolveSibling)
            .map(Path::normalize)
            .toList();
    try {
      return PolicySource.replace(scenario.inlinePolicies(), PolicySource.read(paths));
    } catch (PolicyException unreadable) {
      try {
        compile(PolicySource.readable(paths));
      } catch (ScenarioException invalid) {
        unreadable.addSuppressed(invalid);
        throw new ScenarioException(unreadable.report() + "\n" + invalid.getMessage(), unreadable);
      }
      throw new ScenarioException(unreadable.report(), unreadable);
    }
  }
}
