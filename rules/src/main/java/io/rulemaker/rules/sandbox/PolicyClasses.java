package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.sandbox.AllowList.Permit;
import io.rulemaker.rules.sandbox.AllowList.Treatment;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** The parsed classes of one policy file. Resolves the members that their code references. */
final class PolicyClasses {
  private static final String OBJECT = "java.lang.Object";

  /** The classes by internal name. */
  private final Map<String, ClassNode> classes = new TreeMap<>();

  /**
   * Parses class files, given by binary name.
   *
   * @throws RuntimeException if one of them is malformed
   */
  PolicyClasses(Map<String, byte[]> files) {
    files.forEach(
        (name, bytes) -> {
          ClassNode type = new ClassNode();
          new ClassReader(bytes).accept(type, ClassReader.EXPAND_FRAMES);
          if (!binaryName(type.name).equals(name)) {
            throw new IllegalArgumentException(name + " contains another class");
          }
          // Drop this unused generated method, whose reflection would fail verification.
          type.methods.removeIf(method -> method.name.equals("$deserializeLambda$"));
          classes.put(type.name, type);
        });
  }

  static String binaryName(String internalName) {
    return internalName.replace('/', '.');
  }

  Collection<ClassNode> all() {
    return classes.values();
  }

  boolean contains(String internalName) {
    return classes.containsKey(internalName);
  }

  boolean isEnum(String internalName) {
    ClassNode type = classes.get(internalName);
    return type != null && "java/lang/Enum".equals(type.superName);
  }

  /** Returns the permission to use a method or field, or empty if the policy must not use it. */
  Optional<Permit> permit(String owner, String name, String descriptor, boolean isStatic) {
    if (owner.startsWith("[")) {
      return name.equals("clone")
          ? Optional.of(new Permit(Treatment.SCAN, null))
          : AllowList.permit(OBJECT, name, descriptor, isStatic);
    }
    String type = owner;
    Set<String> visited = new HashSet<>();
    while (contains(type) && visited.add(type)) {
      if (declares(classes.get(type), name, descriptor) && !isHashCode(name, descriptor)) {
        return Optional.of(Permit.PLAIN);
      }
      type = String.valueOf(classes.get(type).superName);
    }
    return AllowList.permit(binaryName(type), name, descriptor, isStatic);
  }

  static boolean isHashCode(String name, String descriptor) {
    return name.equals("hashCode") && descriptor.equals("()I");
  }

  private static boolean declares(ClassNode type, String name, String descriptor) {
    return type.methods.stream()
            .anyMatch(each -> each.name.equals(name) && each.desc.equals(descriptor))
        || type.fields.stream()
            .anyMatch(each -> each.name.equals(name) && each.desc.equals(descriptor));
  }
}
