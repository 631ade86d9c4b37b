package io.rulemaker.rules.language;

import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.NodeKind;
import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.language.Syntax.Import;
import io.rulemaker.rules.place.LossPolicy;
import io.rulemaker.rules.place.ProbeMode;
import io.rulemaker.rules.place.RoleFilter;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Resolves the fact and conclusion types that a policy file can use, based on its imports. */
final class TypeResolver {
  private static final List<Class<?>> ENUMS =
      List.of(
          NodeKind.class,
          ResourceKind.class,
          ResourceRole.class,
          RoleFilter.class,
          ProbeMode.class,
          LossPolicy.class);

  private static final String ROOT = "io.rulemaker.rules.";

  /** The subpackages of the vocabulary. The first three are intended for user rules. */
  private static final List<String> SUBPACKAGES =
      List.of(
          "fact", "place", "demand", "observe", "act", "order", "fence", "control", "report",
          "event");

  private static final Set<String> JAVA_TYPE_NAMES =
      Set.of(
          "java.util.*",
          "java.util.List",
          "java.util.Set",
          "java.util.Map",
          "java.util.Collection");

  private static final Set<String> RESOURCES =
      Set.of("resource", "dependent", "primary", "first", "then", "parent");

  private final boolean builtIn;
  private final List<String> packages = new ArrayList<>();
  private final List<Class<?>> types = new ArrayList<>();

  /**
   * Resolves the imports of a file.
   *
   * @param builtIn whether the file overrides built-in rules, which have access to more types
   * @param problems receives an error for each rejected import
   */
  TypeResolver(List<Import> imports, boolean builtIn, List<Diagnostic> problems) {
    this.builtIn = builtIn;
    for (Import wanted : imports) {
      String name = wanted.name();
      if (JAVA_TYPE_NAMES.contains(name)) {
        continue;
      }
      String part = name.startsWith(ROOT) ? name.substring(ROOT.length()) : "";
      Class<?> type = load(name);
      if (part.equals("*")) {
        SUBPACKAGES.subList(0, 3).forEach(each -> packages.add(ROOT + each));
      } else if (part.endsWith(".*")
          && SUBPACKAGES.contains(part.substring(0, part.length() - 2))) {
        packages.add(name.substring(0, name.length() - 2));
      } else if (type != null) {
        types.add(type);
      } else {
        problems.add(unknownImport(wanted));
      }
    }
  }

  /** Returns whether the file overrides built-in rules. */
  boolean ofBuiltInRules() {
    return builtIn;
  }

  /**
   * Returns the error for an invalid import. Also imports the type that was probably intended, to
   * avoid follow-up errors.
   */
  private Diagnostic unknownImport(Import wanted) {
    String name = wanted.name();
    String simple = Vocabulary.simpleName(name);
    String suggestion = null;
    if (simple.equals("*") && name.startsWith("io.rulemaker.")) {
      SUBPACKAGES.subList(0, 3).forEach(each -> packages.add(ROOT + each));
      suggestion =
          WordSuggester.proposal(
              name,
              SUBPACKAGES.subList(0, 3).stream().map(each -> ROOT + each + ".*").toList(),
              null);
    } else {
      String near = WordSuggester.of(simple, all().map(Class::getSimpleName).toList()).orElse("");
      for (Class<?> type : all().filter(each -> each.getSimpleName().equals(near)).toList()) {
        types.add(type);
        suggestion = "did you mean '" + type.getName() + "'";
      }
    }
    String general =
        builtIn
            ? "the built-in rules of this version use different facts: copy them again"
                + " from 'rulemaker policy rules'"
            : "a policy may import "
                + ROOT
                + "fact.*, place.* and demand.*, and java.util.List, Set and Map";
    return new Diagnostic(
        wanted.line(),
        "import '" + name + "' is not allowed; " + (suggestion != null ? suggestion : general));
  }

