package io.rulemaker.rules.sandbox;

import com.github.javaparser.ast.expr.ObjectCreationExpr;
import io.rulemaker.rules.check.Diagnostic;
import io.rulemaker.rules.check.Messages;
import io.rulemaker.rules.check.ParsedPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.AbstractClassTypeDeclarationDescr;
import org.drools.drl.ast.descr.AnnotationDescr;
import org.drools.drl.ast.descr.AttributeDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.EnumDeclarationDescr;
import org.drools.drl.ast.descr.EnumLiteralDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.QualifiedName;
import org.drools.drl.ast.descr.TypeDeclarationDescr;

/**
 * Rejects code that the {@link BytecodeVerifier} cannot check, because Drools would run it during
 * compilation or interpret it from text. It complements the checker, which has already rejected
 * globals, timers, imported accumulate functions and disguised text.
 */
public final class SyntaxGuard {
  private static final Pattern LITERAL =
      Pattern.compile("\\s*(\"[^\"\\\\]*\"|'[^'\\\\]'|-?\\d[\\d_.]*[LlDdFf]?|true|false|null)\\s*");

  private final ParsedPolicy policy;
  private final PackageDescr file;
  private final Map<String, AbstractClassTypeDeclarationDescr> declared = new HashMap<>();
  private final List<Diagnostic> problems = new ArrayList<>();

  private SyntaxGuard(ParsedPolicy policy) {
    this.policy = policy;
    this.file = policy.descriptor();
    file.getClassAndEnumDeclarationDescrs().forEach(type -> declared.put(type.getTypeName(), type));
  }

  /** Returns the reasons why Drools must not compile a policy, sorted by line. */
  public static List<Diagnostic> check(ParsedPolicy policy) {
    SyntaxGuard guard = new SyntaxGuard(policy);
    guard.file.getTypeDeclarations().forEach(guard::checkType);
    guard.file.getEnumDeclarations().forEach(guard::checkEnum);
    guard.checkPackage();
    guard.checkHeaders();
    guard.checkAnonymousClasses();
    guard.problems.addAll(new TokenGuard(policy).check());
    guard.problems.addAll(new ExpansionGuard(guard.file).check());
    return guard.problems.stream()
        .map(each -> new Diagnostic(Math.max(1, each.line()), Messages.printable(each.message())))
        .distinct()
        .sorted(Comparator.comparingInt(Diagnostic::line))
        .toList();
  }

  private void checkType(TypeDeclarationDescr type) {
    checkName(type);
    if (type.isTrait()) {
      reject(type, "'declare trait' is not supported; declare a type, and insert it");
    }
    for (QualifiedName parent : type.getSuperTypes()) {
      if (!(declared.get(parent.getFullName()) instanceof TypeDeclarationDescr)) {
        reject(
            type,
            "'%s' cannot extend '%s'; extend only types that this file declares"
                .formatted(type.getTypeName(), parent.getFullName()));
      }
    }
    for (AnnotationDescr annotation : type.getAnnotations()) {
      String name = annotation.getName();
      String value = String.valueOf(annotation.getSingleValueAsString()).strip();
      // Allow only a field name, because Drools evaluates any other value as an MVEL expression.
      if (SafeEngine.hasExpression(name) && !fields(type).contains(value)) {
        reject(
            type,
            "'@%s' must name a field of '%s'; compute the value when you insert the event"
                .formatted(name, type.getTypeName()));
      }
    }
  }

  private Set<String> fields(AbstractClassTypeDeclarationDescr type) {
    Set<String> fields = new HashSet<>();
    Set<String> visited = new HashSet<>();
    AbstractClassTypeDeclarationDescr each = type;
    while (each != null && visited.add(each.getTypeName())) {
      fields.addAll(each.getFields().keySet());
      each = declared.get(each.getSuperTypeName());
    }
    return fields;
  }

  /** Rejects a declaration of an existing class, which would affect the rules of all files. */
  private void checkName(AbstractClassTypeDeclarationDescr type) {
    String name = type.getFullTypeName();
    if (name.contains(".")
        || AllowList.type("java.lang." + name).isPresent()
        || AllowList.type("java.util." + name).isPresent()) {
      reject(type, "cannot declare '" + name + "'; choose a new, unqualified name for the type");
    }
  }

  /** Allows only literals in an enum, because Drools runs its initializers during compilation. */
  private void checkEnum(EnumDeclarationDescr type) {
    checkName(type);
    for (EnumLiteralDescr constant : type.getLiterals()) {
      if (!constant.getConstructorArgs().stream().allMatch(LITERAL.asMatchPredicate())) {
        reject(
            constant.getLine() > 0 ? constant : type,
            "the arguments of the enum constant '%s' must be plain literals; calculate other values in a function"
                .formatted(constant.getName()));
      }
    }
    if (type.getFields().values().stream().anyMatch(field -> field.getInitExpr() != null)) {
      reject(
          type,
          "the fields of the enum '%s' cannot have default values; pass literals to each constant"
              .formatted(type.getTypeName()));
    }
  }

  /** Rejects a package name with spaces or comments, which could imitate a built-in package. */
  private void checkPackage() {
    if (file.getName().matches("(?s).*[\\s/].*")) {
      reject(file, "the name after 'package' contains spaces or comments; remove them");
    }
  }

  /** Rejects special characters in attribute values, which Drools does not escape in Java code. */
  private void checkHeaders() {
    List<AttributeDescr> attributes = new ArrayList<>(file.getAttributes());
    file.getRules().forEach(rule -> attributes.addAll(rule.getAttributes().values()));
    for (AttributeDescr attribute : attributes) {
      boolean isText = attribute.getType() != AttributeDescr.Type.EXPRESSION;
      if (isText && attribute.getValue().matches("(?s).*[\"\\\\\\p{Cntrl}].*")) {
        reject(
            attribute,
            "the value of '%s' contains a quote, backslash or line break; use plain text"
                .formatted(attribute.getName()));
      }
    }
  }

  private void checkAnonymousClasses() {
    policy.code().stream()
        .flatMap(code -> code.tree().findAll(ObjectCreationExpr.class).stream())
        .filter(creation -> creation.getAnonymousClassBody().isPresent())
        .forEach(
            creation ->
                problems.add(
                    new Diagnostic(
                        ParsedPolicy.line(creation),
                        "the anonymous class 'new %s() { … }' is not allowed; use 'declare' or a lambda"
                            .formatted(creation.getType().getNameAsString()))));
  }

  private void reject(BaseDescr place, String message) {
    problems.add(new Diagnostic(place.getLine(), message));
  }
}
