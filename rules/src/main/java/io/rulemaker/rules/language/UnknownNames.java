package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Syntax.Name;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Builds error messages for unknown names. */
final class UnknownNames {
  private UnknownNames() {}

  static Refusal refused(Name name, Scope scope) {
    String word = name.name();
    if (word.equals("INFINITY")) {
      return new Refusal(
          name.line(), "'INFINITY' is not defined in policies; write 1000000 or -1000000");
    }
    if (scope.isOutOfScope(word)) {
      return new Refusal(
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
        return new Refusal(
            name.line(),
            "'"
                + subject.raw().getSimpleName()
                + "' has no field '"
                + word
                + "'; "
                + suggestEnumConstant(subject.raw(), word)
                    .orElseGet(
                        () ->
                            WordSuggester.proposal(
                                ForeignSyntax.name(word),
                                names,
                                "available fields: "
                                    + String.join(", ", components)
                                    + "; strings must be quoted")));
      }
    }
    return new Refusal(
        name.line(),
        "undefined variable '"
            + word
            + "'; "
            + WordSuggester.proposal(
                word,
                names,
                word.startsWith("$")
                    ? "bind it in a condition, such as ConfiguredResource( " + word + " : id )"
                    : "strings must be quoted"));
  }

  /**
   * Suggests the qualified name if the word is an enum constant of one of the record's components.
   */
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
