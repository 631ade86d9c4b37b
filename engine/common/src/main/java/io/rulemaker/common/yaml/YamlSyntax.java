package io.rulemaker.common.yaml;

import io.rulemaker.cib.value.Typography;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Runs SnakeYAML, which resolves aliases and merge keys, and explains its errors. */
@NullMarked
final class YamlSyntax {
  static final int MAX_CHARACTERS = 3 << 20;
  static final int MAX_DEPTH = 100;
  private static final int MAX_ALIASES = 10_000;
  static final String TOO_DEEP =
      "values are nested deeper than "
          + MAX_DEPTH
          + " levels; check the brackets and the indentation";

  /** The tag of a scalar whose type depends on the field that it is bound to. */
  static final Tag UNTYPED = new Tag("!");

  private static final String BLANK = "[\\p{Zs}\\p{Cf}&&[^ ]]";
  private static final String QUOTES = Typography.DOUBLE_QUOTES + Typography.SINGLE_QUOTES;

  /** Matches a character that looks like YAML syntax or like nothing, unlike one in prose. */
  private static final Pattern LOOK_ALIKE =
      Pattern.compile(
          String.join(
              "|",
              "(?<=^|[:,-])" + BLANK,
              BLANK + "$",
              "[\\u200B\\u2060\\uFEFF\\u00AD]",
              "^[" + Typography.DASHES + "]",
              "^[%1$s](?=[^%1$s]*[%1$s]?$)".formatted(QUOTES)));

  private YamlSyntax() {}

  /** Returns the only document of a text. An alias and its anchor are the same node. */
  static Node compose(String name, String text) throws YamlException {
    if (text.length() > MAX_CHARACTERS) {
      throw YamlException.at(
          name, 1, "the file has more than " + MAX_CHARACTERS + " characters; split it");
    }
    try {
      Composer composer = composer(text);
      if (!composer.checkNode()) {
        throw YamlException.at(name, 1, "the file is empty");
      }
      Node document = composer.getNode();
      if (composer.checkNode()) {
        throw YamlException.at(
            name, line(composer.getNode()), "the file has a second document; remove the '---'");
      }
      return document;
    } catch (MarkedYAMLException e) {
      throw explain(name, text, e);
    } catch (ReaderException e) {
      int offset = Math.min(text.length(), Math.max(0, text.indexOf(e.getCodePoint())) + 1);
      int line = (int) text.substring(0, offset).lines().count();
      throw YamlException.at(name, line, Typography.unexpected((char) e.getCodePoint()));
    } catch (YAMLException e) {
      throw YamlException.at(name, 1, explainLimit(String.valueOf(e.getMessage())));
    }
  }

  private static Composer composer(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setMergeOnCompose(true);
    options.setCodePointLimit(MAX_CHARACTERS);
    options.setNestingDepthLimit(MAX_DEPTH);
    options.setMaxAliasesForCollections(MAX_ALIASES);
    Resolver onlyMergeKeys =
        new Resolver() {
          @Override
          public Tag resolve(NodeId kind, String value, boolean plain) {
            if (kind != NodeId.scalar) {
              return super.resolve(kind, value, plain);
            }
            return plain && value.equals("<<") ? Tag.MERGE : UNTYPED;
          }
        };
    return new Composer(new ParserImpl(new StreamReader(text), options), onlyMergeKeys, options) {
      @Override
      protected MappingNode asMappingNode(Node merged) {
        // SnakeYAML would merge such a mapping forever.
        if (merged.isTwoStepsConstruction()) {
          throw new YAMLException("a merge key (<<) refers to the mapping itself; remove it");
        }
        return super.asMappingNode(merged);
      }
    };
  }

  static int line(Node node) {
    return node.getStartMark().getLine() + 1;
  }

  /** Returns the error for an unquoted text with a character that only looks like syntax. */
  static Optional<String> lookAlike(String unquoted) {
    Matcher found = LOOK_ALIKE.matcher(unquoted);
    return found.find()
        ? Optional.of(Typography.unexpected(unquoted.charAt(found.start())))
        : Optional.empty();
  }

  private static String explainLimit(String message) {
    if (message.startsWith("Nesting Depth")) {
      return TOO_DEEP;
    }

    return message.startsWith("Number of aliases")
        ? "the file has more than " + MAX_ALIASES + " aliases; split it"
        : "invalid YAML: " + message.lines().findFirst().orElse("");
  }

  private static YamlException explain(String name, String text, MarkedYAMLException e) {
    int line = e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1;
    // The parser notices a missing space only where the next key or item begins.
    int first = e.getContextMark() == null ? line - 1 : e.getContextMark().getLine() + 1;
    List<String> lines = text.lines().toList();
    for (int at = Math.min(line, lines.size());
        at >= Math.max(1, Math.min(first, line - 1));
        at--) {
      String written = lines.get(at - 1).strip();
      Optional<String> cause =
          written.startsWith("```")
              ? Optional.of("unexpected Markdown code fence; remove this line")
              : written.startsWith("#") ? Optional.empty() : lookAlike(written);
      if (cause.isPresent()) {
        return YamlException.at(name, at, cause.get());
      }
    }
    String problem = String.valueOf(e.getProblem());
    if (problem.startsWith("Expected mapping node")) {
      problem = "a merge key (<<) must be followed by the alias of a mapping, or a list of them";
    }
    String context = e.getContext() == null ? "" : " " + e.getContext();
    return YamlException.at(
        name,
        line,
        "invalid YAML: "
            + (problem.contains("(TAB)") ? "indent with spaces, not tabs" : problem + context));
  }
}
