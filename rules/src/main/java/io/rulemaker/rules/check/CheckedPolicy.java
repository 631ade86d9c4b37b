package io.rulemaker.rules.check;

import java.util.List;
import java.util.Optional;

/**
 * The result of checking one policy file. Diagnostics are sorted by line.
 *
 * @param problems the errors that make the file unusable
 * @param warnings the findings about valid but suspicious rules
 * @param parsed the syntax trees; empty if the file has a syntax error
 * @param summary what the rules match and conclude; complete only if there are no problems
 */
public record CheckedPolicy(
    List<Diagnostic> problems,
    List<Diagnostic> warnings,
    Optional<ParsedPolicy> parsed,
    PolicySummary summary) {}
