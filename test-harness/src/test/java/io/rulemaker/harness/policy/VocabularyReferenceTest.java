package io.rulemaker.harness.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.observe.OnFailSetting;
import io.rulemaker.rules.order.ActionOrder;
import io.rulemaker.rules.order.OrderedActions;
import io.rulemaker.rules.relate.BlockDependent;
import io.rulemaker.rules.relate.BlockedPrimary;
import io.rulemaker.rules.relate.CloneSetting;
import io.rulemaker.rules.relate.ColocationSetting;
import io.rulemaker.rules.relate.DependentRole;
import io.rulemaker.rules.relate.GroupMember;
import io.rulemaker.rules.relate.Interleave;
import io.rulemaker.rules.relate.MandatoryColocation;
import io.rulemaker.rules.relate.MemberColocation;
import io.rulemaker.rules.relate.PrimaryRole;
import io.rulemaker.rules.relate.ResourceLifecycle;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that {@code docs/reference/vocabulary.md} matches the vocabulary records. {@code
 * -Drulemaker.docs.rewrite=true} regenerates the page from their signatures and Javadoc.
 */
class VocabularyReferenceTest {
  private static final Path REFERENCE = Path.of("../docs/reference/vocabulary.md");
  private static final Path SOURCES = Path.of("../rules/src/main/java");
  private static final List<Class<? extends Record>> RELATION_FACTS =
      List.of(
          GroupMember.class,
          CloneSetting.class,
          ResourceLifecycle.class,
          ColocationSetting.class,
          BlockedPrimary.class,
          OrderedActions.class);
  private static final List<Class<? extends Record>> RELATION_CONCLUSIONS =
      List.of(
          ActionOrder.class,
          MemberColocation.class,
          Interleave.class,
          MandatoryColocation.class,
          DependentRole.class,
          PrimaryRole.class,
          BlockDependent.class);
  private static final Pattern COMMENT =
      Pattern.compile("/\\*\\*(.*?)\\*/\\s*(?:@.*?\\n)*", Pattern.DOTALL);

  @Test
  void referenceMatchesRecordDefinitions() throws IOException {
    String reference = reference();
    if (Boolean.getBoolean("rulemaker.docs.rewrite")) {
      Files.writeString(REFERENCE, reference);
    }
    assertEquals(reference, Files.readString(REFERENCE));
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

            What policies match and what they conclude; made from the records in `rules/`. How to \
            use it: [policies.md](policies.md).

            ## What rules match

            """);
    for (Class<? extends Record> fact : Vocabulary.FACTS) {
      append(text, fact, false);
    }
    for (Class<? extends Record> fact : Vocabulary.OVERRIDE_FACTS) {
      append(text, fact, false);
    }
    append(text, OnFailSetting.class, false);
    text.append("## What rules conclude\n\n");
    for (Class<? extends Record> demand : Vocabulary.CONCLUSION_TYPES) {
      append(text, demand, true);
    }
    text.append("## Facts of the colocation and ordering rules\n\n");
    text.append(
        "Only [overrides](policies.md#colocation-and-ordering-rules) can use these types.\n\n");
    for (Class<? extends Record> fact : RELATION_FACTS) {
      append(text, fact, false);
    }
    text.append("## Conclusions of the colocation and ordering rules\n\n");
    for (Class<? extends Record> conclusion : RELATION_CONCLUSIONS) {
      append(text, conclusion, true);
    }
    return text.toString();
  }

  private static void append(StringBuilder text, Class<? extends Record> type, boolean conclusion)
      throws IOException {
    String source = source(type);
    String name = type.getSimpleName();
    Comment whole = Comment.before("public record " + name + "(", source);
    text.append("### ").append(name).append("\n\n");
    text.append("`import ").append(type.getName()).append(";`\n\n");
    text.append(whole.text()).append("\n\n");
    table(text, type.getRecordComponents(), whole.parameters());
    if (!conclusion) {
      return; // Policies cannot create facts.
    }
    for (Matcher shorter = constructors(name).matcher(source); shorter.find(); ) {
      text.append("`new ").append(name).append('(').append(names(shorter.group(1))).append(")`: ");
      text.append(Comment.before(shorter.group(), source).text()).append("\n\n");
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
