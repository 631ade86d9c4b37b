package io.rulemaker.rules.compiler;

import io.rulemaker.rules.check.PolicySummary;
import io.rulemaker.rules.sandbox.JoinMeter;
import io.rulemaker.rules.sandbox.RuleSite;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.drools.model.Model;
import org.drools.model.Rule;
import org.drools.model.impl.ModelImpl;
import org.drools.modelcompiler.KieBaseBuilder;
import org.kie.api.KieBase;
import org.kie.api.conf.EventProcessingOption;

/** Combines rules of custom and built-in policies into a knowledge base in stream mode. */
public final class KnowledgeBaseBuilder {
  private final ModelImpl combined = new ModelImpl("policies");
  private final Map<String, RuleSite> sites = new HashMap<>();

  /** Adds the built-in rules whose names match a filter. */
  public KnowledgeBaseBuilder add(Model model, Predicate<String> ruleNames) {
    model.getTypeMetaDatas().forEach(combined::addTypeMetaData);
    model.getQueries().forEach(combined::addQuery);
    model.getRules().stream()
        .filter(rule -> ruleNames.test(rule.getName()))
        .forEach(combined::addRule);
    return this;
  }

  /** Adds the enabled rules of a custom policy that match a filter. */
  public KnowledgeBaseBuilder add(LoadedPolicy policy, Predicate<PolicySummary.Rule> rules) {
    if (policy.summary().enabledRules().stream().noneMatch(rules)) {
      return this;
    }
    String packageName = policy.artifact().program().packageName();
    Model model = policy.model();
    for (Rule rule : model.getRules()) {
      policy
          .rule(packageName, rule.getName())
          .map(known -> new RuleSite(policy.file(), known.line(), known.name()))
          .ifPresent(site -> sites.put(packageName + "/" + rule.getName(), site));
    }
    return add(model, name -> policy.rule(packageName, name).filter(rules).isPresent());
  }

  /** Builds the knowledge base. Joins in custom rules are charged to the evaluation budget. */
  public KieBase build() {
    KieBase base = KieBaseBuilder.createKieBaseFromModel(combined, EventProcessingOption.STREAM);
    JoinMeter.install(base, rule -> sites.get(rule.getPackageName() + "/" + rule.getName()));
    return base;
  }
}
