package io.rulemaker.rules.check;

import com.github.javaparser.ast.Node;
import io.rulemaker.rules.check.ParsedPolicy.Code;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.FunctionDescr;
import org.drools.drl.ast.descr.ImportDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;

/** Resolves the names that are visible in a policy file: types, functions, queries and rules. */
final class Names {
  private static final List<String> USER_PACKAGES =
      Stream.of("fact", "place", "demand", "event").map(each -> Vocabulary.ROOT + each).toList();

  private static final Map<String, Class<?>> WITHOUT_IMPORT =
      Stream.<Class<?>>concat(
              Vocabulary.IMPLICIT_TYPES.stream(),
              Stream.of(int.class, long.class, double.class, boolean.class))
          .collect(Collectors.toMap(Class::getSimpleName, type -> type));

  private final ParsedPolicy policy;
  private final List<String> packages = new ArrayList<>(List.of("java.lang"));
  private final Map<String, Class<?>> imported = new HashMap<>(WITHOUT_IMPORT);
  private final Map<String, Class<?>> staticMembers = new HashMap<>();
  private final Map<String, DeclaredType> declared = new LinkedHashMap<>();
  private final Map<String, RuleDescr> rules = new LinkedHashMap<>();
  private final Map<BaseDescr, List<Code>> code = new IdentityHashMap<>();

  /** Resolves the imports of a file, and adds an error to {@code problems} for each invalid one. */
  Names(ParsedPolicy policy, Collection<Diagnostic> problems) {
    this.policy = policy;
    PackageDescr file = policy.descriptor();
    for (ImportDescr each : file.getImports()) {
      if (!addImport(each.getTarget())) {
        problems.add(unknownImport(each));
      }
    }
    for (ImportDescr each : file.getFunctionImports()) {
      if (!addStaticImport(each.getTarget())) {
        String format = "cannot import '%s'; define it in the policy with 'function'";
        problems.add(new Mistake(each.getLine(), format, each.getTarget()).diagnostic());
      }
    }
    file.getClassAndEnumDeclarationDescrs()
        .forEach(type -> declared.put(type.getTypeName(), new DeclaredType(type, this)));
    file.getRules().forEach(rule -> rules.putIfAbsent(rule.getName(), rule));
    policy
        .code()
        .forEach(each -> code.computeIfAbsent(each.owner(), key -> new ArrayList<>()).add(each));
  }

  private boolean addImport(String name) {
    String owner = name.substring(0, Math.max(0, name.lastIndexOf('.')));
    Class<?> type = load(name);
    if (type != null) {
      imported.put(type.getSimpleName(), type);
    } else if (name.endsWith(".*") && isVisiblePackage(owner)) {
      packages.add(owner);
    } else {
      return false;
    }
    return true;
  }

  /** Returns whether a package may be imported. The sandbox still checks each class. */
  private static boolean isVisiblePackage(String name) {
    return name.matches("java\\.(lang|math|time|util(\\.(concurrent|function|regex|stream))?)")
        || Vocabulary.SUBPACKAGES.stream().anyMatch(each -> name.equals(Vocabulary.ROOT + each));
  }

