package io.rulemaker.rules.compiler;

import java.nio.file.Path;

/**
 * Selects the compiler that this process uses for custom policies. The default is a {@link
 * DroolsCompiler} in this process, with a {@link DiskCache} if the system property {@code
 * rulemaker.policy.cache} names a directory. Compiling DRL can run code, so an application that
 * accepts untrusted policies selects a compiler in a confined process at startup.
 */
public final class PolicyCompilers {
  private static volatile PolicyCompiler current = new MemoryCache(defaultCompiler());

  private PolicyCompilers() {}

  private static PolicyCompiler defaultCompiler() {
    String directory = System.getProperty("rulemaker.policy.cache");
    return directory == null
        ? new DroolsCompiler()
        : new DiskCache(Path.of(directory), new DroolsCompiler());
  }

  /** Uses the given compiler for all later compilations. */
  public static void use(PolicyCompiler compiler) {
    current = new MemoryCache(compiler);
  }

  /** Returns the selected compiler, behind a cache of the most recently used artifacts. */
  public static PolicyCompiler current() {
    return current;
  }
}