  /** Returns the vocabulary record or enum with the given fully qualified name, or null. */
  private static Class<?> load(String name) {
    if (!name.matches("io\\.rulemaker\\.rules\\.[a-z]+(\\.[A-Z][A-Za-z]*){1,2}")
        || !SUBPACKAGES.contains(name.substring(ROOT.length()).split("\\.")[0])) {
      return null;
    }
    int outer = name.indexOf('.', ROOT.length()) + 1;
    String binary = name.substring(0, outer) + name.substring(outer).replace('.', '$');
    try {
      Class<?> type = Class.forName(binary, false, TypeResolver.class.getClassLoader());
      return type.isRecord() || type.isEnum() ? type : null;
    } catch (ClassNotFoundException | LinkageError e) {
      // On a case-insensitive file system, a name with the wrong case causes a LinkageError.
      return null;
    }
  }

  private static Stream<Class<?>> all() {
    return Stream.of(Vocabulary.FACTS, Vocabulary.CONCLUSION_TYPES, ENUMS).flatMap(List::stream);
  }

  /** Resolves a simple or qualified name to a record or enum, or returns null if there is none. */
  Class<?> find(String name) {
    Class<?> full = load(name);
    if (full != null) {
      return full;
    }
    String[] parts = name.split("\\.", 2);
    for (Class<?> type : types) {
      if (type.getSimpleName().equals(parts[0])) {
        return parts.length == 1 ? type : load(type.getName() + "." + parts[1]);
      }
    }
    for (String each : packages) {
      Class<?> type = load(each + "." + name);
      if (type != null) {
        return type;
      }
    }
    return null;
  }

  /**
   * Resolves a name to a record type.
   *
   * @param what {@code fact} or {@code conclusion}, used in error messages
   * @throws Diagnostic with a suggested correction, if there is no such record
   */
  Class<?> record(String name, String what, int line) {
    Class<?> type = find(name);
    if (type != null && type.isRecord()) {
      return type;
    }
    Class<?> unimported = type == null ? findIgnoringImports(name) : null;
    if (unimported != null) {
      throw new Diagnostic(
          line, "'" + name + "' is not imported; add import " + unimported.getName() + ";");
    }
    List<String> names =
        (what.equals("fact")
                ? Stream.concat(Vocabulary.FACTS.stream(), Vocabulary.CONCLUSION_TYPES.stream())
                : Vocabulary.CONCLUSION_TYPES.stream())
            .map(Class::getSimpleName)
            .toList();
    throw new Diagnostic(
        line,
        "unknown %s type '%s'; %s"
            .formatted(
                what,
                name,
                WordSuggester.proposal(name, names, "see docs/reference/vocabulary.md")));
  }

  /** Looks up a type by simple name regardless of the imports. Returns null if there is none. */
  private Class<?> findIgnoringImports(String name) {
    return Stream.concat(
            all().filter(each -> each.getSimpleName().equals(name)),
            SUBPACKAGES.stream()
                .filter(part -> builtIn)
                .map(part -> load(ROOT + part + "." + name))
                .filter(Objects::nonNull))
        .findFirst()
        .orElse(null);
  }

  /** Returns a suggested correction for a name that does not resolve to a type. */
  String suggestCorrection(String word) {
    Class<?> unimported = find(word) == null ? findIgnoringImports(word) : null;
    return unimported != null
        ? "add import " + unimported.getName() + ";"
        : WordSuggester.proposal(
            word, all().map(Class::getSimpleName).toList(), "see docs/reference/vocabulary.md");
  }

  /** Returns the names of a record's components. */
  static List<String> components(Class<?> record) {
    return Arrays.stream(record.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  /** Returns the component of a fact that best matches a parameter of a conclusion. */
  static String componentFor(Class<?> fact, Class<?> conclusion, String parameter) {
    List<String> components = components(fact);
    String meaning = meaning(conclusion, parameter);
    if (components.contains(parameter)) {
      return parameter;
    }
    return components.stream()
        .filter(each -> meaning != null && meaning.equals(meaning(fact, each)))
        .findFirst()
        .orElse(components.get(0));
  }

  /**
   * Returns "node" or "resource" if a record component holds a node or resource name, or null
   * otherwise.
   */
  static String meaning(Class<?> record, String component) {
    if (component.equals("node") || record == ClusterNode.class && component.equals("name")) {
      return "node";
    }
    return RESOURCES.contains(component)
            || record == ConfiguredResource.class && component.equals("id")
        ? "resource"
        : null;
  }
}
