package io.rulemaker.harness.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.check.Questions;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.observe.NodeJoining;
import io.rulemaker.rules.observe.UnfencedNodeState;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that {@code docs/reference/vocabulary.md} and the schema of policy tests match the
 * vocabulary records. {@code -Drulemaker.docs.rewrite=true} regenerates both from the signatures
 * and Javadoc.
 */
class VocabularyReferenceTest {
  private static final Path REFERENCE = Path.of("../docs/reference/vocabulary.md");
  private static final Path SOURCES = Path.of("../rules/src/main/java");

  private static final Pattern COMMENT =
      Pattern.compile("/\\*\\*(.*?)\\*/\\s*(?:@.*?\\n)*", Pattern.DOTALL);

  @Test
  void referenceMatchesRecordDefinitions() throws IOException {
    String reference = reference();
    assertGenerated(REFERENCE, reference);
    assertGenerated(
        Path.of("../scenarios/policy-test.schema.json"), PolicyTestSchema.of(reference));
  }

  private static void assertGenerated(Path file, String expected) throws IOException {
    if (Boolean.getBoolean("rulemaker.docs.rewrite")) {
      Files.writeString(file, expected);
    }
    assertTrue(
        expected.equals(Files.readString(file)),
        file + " is out of date. Run this test with -Drulemaker.docs.rewrite=true.");
  }

  @Test
  void policyGuideListsEveryBuiltInRuleFile() throws IOException {
    String guide = Files.readString(REFERENCE.resolveSibling("policies.md"));
    String named =
        Pattern.compile("\\? \\| `(.*)` \\|")
            .matcher(guide)
            .results()
            .flatMap(row -> Arrays.stream(row.group(1).split("` `")))
            .sorted()
            .collect(Collectors.joining("\n"));
    String files =
        BuiltInTexts.all().keySet().stream()
            .map(file -> file.replaceAll(".*/|\\.drl", ""))
            .sorted()
            .collect(Collectors.joining("\n"));
    assertEquals(files, named);
  }

  private static String reference() throws IOException {
    StringBuilder text =
        new StringBuilder(
            """
            # Vocabulary of policies

            This page lists the facts that [policies](policies.md) match and the conclusions that they \
            draw. None of them needs an import. It is generated from the records in `rules/`.

            ## What rules match

            """);
    for (Class<? extends Record> fact : Vocabulary.FACTS) {
      append(text, fact, false);
    }
    for (Class<? extends Record> fact : Vocabulary.OVERRIDE_FACTS) {
      append(text, fact, false);
    }

    text.append("## What rules conclude\n\n");
    for (Class<? extends Record> demand : Vocabulary.CONCLUSION_TYPES) {
      append(text, demand, true);
    }
    Set<Class<?>> listed = new HashSet<>(Vocabulary.FACTS);
    listed.addAll(Vocabulary.CONCLUSION_TYPES);
    StringBuilder types = new StringBuilder();
    text.append(
        """
        ## Types for overrides

        Only [overrides](policies.md#change-a-built-in-rule) can use these types. The scheduler \
        presents one of the following facts at a time, with a [`Subject`](#subject), and reads only \
        the conclusions in its row. The packages are in `io.rulemaker.policies`.

        | package | fact | fields of `Subject` | conclusions |
        |---|---|---|---|
        """);
    Map<String, Set<String>> rows = new TreeMap<>();
    for (String file : BuiltInTexts.all().values()) {
      String phase = file.substring(0, file.indexOf(';')).replaceAll(".*\\.", "");
      for (String rule : phase.equals("control") ? new String[0] : file.split("\nrule ")) {
        List<Class<? extends Record>> concluded = find("insertLogical\\(\\s*(?:new )?(\\w+)", rule);
        for (Class<? extends Record> type : find("\\b([A-Z]\\w+)(?:\\.\\w+)?\\(", rule)) {
          if (listed.add(type)) {
            append(types, type, concluded.contains(type));
          }
          List<String> fields = Questions.SUBJECT_FIELDS.get(type.getSimpleName());
          if (fields != null) {
            String row =
                "| %s | %s | %s | "
                    .formatted(
                        phase, link(type), fields.isEmpty() ? "none" : String.join(", ", fields));
            concluded.forEach(
                each -> rows.computeIfAbsent(row, any -> new TreeSet<>()).add(link(each)));
          }
        }
      }
    }
    assertEquals(Questions.SUBJECT_FIELDS.size(), rows.size());
    rows.get("| observe | " + link(UnfencedNodeState.class) + " | node | ")
        .add(link(NodeJoining.class));
    rows.forEach((row, links) -> text.append(row).append(String.join(", ", links)).append(" |\n"));
    return text + "\n" + types;
  }

