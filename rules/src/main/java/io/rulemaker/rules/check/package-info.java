/**
 * Checks custom policies before Drools compiles them. {@link
 * io.rulemaker.rules.check.PolicyChecker} parses a file with Drools' own parsers, reports mistakes
 * with their line and a remedy, and summarizes what the rules match and conclude. Nothing that a
 * policy names is run.
 *
 * <p>The checks are not a security boundary. Where a type is unknown, they report nothing and leave
 * the decision to the compiler.
 */
package io.rulemaker.rules.check;
