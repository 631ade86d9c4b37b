package io.rulemaker.cli.lsp;

import io.rulemaker.common.BundledFiles;
import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.check.ClusterNames;
import io.rulemaker.rules.check.Cursor;
import io.rulemaker.rules.check.NameKind;
import io.rulemaker.rules.check.Vocabulary;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CompletionItemKind;

/**
 * Lists the words that fit at a position, with their documentation from the vocabulary reference.
 */
final class Completions {
  /**
   * A word that an editor can insert.
   *
   * @param detail a short note to show next to the word
   * @param documentation Markdown; empty if there is none
   */
  record Word(String label, CompletionItemKind kind, String detail, String documentation) {}

  /** The section of the reference for each type, by its simple name. */
  private final Map<String, String> sections = new HashMap<>();

  private final List<Word> functions;

  /** The built-in rules. The detail of each is its package. */
  private final List<Word> rules;

  Completions() {
    for (String section : BundledFiles.text(Completions.class, "vocabulary.md").split("\n### ")) {
      String[] parts = section.split("\n", 2);
      sections.put(parts[0], parts[1].split("\n## ", 2)[0].strip());
    }
    functions =
        BundledFiles.rows(Completions.class, "functions.txt").stream()
            .map(line -> line.split(" \\| ", 2))
            .map(parts -> new Word(parts[0], CompletionItemKind.Function, "function", parts[1]))
            .toList();
    rules =
        BuiltInTexts.all().entrySet().stream()
            .flatMap(file -> rules(new PolicySource(file.getKey(), file.getValue())))
            .toList();
  }

  private static Stream<Word> rules(PolicySource file) {
    String packageName = file.packageName();
    return file.ruleNames().stream()
        .map(
            name -> {
              String rest = file.text().substring(file.text().indexOf("rule \"" + name + "\""));
              String text =
                  "A built-in rule in `%s`. To override it, write `package %s;`.\n\n```\n%s\nend\n```"
                      .formatted(file.file(), packageName, rest.split("\nend\\b", 2)[0]);
              return new Word(name, CompletionItemKind.Reference, packageName, text);
            });
  }

  /** Returns the words that fit at a position in a policy. */
  Stream<Word> at(Cursor cursor, String policy, Supplier<ClusterNames> cluster) {
    Class<?> type = cursor.type();
    return switch (cursor.place()) {
      case NONE -> Stream.of();
      case NAME -> {
        NameKind kind = cursor.names().orElseThrow();
        yield cluster.get().of(kind).stream()
            .map(name -> new Word(name, CompletionItemKind.Value, kind.term(), ""));
      }
      case ACCUMULATE_FUNCTION ->
          Cursor.ACCUMULATE_FUNCTIONS.stream()
              .map(name -> new Word(name, CompletionItemKind.Function, "accumulate function", ""));
      case RULE_NAME -> {
        List<Word> own = rulesInPackageOf(policy);
        yield (own.isEmpty() ? rules : own).stream();
      }
      case PATTERN ->
          types(policy, Stream.concat(Vocabulary.FACTS.stream(), Vocabulary.PLACING.stream()), "");
      case CONCLUSION -> types(policy, Vocabulary.CONCLUSION_TYPES.stream(), "new ");
      case CONSTRAINT ->
          Stream.concat(fields(type), expressions(cursor))
              .filter(word -> !word.label.equals("insertLogical"));
      case ENUM_VALUE -> constants(type, type.getSimpleName() + ".");
      case STATIC_MEMBER -> type.isEnum() ? constants(type, "") : methods(type, true);
      case MEMBER -> type == null ? Stream.of() : Stream.concat(fields(type), methods(type, false));
      case EXPRESSION -> expressions(cursor);
    };
  }

