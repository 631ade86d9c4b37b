package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Functions.Function;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.List;

/** Compiles member access: components of facts, and properties such as {@code size}. */
final class MemberAccessCompiler {
  private MemberAccessCompiler() {}

  /**
   * Compiles access to a record component, a method of a vocabulary type, or a property such as
   * {@code size}. Returns null if there is no such member.
   */
  static CompiledExpression part(CompiledExpression of, String name) {
    if (of.type().raw().isRecord()) {
      for (RecordComponent component : of.type().raw().getRecordComponents()) {
        if (component.getName().equals(name)) {
          Method accessor = component.getAccessor();
          String meaning = TypeResolver.meaning(of.type().raw(), name);
          return new CompiledExpression(
              Type.of(component.getType(), meaning), facts -> read(accessor, of.value(facts)));
        }
      }
    }
    if (of.type().raw().isRecord() || of.type().raw().isEnum()) {
      for (Method method : of.type().raw().getDeclaredMethods()) {
        boolean reads =
            method.getParameterCount() == 0 && !Modifier.isStatic(method.getModifiers());
        if (reads && Modifier.isPublic(method.getModifiers()) && method.getName().equals(name)) {
          return new CompiledExpression(
              Type.of(method.getReturnType(), null), facts -> read(method, of.value(facts)));
        }
      }
      if (of.type().raw().isRecord()) {
        return null;
      }
    }
    for (Function function : methods(of.type(), name)) {
      if (function.takes(1)) {
        return new CompiledExpression(
            function.result(), facts -> function.call(new Object[] {of.value(facts)}));
      }
    }
    return null;
  }

  static Object read(Method accessor, Object record) {
    try {
      return record == null ? null : accessor.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot read record field " + accessor, e);
    }
  }

  static List<Function> methods(Type of, String name) {
    List<Function> own = Functions.named(kind(of) + "." + name);
    return own.isEmpty() ? Functions.named("any." + name) : own;
  }

  static String kind(Type of) {
    if (of.is(Type.TEXT)) {
      return "text";
    }
    if (of.is(Type.NUMBER)) {
      return "number";
    }
    return of.is(Type.LIST) ? "list" : of.is(Type.MAP) ? "map" : "any";
  }
}
