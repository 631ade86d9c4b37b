package io.rulemaker.rules.check;

import java.lang.reflect.Executable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The constructor, factory method or option of a conclusion whose arguments are being typed.
 *
 * @param overloads its forms, the shortest first
 * @param argument the 0-based number of the current argument
 */
@NullMarked
public record Call(List<Executable> overloads, int argument) {
  /** Returns the call of a type's constructors or, given a name other than its own, methods. */
  static Optional<Call> of(Class<?> type, String name, int argument) {
    Stream<Executable> forms =
        name.equals(type.getSimpleName())
            ? Stream.of(type.getConstructors())
            : Stream.<Executable>of(type.getMethods()).filter(each -> each.getName().equals(name));
    List<Executable> sorted =
        forms
            .sorted(
                Comparator.comparingInt(Executable::getParameterCount)
                    .thenComparing(Executable::toString))
            .toList();
    return sorted.isEmpty() ? Optional.empty() : Optional.of(new Call(sorted, argument));
  }

  /** Returns what the current argument names. */
  Optional<NameKind> names() {
    return overloads.stream()
        .filter(each -> argument < each.getParameterCount())
        .flatMap(
            each ->
                NameKind.of(each.getDeclaringClass(), each.getParameters()[argument].getName())
                    .stream())
        .findFirst();
  }
}
