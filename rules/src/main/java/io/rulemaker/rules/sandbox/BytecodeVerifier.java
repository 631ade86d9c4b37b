package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.check.Messages;
import io.rulemaker.rules.check.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;

/**
 * Checks that the classes of a policy use only allow-listed members. It reads the class files
 * without loading them, and does not trust the compiler that produced them.
 */
public final class BytecodeVerifier {
  /** The package prefix of all classes of a policy, which keeps them from shadowing others. */
  private static final String PACKAGE = "policy/";

  private static final Set<String> SUPERCLASSES = Set.of("java/lang/Object", "java/lang/Enum");

  private static final Set<String> INTERFACES =
      Set.of(
          "java/io/Serializable",
          "org/drools/base/factmodel/AccessibleFact",
          "org/drools/base/factmodel/GeneratedFact",
          "org/drools/model/DomainClassMetadata",
          "org/drools/model/Model",
          "org/drools/model/RulesSupplier",
          "org/kie/api/runtime/rule/AccumulateFunction");

  /**
   * A forbidden construct in a class of a policy.
   *
   * @param className the binary name of the class
   * @param line the line in the generated source of that class, or 0 if it is unknown
   * @param message the problem and its remedy, as {@code problem; remedy}
   */
  public record Violation(String className, int line, String message) {}

  private BytecodeVerifier() {}

  /** Returns the violations in the class files of one policy, which are given by binary name. */
  public static List<Violation> verify(Map<String, byte[]> classes) {
    try {
      return verify(new PolicyClasses(classes));
    } catch (RuntimeException e) {
      return List.of(malformed(e));
    }
  }

  static List<Violation> verify(PolicyClasses classes) {
    List<Violation> violations = new ArrayList<>();
    for (ClassNode type : classes.all()) {
      String name = PolicyClasses.binaryName(type.name);
      for (String problem : declarationProblems(type, classes)) {
        violations.add(new Violation(name, 0, Messages.printable(problem)));
      }
      type.methods.forEach(
          method -> violations.addAll(new MethodVerifier(classes, type, method).verify()));
    }
    return violations.stream().distinct().toList();
  }

  /** Returns the violation for a class file that ASM cannot read or write. */
  static Violation malformed(RuntimeException cause) {
    return new Violation(
        "",
        0,
        "the compiled policy is malformed or too large ('%s'); split it into smaller rules"
            .formatted(Messages.abbreviate(cause.toString())));
  }

  private static List<String> declarationProblems(ClassNode type, PolicyClasses classes) {
    List<String> problems = new ArrayList<>();
    String name = "'" + Vocabulary.simpleName(PolicyClasses.binaryName(type.name)) + "'";
    // Older class files can contain subroutines, which instrumentation would not count.
    if (!type.name.startsWith(PACKAGE)
        || (type.access & Opcodes.ACC_INTERFACE) != 0
        || (type.version & 0xFFFF) < Opcodes.V1_8) {
      problems.add(name + " is not a class that a policy can define; use 'declare'");
    }
    List<String> forbidden = new ArrayList<>(type.interfaces);
    forbidden.removeAll(INTERFACES);
    String parent = String.valueOf(type.superName);
    if (!SUPERCLASSES.contains(parent) && (!classes.contains(parent) || classes.isEnum(parent))) {
      forbidden.add(parent);
    }
    for (String supertype : forbidden) {
      problems.add(
          "%s cannot extend '%s'; extend only types that this file declares"
              .formatted(name, PolicyClasses.binaryName(supertype)));
    }
    Objects.requireNonNullElse(type.visibleAnnotations, List.<AnnotationNode>of()).stream()
        .filter(annotation -> !isSafe(annotation))
        .forEach(
            each ->
                problems.add(name + " has an expression in an annotation; specify a field name"));
    return problems;
  }

  private static boolean isSafe(AnnotationNode annotation) {
    String name = Vocabulary.simpleName(Type.getType(annotation.desc).getClassName());
    return Objects.requireNonNullElse(annotation.values, List.of()).stream()
        .allMatch(value -> SafeEngine.isSafeAnnotation(name, String.valueOf(value)));
  }
}
