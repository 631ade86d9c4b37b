package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.sandbox.BytecodeVerifier.Violation;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.tree.ClassNode;

/**
 * Loads the classes of one policy file, after verifying and instrumenting them. The class files may
 * come from an untrusted process or cache. The name of the loader is the name of the file.
 */
public final class SandboxClassLoader extends ClassLoader {
  private final String file;
  private final Map<String, byte[]> original;
  private final Map<String, byte[]> instrumented = new HashMap<>();

  /** Thrown when the classes of a policy fail verification. */
  public static final class Rejected extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Rejected(Violation first) {
      super(first.message());
    }
  }

  /**
   * Verifies class files, given by binary name. None of their code runs yet.
   *
   * @throws Rejected if they do something that a policy must not do
   */
  public SandboxClassLoader(String file, Map<String, byte[]> classes) {
    super(file.isEmpty() ? null : file, SandboxClassLoader.class.getClassLoader());
    this.file = file;
    this.original = Map.copyOf(classes);
    List<Violation> violations;
    try {
      violations = verifyAndInstrument(new PolicyClasses(original));
    } catch (RuntimeException e) {
      violations = List.of(BytecodeVerifier.malformed(e));
    }
    if (!violations.isEmpty()) {
      throw new Rejected(violations.get(0));
    }
  }

  private List<Violation> verifyAndInstrument(PolicyClasses classes) {
    List<Violation> violations = BytecodeVerifier.verify(classes);
    if (violations.isEmpty()) {
      for (ClassNode type : classes.all()) {
        instrumented.put(
            PolicyClasses.binaryName(type.name), Instrumenter.instrument(type, classes));
      }
    }
    return violations;
  }

  /** Returns the policy file whose classes this loader defines. */
  public String file() {
    return file;
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    byte[] bytes = instrumented.get(name);
    if (bytes == null) {
      throw new ClassNotFoundException(name);
    }
    return defineClass(name, bytes, 0, bytes.length);
  }

  /** Serves the policy's class files as resources. Drools reads them to find identical lambdas. */
  @Override
  public InputStream getResourceAsStream(String name) {
    byte[] bytes = original.get(PolicyClasses.binaryName(name.replaceFirst("\\.class$", "")));
    return bytes == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(bytes);
  }
}
