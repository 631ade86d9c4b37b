package io.rulemaker.rules;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The source text of the built-in policies, which operators can read and override. */
public final class BuiltInTexts {
  private static final String DIRECTORY = "/META-INF/policies/";

  private static final Pattern RULE = Pattern.compile("(?m)^rule \"(.+)\"(.*)$");

  private BuiltInTexts() {}

  /** Returns the text of each file, keyed by a name such as {@code place/stickiness.drl}. */
  public static SortedMap<String, String> all() {
    SortedMap<String, String> texts = new TreeMap<>();
    read(DIRECTORY + "files").lines().forEach(file -> texts.put(file, read(DIRECTORY + file)));
    return texts;
  }

  /** Reads a resource that the build generates from the built-in policies. */
  static String read(String resource) {
    try (InputStream in = BuiltInTexts.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException(
            "Missing resource '" + resource + "'; build the rules module with Maven");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The name of a rule, and whether it is annotated with {@code ProtectsData}. */
  public record Rule(String name, boolean protectsData) {}

  /** Returns all built-in policy files. */
  static Stream<PolicySource> sources() {
    return all().entrySet().stream().map(file -> new PolicySource(file.getKey(), file.getValue()));
  }

  /** Returns whether a built-in or user policy file contains the given rule. */
  static boolean has(PolicySource source, Derivation rule) {
    return source.file().equals(rule.policy())
        || source.text().startsWith("package " + rule.policy() + ";")
            && source.text().contains("rule \"" + rule.rule() + "\"");
  }

  /** Returns the concatenated text of all files in a package; empty if there are none. */
  static String ofPackage(String name) {
    return all().values().stream()
        .filter(text -> text.startsWith("package " + name + ";"))
        .collect(Collectors.joining("\n"));
  }

  /** Returns the rules in a source text, in declaration order. */
  public static List<Rule> rules(String text) {
    return RULE.matcher(text)
        .results()
        .map(found -> new Rule(found.group(1), found.group(2).contains("@ProtectsData")))
        .toList();
  }
}