  private static List<Class<? extends Record>> find(String expression, String rule) {
    return Pattern.compile(expression)
        .matcher(rule)
        .results()
        .flatMap(name -> Vocabulary.ofBuiltInRules(name.group(1)).stream())
        .toList();
  }

  private static String link(Class<?> type) {
    return "[%s](#%s)"
        .formatted(type.getSimpleName(), type.getSimpleName().toLowerCase(Locale.ROOT));
  }

  private static void append(StringBuilder text, Class<? extends Record> type, boolean conclusion)
      throws IOException {
    String source = source(type);
    String name = type.getSimpleName();
    Comment whole = Comment.before("public record " + name + "(", source);
    text.append("### ").append(name).append("\n\n");
    text.append(whole.text()).append("\n\n");
    table(text, type.getRecordComponents(), whole.parameters());
    if (!conclusion) {
      return; // Policies cannot create facts.
    }
    for (Matcher shorter = constructors(name).matcher(source); shorter.find(); ) {
      text.append("`new ").append(name).append('(').append(names(shorter.group(1))).append(")`: ");
      text.append(Comment.before(shorter.group(), source).text()).append("\n\n");
    }
    Pattern factories = Pattern.compile("public static " + name + " (\\w+)\\(([^)]*)\\)");
    for (Matcher factory = factories.matcher(source); factory.find(); ) {
      text.append("`%s.%s(%s)`: ".formatted(name, factory.group(1), names(factory.group(2))));
      text.append(Comment.before(factory.group(), source).text()).append("\n\n");
    }
    Pattern options = Pattern.compile("public " + name + " (with\\w+)\\(([^)]*)\\)");
    for (Matcher option = options.matcher(source); option.find(); ) {
      text.append("`.").append(option.group(1)).append('(').append(names(option.group(2)));
      text.append(")`: ").append(Comment.before(option.group(), source).text()).append("\n\n");
    }
  }

  private static Pattern constructors(String name) {
    return Pattern.compile("public " + name + "\\(([^)]*)\\)");
  }

  private static String names(String parameters) {
    return Arrays.stream(parameters.strip().split(",\\s*(?![^<]*>)"))
        .map(parameter -> parameter.substring(parameter.lastIndexOf(' ') + 1))
        .collect(Collectors.joining(", "));
  }

  private static void table(
      StringBuilder text, RecordComponent[] components, Map<String, String> meanings) {
    if (components.length == 0) {
      return;
    }
    text.append("| component | type | meaning |\n|---|---|---|\n");
    for (RecordComponent component : components) {
      String meaning = meanings.get(component.getName());
      assertNotNull(meaning, "undocumented component " + component);
      text.append("| ").append(component.getName()).append(" | ");
      text.append(typeName(component.getGenericType())).append(" | ");
      text.append(meaning).append(" |\n");
    }
    text.append('\n');
  }

  private static String typeName(Type type) {
    if (type instanceof Class<?> plain) {
      if (plain.isEnum()) {
        return plain.getSimpleName()
            + ": "
            + Arrays.stream(plain.getEnumConstants())
                .map(Object::toString)
                .collect(Collectors.joining(" "));
      }
      return plain.getSimpleName();
    }
    return type.getTypeName().replaceAll("\\w+\\.", "");
  }

  private static String source(Class<?> type) throws IOException {
    return Files.readString(SOURCES.resolve(type.getName().replace('.', '/') + ".java"));
  }

  /** A Javadoc comment: its main text and its parameter descriptions, in order. */
  private record Comment(String text, Map<String, String> parameters) {

    static Comment before(String declaration, String source) {
      Matcher comments = COMMENT.matcher(source);
      String found = null;
      while (comments.find()) {
        if (source.startsWith(declaration, comments.end())) {
          found = comments.group(1);
        }
      }
      assertNotNull(found, "no comment before " + declaration);
      String[] parts = plain(found).split("@param ");
      Map<String, String> parameters = new LinkedHashMap<>();
      for (int i = 1; i < parts.length; i++) {
        String[] words = parts[i].strip().split("\\s+", 2);
        parameters.put(words[0], words[1].strip());
      }
      return new Comment(parts[0].strip(), parameters);
    }

    /**
     * Converts a Javadoc comment to one line of Markdown, escaping {@code |}, which would end a
     * table cell.
     */
    private static String plain(String comment) {
      return comment
          .replaceAll("(?m)^\\s*\\*", "")
          .replaceAll("\\{@(?:code|link) ([^}]*)\\}", "`$1`")
          .replaceAll("</?p>", "")
          .replace("|", "\\|")
          .replaceAll("\\s+", " ");
    }
  }
}