  /** Returns the documented word at a position in a policy. */
  Optional<Word> describe(Cursor cursor, String policy) {
    String label = policy.substring(cursor.start(), cursor.end());
    Class<?> type =
        cursor.place() == Cursor.Place.NONE || cursor.place() == Cursor.Place.NAME
            ? null
            : Vocabulary.find(label);
    return Stream.concat(
            at(cursor, policy, ClusterNames::new), Stream.ofNullable(type).map(this::type))
        .filter(word -> word.label.equals(label) && !word.documentation.isEmpty())
        .findFirst();
  }

  private List<Word> rulesInPackageOf(String policy) {
    String packageName = new PolicySource("", policy).packageName();
    return rules.stream().filter(rule -> rule.detail.equals(packageName)).toList();
  }

  /** Returns the usual types, and for an override those that follow a prefix in built-in rules. */
  private Stream<Word> types(String policy, Stream<Class<? extends Record>> usual, String prefix) {
    String builtIn =
        rulesInPackageOf(policy).stream().map(Word::documentation).collect(Collectors.joining());
    Stream<Class<? extends Record>> overriding =
        sections.keySet().stream()
            .sorted()
            .filter(name -> builtIn.contains(" " + prefix + name + "("))
            .flatMap(name -> Vocabulary.ofBuiltInRules(name).stream());
    if (!builtIn.isEmpty()) {
      // Other conclusions have no effect in a built-in package.
      usual =
          prefix.isEmpty() ? Stream.concat(usual, Vocabulary.OVERRIDE_FACTS.stream()) : Stream.of();
    }
    return Stream.concat(usual, overriding).distinct().map(this::type);
  }

  private Word type(Class<?> type) {
    String name = type.getSimpleName();
    if (type.isEnum()) {
      return new Word(name, CompletionItemKind.Enum, "enum", describeEnum(type));
    }
    String fields = fields(type).map(Word::label).collect(Collectors.joining(", ", "( ", " )"));
    return new Word(name, CompletionItemKind.Class, fields, sections.getOrDefault(name, ""));
  }

  private static String describeEnum(Class<?> type) {
    return Stream.of(type.getEnumConstants())
        .map(each -> "`" + ((Enum<?>) each).name() + "`")
        .collect(Collectors.joining(", ", "`" + type.getSimpleName() + "` is one of ", "."));
  }

  private Stream<Word> expressions(Cursor cursor) {
    return Stream.concat(
        cursor.variables().stream()
            .map(name -> new Word(name, CompletionItemKind.Variable, "variable", "")),
        functions.stream());
  }

  private Stream<Word> fields(Class<?> type) {
    return lines(type)
        .dropWhile(line -> !line.startsWith("|---"))
        .filter(line -> line.startsWith("| "))
        .map(row -> row.substring(2, row.length() - 2).split(" \\| ", 3))
        .map(
            cells ->
                new Word(
                    cells[0],
                    CompletionItemKind.Field,
                    cells[1],
                    "`%s.%s` (%s): %s"
                        .formatted(type.getSimpleName(), cells[0], cells[1], cells[2])));
  }

  private static Stream<Word> constants(Class<?> type, String prefix) {
    return Stream.of(type.getEnumConstants())
        .map(each -> prefix + ((Enum<?>) each).name())
        .map(name -> new Word(name, CompletionItemKind.EnumMember, "constant", describeEnum(type)));
  }

  /** Returns the documented factory methods of a conclusion, or its options. */
  private Stream<Word> methods(Class<?> type, boolean factories) {
    return Stream.of(type.getMethods())
        .filter(method -> Modifier.isStatic(method.getModifiers()) == factories)
        .map(Method::getName)
        .distinct()
        .sorted()
        .flatMap(
            name ->
                lines(type)
                    .filter(line -> line.matches("`\\w*\\." + name + "\\(.*"))
                    .limit(1)
                    .map(line -> new Word(name, CompletionItemKind.Method, "method", line)));
  }

  private Stream<String> lines(Class<?> type) {
    return sections.getOrDefault(type.getSimpleName(), "").lines();
  }
}
