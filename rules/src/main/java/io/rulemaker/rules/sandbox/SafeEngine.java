package io.rulemaker.rules.sandbox;

import org.drools.base.factmodel.GeneratedFact;
import org.drools.core.rule.consequence.KnowledgeHelper;
import org.drools.model.AnnotationValue;
import org.drools.model.BitMask;
import org.drools.model.Drools;
import org.drools.model.impl.TypeMetaDataImpl;
import org.kie.api.runtime.rule.FactHandle;

/**
 * Replaces the calls with which a policy changes the working memory or its types. A policy can
 * insert valid conclusions, and can insert, modify and delete the types that its own file declares.
 */
public final class SafeEngine {
  private SafeEngine() {}

  @Replaces(owner = KnowledgeHelper.class)
  public static FactHandle insertLogical(KnowledgeHelper engine, Object fact, Class<?> caller) {
    Object valid = insertable(fact, caller);
    return valid == null ? null : engine.insertLogical(valid);
  }

  @Replaces(owner = Drools.class)
  public static void logicalInsert(Drools engine, Object fact, Class<?> caller) {
    Object valid = insertable(fact, caller);
    if (valid != null) {
      engine.logicalInsert(valid);
    }
  }

  @Replaces(owner = Drools.class)
  public static void insert(Drools engine, Object fact, Class<?> caller) {
    Object valid = insertable(fact, caller);
    if (valid != null) {
      engine.insert(valid);
    }
  }

  @Replaces(owner = Drools.class)
  public static void update(Drools engine, Object fact, BitMask changed, Class<?> caller) {
    engine.update(changeable(fact, "modify", caller), changed);
  }

  @Replaces(owner = Drools.class)
  public static void update(Drools engine, Object fact, String[] changed, Class<?> caller) {
    engine.update(changeable(fact, "modify", caller), changed);
  }

  @Replaces(owner = Drools.class)
  public static void delete(Drools engine, Object fact, Class<?> caller) {
    engine.delete(changeable(fact, "delete", caller));
  }

  @Replaces(owner = TypeMetaDataImpl.class)
  public static TypeMetaDataImpl addAnnotation(
      TypeMetaDataImpl type, String name, AnnotationValue[] values, Class<?> caller) {
    if (type.getType().getClassLoader() != caller.getClassLoader()) {
      throw new EvaluationException(
          "cannot redeclare '" + type.getName() + "'; declare a type with another name");
    }
    AnnotationValue[] checked = values.clone();
    for (AnnotationValue value : checked) {
      if (!isSafeAnnotation(name, String.valueOf(value.getValue()))) {
        throw new EvaluationException("'@" + name + "' has an expression; specify a field name");
      }
    }
    return type.addAnnotation(name, checked);
  }

  /** Returns false for an annotation that would make Drools evaluate an expression. */
  static boolean isSafeAnnotation(String name, String value) {
    return !hasExpression(name) || value.matches("\\w+");
  }

  /** Returns whether Drools evaluates the value of an annotation for each event. */
  static boolean hasExpression(String annotation) {
    return annotation.equalsIgnoreCase("timestamp") || annotation.equalsIgnoreCase("duration");
  }

  /** Returns the object to insert, or null if there is nothing to conclude. */
  private static Object insertable(Object fact, Class<?> caller) {
    Meter.conclusions(1);
    return isDeclared(fact, caller) ? fact : ConclusionValidator.validate(fact);
  }

  private static Object changeable(Object fact, String verb, Class<?> caller) {
    Meter.conclusions(1);
    if (!isDeclared(fact, caller)) {
      throw new EvaluationException(
          "cannot %s '%s'; %s only the types that this file declares"
              .formatted(verb, ConclusionValidator.typeName(fact), verb));
    }
    return fact;
  }

  private static boolean isDeclared(Object fact, Class<?> caller) {
    return (fact instanceof GeneratedFact || fact instanceof Enum)
        && fact.getClass().getClassLoader() == caller.getClassLoader();
  }
}
