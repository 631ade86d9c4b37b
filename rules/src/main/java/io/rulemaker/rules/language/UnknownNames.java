package io.rulemaker.rules.language;

import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.rules.language.Syntax.Name;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Builds error messages for unknown names. */
final class UnknownNames {
  private UnknownNames() {}

  static Diagnostic diagnose(Name name, Scope scope) {
    String word = name.name();
    if (word.equals("INFINITY")) {
      return new Diagnostic(
          name.line(), "'INFINITY' is not defined in policies; write 1000000 or -1000000");
    }
    if (scope.isOutOfScope(word)) {
      return new Diagnostic(
          name.line(),
          "variable '"
              + word
              + "' is only visible inside the 'not', 'exists' or 'accumulate' that binds it;"
              + " bind it outside");
    }
    List<String> names = new ArrayList<>(scope.names());
    if (scope.subject() != null && !word.startsWith("$")) {
      Type subject = scope.subject().in(new Frame()).type();
      if (subject.raw().isRecord()) {
        List<String> components = TypeResolver.components(subject.raw());
        names.addAll(components);
        String fields =
            "available fields: " + String.join(", ", components) + "; strings must be quoted";
        String remedy =
            suggestEnumConstant(subject.raw(), word)
                .orElseGet(() -> WordSuggester.proposal(ForeignSyntax.name(word), names, fields));
        return new Diagnostic(
            name.line(),
            "'%s' has no field '%s'; %s".formatted(subject.raw().getSimpleName(), word, remedy));
      }
    }
    String fallback =
        word.startsWith("$")
            ? "bind it in a condition, such as ConfiguredResource( " + word + " : id )"
            : "strings must be quoted";
    String remedy = WordSuggester.proposal(word, names, fallback);
    return new Diagnostic(name.line(), "undefined variable '" + word + "'; " + remedy);
  }

  /** Suggests the qualified name if the word is a constant of one of the record's enum fields. */
  private static Optional<String> suggestEnumConstant(Class<?> record, String word) {
    return Arrays.stream(record.getRecordComponents())
        .map(RecordComponent::getType)
        .filter(Class::isEnum)
        .filter(
            type -> Arrays.stream(type.getEnumConstants()).anyMatch(c -> c.toString().equals(word)))
        .map(type -> "did you mean '" + type.getSimpleName() + "." + word + "'")
        .findFirst();
  }
}
