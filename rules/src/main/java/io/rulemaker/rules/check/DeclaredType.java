package io.rulemaker.rules.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.drools.drl.ast.descr.AbstractClassTypeDeclarationDescr;
import org.drools.drl.ast.descr.AnnotationDescr;
import org.drools.drl.ast.descr.EnumDeclarationDescr;
import org.drools.drl.ast.descr.EnumLiteralDescr;

/** A type that a policy defines with {@code declare}. */
final class DeclaredType {
  private final AbstractClassTypeDeclarationDescr descriptor;
  private final Names names;

  DeclaredType(AbstractClassTypeDeclarationDescr descriptor, Names names) {
    this.descriptor = descriptor;
    this.names = names;
  }

  String name() {
    return descriptor.getTypeName();
  }

  boolean isEnum() {
    return descriptor instanceof EnumDeclarationDescr;
  }

  List<String> constants() {
    return descriptor instanceof EnumDeclarationDescr declaration
        ? declaration.getLiterals().stream().map(EnumLiteralDescr::getName).toList()
        : List.of();
  }

  /** Returns this type's declared ancestors and itself, most general first. */
  private List<DeclaredType> lineage() {
    List<DeclaredType> lineage = new ArrayList<>();
    for (DeclaredType type = this;
        type != null && !lineage.contains(type);
        type = names.declared().get(type.descriptor.getSuperTypeName())) {
      lineage.add(0, type);
    }
    return lineage;
  }

  boolean isA(DeclaredType other) {
    return lineage().contains(other);
  }

  /** Returns whether the type inherits only from types of the same policy. */
  boolean isClosed() {
    return isEnum() || lineage().get(0).descriptor.getSuperTypeName() == null;
  }

  boolean isEvent() {
    return lineage().stream()
        .map(type -> type.annotation("role"))
        .anyMatch(role -> role != null && String.valueOf(role.getValue()).matches("(?i).*event.*"));
  }

  /** Returns the type's annotation with the given name in any letter case, or null. */
  AnnotationDescr annotation(String name) {
    return descriptor.getAnnotations().stream()
        .filter(annotation -> annotation.getName().equalsIgnoreCase(name))
        .findFirst()
        .orElse(null);
  }

  /** Returns the fields, including inherited ones, in the order of the constructor. */
  Map<String, Type> fields() {
    Map<String, Type> fields = new LinkedHashMap<>();
    for (DeclaredType type : lineage()) {
      type.descriptor
          .getFields()
          .forEach(
              (name, field) -> fields.put(name, names.type(field.getPattern().getObjectType())));
    }
    return fields;
  }

  /** Returns the number of fields that are annotated with {@code @key}. */
  long keyCount() {
    return lineage().stream()
        .flatMap(type -> type.descriptor.getFields().values().stream())
        .filter(field -> field.getAnnotationNames().stream().anyMatch("key"::equalsIgnoreCase))
        .count();
  }
}
