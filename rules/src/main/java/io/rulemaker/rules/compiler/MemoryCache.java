package io.rulemaker.rules.compiler;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps the most recently used artifacts in memory. */
final class MemoryCache extends CachingCompiler {
  private static final int MAX_ENTRIES = 256;

  private final Map<String, PolicyArtifact> artifacts = new LinkedHashMap<>(16, 0.75f, true);

  MemoryCache(PolicyCompiler compiler) {
    super(compiler);
  }

  @Override
  synchronized Optional<PolicyArtifact> find(String text) {
    return Optional.ofNullable(artifacts.get(text));
  }

  @Override
  synchronized void store(String text, PolicyArtifact artifact) {
    artifacts.put(text, artifact);
    if (artifacts.size() > MAX_ENTRIES) {
      artifacts.remove(artifacts.keySet().iterator().next());
    }
  }
}