  private boolean addStaticImport(String name) {
    Class<?> owner = load(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
    if (owner == null) {
      return false;
    }
    String wanted = Vocabulary.simpleName(name);
    List<String> members =
        Stream.<Member>concat(Stream.of(owner.getMethods()), Stream.of(owner.getFields()))
            .filter(member -> Modifier.isStatic(member.getModifiers()))
            .map(Member::getName)
            .filter(member -> wanted.equals("*") || wanted.equals(member))
            .toList();
    members.forEach(member -> staticMembers.put(member, owner));
    return !members.isEmpty();
  }

  /**
   * Returns the error for an invalid import, and imports the closest match to avoid follow-up
   * errors.
   */
  private Diagnostic unknownImport(ImportDescr wanted) {
    String name = wanted.getTarget();
    Optional<String> intended;
    if (name.endsWith(".*")) {
      intended = WordSuggester.of(name, USER_PACKAGES.stream().map(each -> each + ".*").toList());
    } else {
      intended =
          WordSuggester.of(Vocabulary.simpleName(name), Vocabulary.simpleNames())
              .map(simple -> Vocabulary.find(simple).getName());
    }
    intended = intended.filter(each -> name.startsWith("io.rulemaker."));
    intended.ifPresent(this::addImport);
    String general =
        overridesBuiltIn() && name.startsWith("io.rulemaker.")
            ? "the built-in rules of this version use different facts: copy them again from"
                + " 'rulemaker policy rules'"
            : "facts and conclusions need no import, and a policy may use only the Java classes"
                + " listed in docs/reference/policies.md";
    String remedy = intended.map(each -> "did you mean '" + each + "'").orElse(general);
    return new Mistake(wanted.getLine(), "import '%s' is not allowed; %s", name, remedy)
        .diagnostic();
  }

  /** Loads a vocabulary or JDK class without initializing it; returns null if there is none. */
  private static Class<?> load(String name) {
    Matcher jdk = Pattern.compile("(java(?:\\.[a-z]+)+)\\.([A-Z][\\w.]*)").matcher(name);
    if (!jdk.matches() || !isVisiblePackage(jdk.group(1))) {
      return Vocabulary.load(name);
    }
    try {
      return Class.forName(jdk.group(1) + "." + jdk.group(2).replace('.', '$'), false, null);
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  /** Returns the text of a condition, or an empty one if the parser has not recorded its place. */
  String textOf(BaseDescr condition) {
    int end = Math.min(condition.getEndCharacter(), policy.text().length());
    int start = condition.getStartCharacter();
    return start < 0 || end < start ? "" : policy.text().substring(start, end);
  }

  boolean overridesBuiltIn() {
    return Vocabulary.isBuiltInPackage(policy.descriptor().getName());
  }

  Map<String, DeclaredType> declared() {
    return declared;
  }

  /** Resolves a simple or qualified name to a class, or returns null if there is none. */
  Class<?> findClass(String name) {
    String[] parts = name.split("\\.", 2);
    Class<?> outer = imported.computeIfAbsent(parts[0], Vocabulary::find);
    if (outer != null) {
      return parts.length == 1 ? outer : load(outer.getName() + "." + parts[1]);
    }
    return Stream.concat(Stream.of(name), packages.stream().map(each -> each + "." + name))
        .<Class<?>>map(Names::load)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** Resolves a type name, ignoring type arguments; returns null if there is no such type. */
  Type find(String name) {
    String plain = name.replaceFirst("<.*>", "");
    if (declared.containsKey(plain) && Vocabulary.find(plain) == null) {
      return Type.of(declared.get(plain));
    }
    Class<?> type = findClass(plain);
    return type == null ? null : Type.of(type);
  }

  /** Returns the declared and vocabulary types that are the given type or one of its subtypes. */
  List<Type> subtypes(Type type) {
    Stream<Type> own =
        declared.values().stream()
            .filter(
                each ->
                    type.declared() == null
                        ? type.raw() == Object.class
                        : each.isA(type.declared()))
            .map(Type::of);
    Stream<Type> vocabulary =
        Stream.<Class<?>>concat(Stream.of(type.raw()), Vocabulary.types())
            .filter(
                each ->
                    type.declared() == null && each.isRecord() && type.raw().isAssignableFrom(each))
            .map(Type::of);
    return Stream.concat(own, vocabulary).distinct().toList();
  }

  /** Like {@link #find}, but returns {@link Type#UNKNOWN} instead of null. */
  Type type(String name) {
    return Objects.requireNonNullElse(name == null ? null : find(name), Type.UNKNOWN);
  }

  /**
   * Resolves a type name.
   *
   * @param what {@code fact} or {@code conclusion}, used in messages
   * @throws Mistake with a suggested correction, if there is no such type
   */
  Type require(String name, String what, int line) {
    Type type = find(name);
    if (type != null) {
      return type;
    }
    if (missingImport(name) != null) {
      throw new Mistake(line, "'%s' is not imported; %s", name, missingImport(name));
    }
    List<String> known = new ArrayList<>(declared.keySet());
    Vocabulary.CONCLUSION_TYPES.forEach(each -> known.add(each.getSimpleName()));
    if (what.equals("fact")) {
      Vocabulary.FACTS.forEach(each -> known.add(each.getSimpleName()));
      rules.values().stream().filter(RuleDescr::isQuery).forEach(each -> known.add(each.getName()));
    }
    String remedy = WordSuggester.proposal(name, known, "see docs/reference/vocabulary.md");
    throw new Mistake(line, "unknown %s type '%s'; %s", what, name, remedy);
  }

  /** Returns the remedy for a name that lacks only an import, or null for any other name. */
  String missingImport(String name) {
    Class<?> type = load("java.util." + name);
    return type == null ? null : "add import " + type.getName() + ";";
  }

  /** Returns the class from which a static field or method is imported, or null. */
  Class<?> ownerOfStatic(String name) {
    return staticMembers.get(name);
  }

  List<FunctionDescr> functions() {
    return policy.descriptor().getFunctions();
  }

  /** Returns the rules and queries of the file, by name. */
  Map<String, RuleDescr> rules() {
    return rules;
  }

  /** Returns the code that a descriptor contains. */
  List<Code> code(BaseDescr owner) {
    return code.getOrDefault(owner, List.of());
  }

  /** Returns the syntax tree of a descriptor that contains one piece of code. */
  Node tree(BaseDescr owner) {
    return code(owner).get(0).tree();
  }
}
