package io.rulemaker.cli.lsp;

import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.check.CheckedPolicy;
import io.rulemaker.rules.check.ClusterNames;
import io.rulemaker.rules.check.Diagnostic;
import io.rulemaker.rules.check.PolicyChecker;
import io.rulemaker.rules.check.PolicySetChecker;
import io.rulemaker.rules.check.PolicySummary;
import io.rulemaker.rules.check.SplitBrainCheck;
import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.rules.compiler.PolicyArtifact;
import io.rulemaker.rules.compiler.PolicyCompiler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.Range;

/**
 * An error or warning of {@code policy check}, located in a document. The checker reports only a
 * line, so the range is the text on that line that the message quotes.
 *
 * @param fix the text to replace the range with; null if the message suggests none
 */
record Finding(Range range, DiagnosticSeverity severity, String message, String fix) {
  private static final Pattern QUOTED = Pattern.compile("(?<!\\w)'(.+?)'(?!\\w)");
  private static final Pattern SUGGESTION = Pattern.compile("; did you mean '(.+)'$");
  private static final Pattern SUBJECT =
      Pattern.compile("^(rule|query|function) '|^'[^']+' has no ");
  private static final String FILE = "policy";

  /** Returns what the checker finds. It only parses the text, and runs no code of the policy. */
  static List<Finding> ofChecker(Document document, ClusterNames names) {
    CheckedPolicy policy = PolicyChecker.check(document.text, BuiltInTexts.all().values());
    return of(document, policy.problems(), policy.warnings(), policy.summary(), names);
  }

  /** Returns all findings of {@code policy check}, including those of the compiler. */
  static List<Finding> ofCompiler(Document document, PolicyCompiler compiler, ClusterNames names) {
    PolicyArtifact policy = compiler.compile(List.of(document.text)).get(0);
    return of(document, policy.problems(), policy.warnings(), policy.summary(), names);
  }

  private static List<Finding> of(
      Document document,
      List<Diagnostic> problems,
      List<Diagnostic> warnings,
      PolicySummary summary,
      ClusterNames names) {
    List<Diagnostic> errors = new ArrayList<>(problems);
    if (errors.isEmpty()) {
      for (String problem : PolicySetChecker.problems(Map.of(FILE, summary))) {
        String[] parts = problem.split(":", 3);
        errors.add(new Diagnostic(Integer.parseInt(parts[1]), parts[2].strip()));
      }
    }
    if (errors.isEmpty()) {
      errors.addAll(SplitBrainCheck.problems(summary));
    }
    List<Diagnostic> unknown = summary == null ? List.of() : names.check(summary);
    return Stream.concat(
            errors.stream().map(each -> locate(document, each, DiagnosticSeverity.Error)),
            Stream.concat(warnings.stream(), unknown.stream())
                .map(each -> locate(document, each, DiagnosticSeverity.Warning)))
        .toList();
  }

  private static Finding locate(Document document, Diagnostic found, DiagnosticSeverity severity) {
    int number = document.clamp(found.line() - 1);
    String line = document.line(number);
    String message = found.message();
    Matcher suggestion = SUGGESTION.matcher(message);
    String fix = suggestion.find() ? suggestion.group(1) : null;
    List<String> quoted =
        new ArrayList<>(
            QUOTED
                .matcher(message.split("; ", 2)[0])
                .results()
                .map(each -> each.group(1))
                .toList());
    // The subject of the message, such as the type that lacks a field, precedes the mistake.
    int from = 0;
    if (quoted.size() > 1 && SUBJECT.matcher(message).find()) {
      String subject = quoted.remove(0);
      from = line.contains(subject) ? line.indexOf(subject) + subject.length() : 0;
    }
    if (fix != null) {
      quoted.sort(Comparator.comparingInt(each -> distance(each, fix)));
    }
    for (String text : quoted) {
      int start = find(line, text, from);
      if (start >= 0) {
        String word = fix == null || fix.contains(".") ? text : closestPart(text, fix);
        start += text.indexOf(word);
        Range range = Document.range(number, start, start + word.length());
        return new Finding(range, severity, message, text.equals(quoted.get(0)) ? fix : null);
      }
    }
    int indent = line.length() - line.stripLeading().length();
    return new Finding(Document.range(number, indent, line.length()), severity, message, null);
  }

  private static int distance(String a, String b) {
    return WordSuggester.distance(a.toLowerCase(Locale.ROOT), b.toLowerCase(Locale.ROOT));
  }

  /** Returns the part of a qualified name that a simple name corrects. */
  private static String closestPart(String text, String fix) {
    return text.matches("\\w+(\\.\\w+)++")
        ? List.of(text.split("\\.")).stream()
            .min(Comparator.comparingInt(part -> distance(part, fix)))
            .orElseThrow()
        : text;
  }

  /** Returns the column of a whole word, preferably in code and after {@code from}; or -1. */
  private static int find(String line, String text, int from) {
    String word =
        (Character.isJavaIdentifierPart(text.charAt(0)) ? "(?<![\\w$])" : "")
            + Pattern.quote(text)
            + (Character.isJavaIdentifierPart(text.charAt(text.length() - 1)) ? "(?![\\w$])" : "");
    return Pattern.compile(word)
        .matcher(line)
        .results()
        .limit(100)
        .map(MatchResult::start)
        .min(
            Comparator.comparing((Integer start) -> start < from)
                .thenComparing(
                    start -> line.chars().limit(start).filter(c -> c == '"').count() % 2))
        .orElse(-1);
  }

  org.eclipse.lsp4j.Diagnostic toDiagnostic() {
    return new org.eclipse.lsp4j.Diagnostic(range, message, severity, "rulemaker");
  }
}
