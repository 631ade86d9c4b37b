package io.rulemaker.rules.compiler;

import io.rulemaker.rules.check.CheckedPolicy;
import io.rulemaker.rules.check.Diagnostic;
import io.rulemaker.rules.check.ParsedPolicy;
import io.rulemaker.rules.check.PolicyChecker;
import io.rulemaker.rules.check.PolicySummary;
import io.rulemaker.rules.compiler.ModelGenerator.Generated;
import io.rulemaker.rules.compiler.PolicyArtifact.Program;
import io.rulemaker.rules.sandbox.BytecodeVerifier;
import io.rulemaker.rules.sandbox.EvaluationException;
import io.rulemaker.rules.sandbox.SyntaxGuard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;

/**
 * Compiles policies with Drools in this process. A policy passes through these steps, each of which
 * can reject it:
 *
 * <ol>
 *   <li>{@link PolicyChecker} and {@link SyntaxGuard} examine the syntax tree.
 *   <li>{@link DrlAdapter} edits the tree, and {@link ModelGenerator} has Drools generate Java.
 *   <li>{@link ModelAdapter} edits the Java source, and ECJ compiles it.
 *   <li>{@link BytecodeVerifier} checks the classes against the allow-list.
 *   <li>Drools builds a knowledge base from them, as a decision would.
 * </ol>
 */
public final class DroolsCompiler implements PolicyCompiler {
  private static final int PACKAGE_HASH_LENGTH = 32;

  private static final Set<String> STATEFUL_ATTRIBUTES =
      Set.of("activation-group", "agenda-group", "auto-focus", "lock-on-active", "no-loop");
  private static final Pattern STATEFUL_ACTION =
      Pattern.compile("\\b(insert|insertAsync|modify|update|delete|retract)\\s*\\(");

  /** Serializes compilations, because the Drools compiler keeps state in static fields. */
  private static final Object LOCK = new Object();

  @Override
  public List<PolicyArtifact> compile(List<String> texts) {
    synchronized (LOCK) {
      return texts.stream().map(DroolsCompiler::compile).toList();
    }
  }

  private static PolicyArtifact compile(String text) {
    try {
      CheckedPolicy checked = PolicyChecker.check(text, BuiltInSources.all().values());
      List<Diagnostic> problems =
          checked.problems().isEmpty()
              ? SyntaxGuard.check(checked.parsed().orElseThrow())
              : checked.problems();
      if (!problems.isEmpty()) {
        return new PolicyArtifact(problems, checked.warnings(), checked.summary(), null);
      }
      ParsedPolicy parsed = checked.parsed().orElseThrow();
      Program program = translate(parsed, checked.summary());
      PolicyArtifact artifact =
          new PolicyArtifact(List.of(), checked.warnings(), checked.summary(), program);

      tryToLoad(artifact);
      return artifact;
    } catch (Rejection rejection) {
      return PolicyArtifact.rejected(rejection.problems());
    } catch (StackOverflowError e) {
      return PolicyArtifact.rejected(1, "the policy is nested too deeply; split its expressions");
    } catch (RuntimeException | AssertionError e) {
      return PolicyArtifact.rejected(List.of(Rejection.quoting(1, e.toString())));
    }
  }

  private static Program translate(ParsedPolicy parsed, PolicySummary summary) throws Rejection {
    String packageName =
        "policy.p" + Fingerprints.of(parsed.text()).substring(0, PACKAGE_HASH_LENGTH);
    Map<String, String> names = new LinkedHashMap<>();
    summary.enabledRules().forEach(rule -> names.put(DrlAdapter.escape(rule.name()), rule.name()));
    if (names.isEmpty()) {
      return new Program(packageName, /* hasDates= */ false, /* incremental= */ true, Map.of());
    }
    PackageDescr policy = parsed.descriptor();
    boolean incremental = policy.getRules().stream().noneMatch(DroolsCompiler::isStateful);
    DrlAdapter.adapt(parsed, packageName);
    boolean hasDates = RuleDates.toConditions(policy);
    Generated generated = new ModelGenerator(policy).generate(List.copyOf(names.keySet()));
    JavaSources sources = new ModelAdapter(parsed, generated, names).adapt();
    Map<String, byte[]> classes = sources.compile();
    reject(
        BytecodeVerifier.verify(classes).stream()
            .map(
                bad ->
                    new Diagnostic(sources.policyLine(bad.className(), bad.line()), bad.message()))
            .toList());
    return new Program(packageName, hasDates, incremental, classes);
  }

  private static boolean isStateful(RuleDescr rule) {
    return rule.getAttributes().keySet().stream().anyMatch(STATEFUL_ATTRIBUTES::contains)
        || STATEFUL_ACTION
            .matcher(rule.getConsequence() + " " + rule.getNamedConsequences())
            .find();
  }

  /** Reports the errors that Drools finds only when it builds the network of the rules. */
  private static void tryToLoad(PolicyArtifact artifact) throws Rejection {
    LoadedPolicy policy = new LoadedPolicy("policy", artifact);
    Throwable failure = failureToLoad(policy, rule -> true);
    if (failure != null) {
      int line =
          artifact.summary().enabledRules().stream()
              .filter(rule -> failureToLoad(policy, rule::equals) != null)
              .map(PolicySummary.Rule::line)
              .findFirst()
              .orElse(1);
      String message = String.valueOf(failure.getMessage());
      throw new Rejection(
          failure instanceof EvaluationException
              ? new Diagnostic(line, message)
              : Rejection.quoting(line, message));
    }
  }

  private static Throwable failureToLoad(LoadedPolicy policy, Predicate<PolicySummary.Rule> rules) {
    try {
      new KnowledgeBaseBuilder().add(policy, rules).build();
      return null;
    } catch (RuntimeException | LinkageError e) {
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      return cause;
    }
  }

  private static void reject(List<Diagnostic> problems) throws Rejection {
    if (!problems.isEmpty()) {
      throw new Rejection(problems);
    }
  }
}
