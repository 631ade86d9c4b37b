package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.check.Vocabulary;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/**
 * The classes and members outside a policy that its code may use: those in {@code allowed.txt}, the
 * facts and conclusions, and the methods that have a {@linkplain Replaces replacement}.
 */
final class AllowList {
  /** What must be checked before a member is used; see {@code allowed.txt}. */
  enum Treatment {
    USE,
    SCAN,
    KEY,
    PRINT
  }

  /**
   * The permission to use a member.
   *
   * @param replacement the method to call instead, or null
   */
  record Permit(Treatment treatment, Method replacement) {
    static final Permit PLAIN = new Permit(Treatment.USE, null);
  }

  private record Entry(String member, Treatment treatment) {}

  private static final Map<String, List<Entry>> CLASSES = new HashMap<>();
  private static final Map<Pattern, List<Entry>> CLASS_PATTERNS = new HashMap<>();

  private static final List<Method> REPLACEMENTS =
      Stream.of(SafeStrings.class, SafeCollections.class, SafeEngine.class)
          .flatMap(type -> Stream.of(type.getMethods()))
          .filter(method -> method.isAnnotationPresent(Replaces.class))
          .toList();

  /** Caches permits. Denials are not cached, because a policy could cause any number of them. */
  private static final Map<String, Permit> PERMITS = new ConcurrentHashMap<>();

  static {
    try (InputStream list = AllowList.class.getResourceAsStream("allowed.txt")) {
      read(new String(list.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private AllowList() {}

  private static void read(List<String> lines) {
    List<Entry> entries = new ArrayList<>();
    boolean afterMembers = false;
    for (String line : lines) {
      List<String> words = List.of(line.strip().split(" "));
      if (line.startsWith(" ")) {
        Treatment treatment = Treatment.valueOf(words.get(0).toUpperCase(Locale.ROOT));
        for (String member : words.subList(1, words.size())) {
          entries.add(new Entry(member, treatment));
        }
        afterMembers = true;
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        entries = afterMembers ? new ArrayList<>() : entries;
        afterMembers = false;
        for (String name : words) {
          addClass(name, entries);
        }
      }
    }
  }

  private static void addClass(String name, List<Entry> entries) {
    if (name.contains("*")) {
      String expression = Pattern.quote(name).replace("*", "\\E[A-Za-z0-9]+\\Q");
      CLASS_PATTERNS.put(Pattern.compile(expression), entries);
    } else {
      CLASSES.put(name, entries);
    }
  }

  /** Returns the class with a binary name if policies may use it. It is not initialized. */
  static Optional<Class<?>> type(String name) {
    try {
      return entries(name).isPresent()
          ? Optional.of(Class.forName(name, false, AllowList.class.getClassLoader()))
          : Optional.empty();
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    }
  }

  private static Optional<List<Entry>> entries(String name) {
    if (CLASSES.containsKey(name)) {
      return Optional.of(CLASSES.get(name));
    } else if (Vocabulary.load(name.replace('$', '.')) != null) {
      return Optional.of(List.of(new Entry("*", Treatment.USE)));
    }
    return CLASS_PATTERNS.entrySet().stream()
        .filter(each -> each.getKey().matcher(name).matches())
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /**
   * Returns the permission to use a method or field, or empty if policies must not use it.
   *
   * @param owner the binary name of the class through which the member is referenced
   */
  static Optional<Permit> permit(String owner, String name, String descriptor, boolean isStatic) {
    return Optional.ofNullable(
        PERMITS.computeIfAbsent(
            owner + " " + name + " " + descriptor + " " + isStatic,
            key -> type(owner).map(type -> find(type, name, descriptor, isStatic)).orElse(null)));
  }

  private static Permit find(Class<?> owner, String name, String descriptor, boolean isStatic) {
    for (Class<?> type : name.equals("<init>") ? Set.<Class<?>>of(owner) : lineage(owner)) {
      for (Method method : REPLACEMENTS) {
        if (replaces(method, type, name, descriptor, isStatic)) {
          return new Permit(Treatment.USE, method);
        }
      }
      for (Entry entry : entries(type.getName()).orElse(List.of())) {
        if (selects(entry.member(), type, name, descriptor)) {
          return new Permit(entry.treatment(), null);
        }
      }
    }
    return null;
  }

  /** Returns a type and its supertypes, the nearest first. */
  private static Set<Class<?>> lineage(Class<?> type) {
    List<Class<?>> types = new ArrayList<>(List.of(type));
    for (int i = 0; i < types.size(); i++) {
      types.addAll(List.of(types.get(i).getInterfaces()));
      if (types.get(i).getSuperclass() != null) {
        types.add(types.get(i).getSuperclass());
      }
    }
    Set<Class<?>> lineage = new LinkedHashSet<>(types);
    lineage.remove(Object.class);
    lineage.add(Object.class);
    return lineage;
  }

  private static boolean selects(String member, Class<?> type, String name, String descriptor) {
    if (member.contains("(")) {
      return (name + descriptor).startsWith(member);
    } else if (!member.equals("*")) {
      return member.equals(name);
    }
    // Exclude hashCode: for a record with an enum field, it differs from one run to the next.
    return !name.equals("hashCode")
        && (name.equals("<init>")
            || Stream.<Member>concat(
                    Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredFields()))
                .anyMatch(declared -> declared.getName().equals(name)));
  }

  private static boolean replaces(
      Method method, Class<?> type, String name, String descriptor, boolean isStatic) {
    Replaces replaced = method.getAnnotation(Replaces.class);
    if (replaced.owner() != type
        || !name.equals(replaced.name().isEmpty() ? method.getName() : replaced.name())
        || !descriptor.startsWith("(")) {
      return false;
    } else if (packsArguments(method)) {
      return isStatic;
    }
    List<Type> arguments = new ArrayList<>(isStatic ? List.of() : List.of(Type.getType(type)));
    arguments.addAll(Arrays.asList(Type.getArgumentTypes(descriptor)));
    if (takesCaller(method)) {
      arguments.add(Type.getType(Class.class));
    }
    return arguments.equals(Arrays.asList(Type.getArgumentTypes(method)));
  }

  static boolean packsArguments(Method replacement) {
    return replacement.isVarArgs() && replacement.getParameterCount() == 1;
  }

  static boolean takesCaller(Method replacement) {
    return Arrays.asList(replacement.getParameterTypes()).contains(Class.class);
  }
}
