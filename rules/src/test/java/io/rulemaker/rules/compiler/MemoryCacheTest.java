package io.rulemaker.rules.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemoryCacheTest {
  private final List<String> compiled = new ArrayList<>();
  private final MemoryCache cache =
      new MemoryCache(
          texts -> {
            compiled.addAll(texts);
            return texts.stream().map(text -> PolicyArtifact.rejected(1, text)).toList();
          });

  @Test
  void dropsReplacedVersionsButKeepsTheFilesInUse() {
    for (int version = 0; version < 30; version++) {
      cache.compile(List.of("unchanged", "version " + version));
    }
    compiled.clear();
    cache.compile(List.of("unchanged", "version 0"));
    assertEquals(List.of("version 0"), compiled);
  }

  @Test
  void holdsTwoSetsOfAnySize() {
    List<String> active = IntStream.range(0, 300).mapToObj(i -> "active " + i).toList();
    List<String> shadow = IntStream.range(0, 300).mapToObj(i -> "shadow " + i).toList();
    List.of(active, shadow, active, shadow).forEach(cache::compile);
    assertEquals(600, compiled.size());
  }
}
