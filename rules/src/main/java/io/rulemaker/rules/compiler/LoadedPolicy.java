package io.rulemaker.rules.compiler;

import io.rulemaker.rules.check.PolicySummary;
import io.rulemaker.rules.fact.DecisionTime;
import io.rulemaker.rules.sandbox.SandboxClassLoader;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.drools.model.Model;

/**
 * A compiled policy together with its file name. Its classes are loaded on first use, by a class
 * loader of their own. Thread-safe.
 */
public final class LoadedPolicy {
  private final String file;
  private final PolicyArtifact artifact;
  private final Map<String, PolicySummary.Rule> byName = new HashMap<>();
  private ClassLoader loader;

  /** Wraps an artifact that has no problems. */
  public LoadedPolicy(String file, PolicyArtifact artifact) {
    this.file = file;
    this.artifact = artifact;
    summary().enabledRules().forEach(rule -> byName.put(rule.name(), rule));
  }

  public String file() {
    return file;
  }

  public PolicyArtifact artifact() {
    return artifact;
  }

  public PolicySummary summary() {
    return artifact.summary();
  }

  /** Returns whether any enabled rule matches facts of the given type. */
  public boolean matches(Class<?> fact) {
    return summary().matches(fact) || (fact == DecisionTime.class && artifact.program().hasDates());
  }

  /** Returns the enabled rule that has this name in the compiled model. */
  Optional<PolicySummary.Rule> rule(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Returns a new model. Building a knowledge base modifies it, so it can be used only once. */
  synchronized Model newModel() {
    if (loader == null) {
      loader = new SandboxClassLoader(file, artifact.program().classes());
    }
    String name = artifact.program().packageName() + "." + ModelGenerator.MODEL_CLASS;
    try {
      return (Model) loader.loadClass(name).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "Cannot load the compiled policy " + file, e.getCause() == null ? e : e.getCause());
    }
  }
}
