package io.rulemaker.rules.compiler;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps the most recently used artifacts in memory. Its capacity follows the number of policy
 * files, so that all of them fit, but their earlier versions do not accumulate.
 */
final class MemoryCache extends CachingCompiler {
  /** The number of policy sets that can be in use at a time: the active and the shadow one. */
  private static final int SETS = 2;

  private static final int SPARE_ENTRIES = 16;

  private final Map<String, PolicyArtifact> artifacts = new LinkedHashMap<>(16, 0.75f, true);
  private final AtomicInteger largestSet = new AtomicInteger();

  MemoryCache(PolicyCompiler compiler) {
    super(compiler);
  }

  @Override
  public List<PolicyArtifact> compile(List<String> texts) {
    largestSet.accumulateAndGet(texts.size(), Math::max);
    return super.compile(texts);
  }

  @Override
  synchronized Optional<PolicyArtifact> find(String text) {
    return Optional.ofNullable(artifacts.get(text));
  }

  @Override
  synchronized void store(String text, PolicyArtifact artifact) {
    artifacts.put(text, artifact);
    if (artifacts.size() > SETS * largestSet.get() + SPARE_ENTRIES) {
      artifacts.remove(artifacts.keySet().iterator().next());
    }
  }
}
