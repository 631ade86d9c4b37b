package io.rulemaker.rules.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Sets;
import com.google.common.graph.Traverser;
import io.rulemaker.rules.check.Diagnostic;
import io.rulemaker.rules.runtime.SkipMissingNumbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.drools.codegen.common.GeneratedFile;
import org.drools.compiler.builder.impl.KnowledgeBuilderConfigurationImpl;
import org.drools.compiler.lang.descr.CompositePackageDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.io.ByteArrayResource;
import org.drools.model.codegen.execmodel.ModelBuilderImpl;
import org.drools.model.codegen.execmodel.PackageModel;
import org.drools.model.codegen.execmodel.PackageSources;
import org.kie.internal.builder.KnowledgeBuilderConfiguration;
import org.kie.internal.builder.KnowledgeBuilderFactory;
import org.kie.internal.builder.conf.AccumulateFunctionOption;
import org.kie.internal.builder.conf.ExternaliseCanonicalModelLambdaOption;
import org.kie.internal.builder.conf.ParallelRulesBuildThresholdOption;
import org.kie.util.maven.support.ReleaseIdImpl;

/** Runs the Drools compiler, which translates a policy into the Java source of a rule model. */
record ModelGenerator(PackageDescr policy) {
  private static final String MODEL_SUFFIX = "OfPolicy";

  /** The simple name of the generated class that implements the model. */
  static final String MODEL_CLASS = "Rules" + MODEL_SUFFIX;

  static {
    // Drools compiles declared types itself. Make it use ECJ even if the JDK's compiler is present.
    System.setProperty("drools.dialect.java.compiler", "ECLIPSE");
  }

  /**
   * The output of Drools.
   *
   * @param sources the Java source of each file, by path
   * @param constraints the DRL text of each constraint, by its identifier in the sources
   */
  record Generated(Map<String, String> sources, Map<String, String> constraints) {}

  /** Generates the named rules, the rules that they extend, and all queries and declarations. */
  Generated generate(List<String> rules) throws Rejection {
    try {
      return run(rules);
    } catch (DroolsFailure failure) {
      throw new Rejection(locate(rules, failure));
    }
  }

  /** Finds the rule that causes a failure, because Drools reports few errors with a line. */
  private Diagnostic locate(List<String> rules, DroolsFailure failure) {
    BaseDescr scope =
        Stream.of(policy.getClassAndEnumDeclarationDescrs(), policy.getFunctions(), List.of(policy))
            .<BaseDescr>flatMap(List::stream)
            .findFirst()
            .orElseThrow();
    try {
      run(List.of());
      for (RuleDescr rule : policy.getRules()) {
        if (rules.contains(rule.getName())) {
          scope = rule;
          run(List.of(rule.getName()));
        }
      }
      return failure.in(policy);
    } catch (DroolsFailure smaller) {
      return smaller.in(scope);
    }
  }

  private Generated run(List<String> rules) throws DroolsFailure {
    CompositePackageDescr input = new CompositePackageDescr(new ByteArrayResource(), policy);
    input.setPreferredPkgUUID(MODEL_SUFFIX);
    Set<String> needed = withAncestors(rules);
    input.getRules().removeIf(rule -> rule.isRule() && !needed.contains(rule.getName()));
    Generated generated = new Generated(new TreeMap<>(), new HashMap<>());
    ModelBuilderImpl<PackageSources> builder =
        new ModelBuilderImpl<>(
            model -> collect(model, generated),
            configuration(),
            new ReleaseIdImpl("io.rulemaker:policy:1"),
            false);
    try {
      builder.buildPackages(List.of(input));
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      throw new DroolsFailure(e.getMessage() == null ? e.toString() : e.getMessage(), 0);
    }
    if (builder.hasErrors()) {
      var error = builder.getErrors().get(0);
      throw new DroolsFailure(error.getMessage(), Arrays.stream(error.getLines()).max().orElse(0));
    }
    return generated;
  }

  private Set<String> withAncestors(List<String> rules) {
    Multimap<String, String> parents = HashMultimap.create();
    policy.getRules().stream()
        .filter(RuleDescr::hasParent)
        .forEach(rule -> parents.put(rule.getName(), rule.getParentName()));
    return Sets.newHashSet(Traverser.<String>forGraph(parents::get).breadthFirst(rules));
  }

  private static KnowledgeBuilderConfigurationImpl configuration() {
    KnowledgeBuilderConfiguration configuration =
        KnowledgeBuilderFactory.newKnowledgeBuilderConfiguration(
            ModelGenerator.class.getClassLoader());
    // Keep each expression within the method of its rule, so that failures can be attributed.
    configuration.setOption(ExternaliseCanonicalModelLambdaOption.DISABLED);
    configuration.setOption(ParallelRulesBuildThresholdOption.get(-1));
    Map.of(
            "sum", new SkipMissingNumbers.Sum(),
            "average", new SkipMissingNumbers.Average(),
            "minN", new SkipMissingNumbers.Min(),
            "maxN", new SkipMissingNumbers.Max())
        .forEach(
            (name, function) ->
                configuration.setOption(AccumulateFunctionOption.get(name, function)));
    return configuration.as(KnowledgeBuilderConfigurationImpl.KEY);
  }

  private static PackageSources collect(PackageModel model, Generated into) {
    PackageSources sources = PackageSources.dumpSources(model);
    List<GeneratedFile> files = new ArrayList<>();
    sources.collectGeneratedFiles(files);
    files.forEach(
        file -> into.sources().put(file.relativePath(), new String(file.contents(), UTF_8)));
    model
        .getAllConstraintsMap()
        .forEach((id, about) -> into.constraints().put(id, about.getStringConstraint()));
    return sources;
  }

  /** An error that Drools reported or threw. */
  private static final class DroolsFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final int line;

    DroolsFailure(String message, int line) {
      super(String.valueOf(message), null, false, false);
      this.line = line;
    }

    /**
     * Converts this failure to a diagnostic. Its line is that of the constraint quoted in the
     * message, if there is one, and otherwise a line within {@code scope}.
     */
    Diagnostic in(BaseDescr scope) {
      int fallback = line > scope.getLine() && line <= scope.getEndLine() ? line : scope.getLine();
      return Rejection.quoting(
          Conditions.find(scope, ExprConstraintDescr.class).stream()
              .filter(constraint -> quotes(constraint.getExpression()))
              .map(BaseDescr::getLine)
              .findFirst()
              .orElse(fallback),
          getMessage());
    }

    /** Drools quotes a constraint in its own layout, and a binding without its variable. */
    private boolean quotes(String constraint) {
      String code = constraint.replaceAll("\\s", "").replaceFirst("^[$\\w]+:(?=.*\\()", "");
      return getMessage().replaceAll("\\s", "").contains(code);
    }
  }
}
