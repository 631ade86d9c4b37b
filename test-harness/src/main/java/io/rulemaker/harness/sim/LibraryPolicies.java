package io.rulemaker.harness.sim;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Compiles the policies of {@code docs/library}, each once, because that takes seconds.
 * Thread-safe.
 */
public final class LibraryPolicies {
  private static final Map<String, PolicySet> COMPILED = new ConcurrentHashMap<>();

  private LibraryPolicies() {}

  /** Returns the built-in policies together with the named one. */
  public static PolicySet named(String name) {
    return COMPILED.computeIfAbsent(name, LibraryPolicies::compile);
  }

  private static PolicySet compile(String name) {
    String resource = "/io/rulemaker/cli/project/" + name + "/" + name + ".drl";
    try (InputStream in = LibraryPolicies.class.getResourceAsStream(resource)) {
      String text =
          new String(Objects.requireNonNull(in, resource).readAllBytes(), StandardCharsets.UTF_8);
      return PolicySet.of(List.of(new PolicySource(name + ".drl", text)));
    } catch (IOException | PolicyException e) {
      throw new IllegalStateException("cannot compile the library policy " + name, e);
    }
  }
}
