package io.rulemaker.rules.compiler;

import io.rulemaker.rules.check.PolicySummary;
import io.rulemaker.rules.sandbox.RuleSite;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.drools.model.Consequence;
import org.drools.model.Model;
import org.drools.model.Query;
import org.drools.model.Rule;
import org.drools.model.Variable;
import org.drools.model.View;
import org.drools.model.impl.ModelImpl;
import org.drools.modelcompiler.KieBaseBuilder;
import org.kie.api.KieBase;
import org.kie.api.conf.EventProcessingOption;

/**
 * Combines rules of custom and built-in policies into a knowledge base in stream mode.
 *
 * <p>All rules are moved to one Drools package. Drools builds the network of the first package at
 * once, but adds each further package with its algorithm for changing a live network, which fails
 * for some valid rules. With one package, a set of files is built in the same way as a single file.
 */
public final class KnowledgeBaseBuilder {
  private static final String PACKAGE = "policies";
  private static final String ORIGIN = "origin";

  private final ModelImpl combined = new ModelImpl(PACKAGE);
  private final Set<String> programs = new HashSet<>();
  private final Set<String> names = new HashSet<>();

  /** Adds the built-in rules whose names match a filter. */
  public KnowledgeBaseBuilder add(Model model, Predicate<String> ruleNames) {
    addDeclarations(model);
    for (Rule rule : model.getRules()) {
      if (ruleNames.test(rule.getName())) {
        addRule(rule, new RuleSite(rule.getPackage(), 0, rule.getName()));
      }
    }
    return this;
  }

  /**
   * Adds the enabled rules of a custom policy that match a filter. Skips a file with the same text
   * as an earlier one, because it has the same classes and draws the same conclusions.
   */
  public KnowledgeBaseBuilder add(LoadedPolicy policy, Predicate<PolicySummary.Rule> rules) {
    if (policy.summary().enabledRules().stream().noneMatch(rules)
        || !programs.add(policy.artifact().program().packageName())) {
      return this;
    }
    Model model = policy.newModel();
    addDeclarations(model);
    JoinConstraints joins = new JoinConstraints(model.getQueries());
    for (Rule rule : model.getRules()) {
      PolicySummary.Rule known = policy.rule(rule.getName()).filter(rules).orElse(null);
      if (known != null) {
        RuleSite site = new RuleSite(policy.file(), known.line(), known.name());
        joins.addTo(rule, site);
        addRule(rule, site);
      }
    }
    return this;
  }

  private void addDeclarations(Model model) {
    model.getTypeMetaDatas().forEach(combined::addTypeMetaData);
    model.getQueries().forEach(query -> combined.addQuery(new MovedQuery(query)));
  }

  /** Adds a rule under a name that is unique in the knowledge base. */
  private void addRule(Rule rule, RuleSite origin) {
    String name = rule.getName();
    for (int copy = 2; !names.add(name); copy++) {
      name = rule.getName() + " (" + copy + ")";
    }
    combined.addRule(new MovedRule(rule, name, origin));
  }

  /** Builds the knowledge base. Joins in custom rules are charged to the evaluation budget. */
  public KieBase build() {
    return KieBaseBuilder.createKieBaseFromModel(combined, EventProcessingOption.STREAM);
  }

  /** Returns the file (or built-in package) and name of a rule in a base that this class built. */
  public static RuleSite origin(org.kie.api.definition.rule.Rule rule) {
    return (RuleSite) rule.getMetaData().get(ORIGIN);
  }

  private record MovedRule(Rule rule, String name, RuleSite origin) implements Rule {
    @Override
    public String getPackage() {
      return PACKAGE;
    }

    @Override
    public String getName() {
      return name;
    }

    @Override
    public Map<String, Object> getMetaData() {
      return Map.of(ORIGIN, origin);
    }

    @Override
    public Object getMetaData(String key) {
      return getMetaData().get(key);
    }

    @Override
    public View getView() {
      return rule.getView();
    }

    @Override
    public Consequence getDefaultConsequence() {
      return rule.getDefaultConsequence();
    }

    @Override
    public Map<String, Consequence> getConsequences() {
      return rule.getConsequences();
    }

    @Override
    public <T> T getAttribute(Attribute<T> attribute) {
      return rule.getAttribute(attribute);
    }

    @Override
    public String getUnit() {
      return rule.getUnit();
    }
  }

  /** A query, whose name the compiler has already qualified with its file. */
  private record MovedQuery(Query query) implements Query {
    @Override
    public String getPackage() {
      return PACKAGE;
    }

    @Override
    public String getName() {
      return query.getName();
    }

    @Override
    public View getView() {
      return query.getView();
    }

    @Override
    public Variable<?>[] getArguments() {
      return query.getArguments();
    }
  }
}
