package io.rulemaker.rules.sandbox;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/**
 * Replaces the collection methods that take quadratic time, or whose order differs between JVMs.
 */
public final class SafeCollections {
  private SafeCollections() {}

  @Replaces(owner = Set.class, name = "of")
  public static Set<Object> setOf(Object... elements) {
    ValueLimits.scan(elements);
    return Collections.unmodifiableSet(new LinkedHashSet<>(Arrays.asList(elements)));
  }

  @Replaces(owner = Map.class, name = "of")
  public static Map<Object, Object> mapOf(Object... keysAndValues) {
    ValueLimits.scan(keysAndValues);
    Map<Object, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      map.put(keysAndValues[i], keysAndValues[i + 1]);
    }
    return Collections.unmodifiableMap(map);
  }

  @Replaces(owner = Collection.class)
  public static boolean containsAll(Collection<?> all, Collection<?> wanted) {
    for (Object element : wanted) {
      ValueLimits.scan(all);
      ValueLimits.scan(element);
      if (!all.contains(element)) {
        return false;
      }
    }
    return true;
  }

  @Replaces(owner = Collectors.class)
  public static Collector<Object, ?, Set<Object>> toSet() {
    return Collectors.toCollection(LinkedHashSet::new);
  }
}
