/**
 * Restricts a custom policy to matching facts and drawing valid conclusions.
 *
 * <ol>
 *   <li>{@link io.rulemaker.rules.sandbox.SyntaxGuard} rejects what would run while Drools compiles
 *       the policy.
 *   <li>{@link io.rulemaker.rules.sandbox.BytecodeVerifier} accepts the compiled classes only if
 *       they use nothing but the members listed in {@code allowed.txt}.
 *   <li>{@link io.rulemaker.rules.sandbox.SandboxClassLoader} verifies them again, and instruments
 *       them to charge their work to an {@link io.rulemaker.rules.sandbox.EvaluationBudget} and to
 *       validate what they insert.
 * </ol>
 *
 * <p>Some classes are public only because instrumented code calls them.
 */
package io.rulemaker.rules.sandbox;
