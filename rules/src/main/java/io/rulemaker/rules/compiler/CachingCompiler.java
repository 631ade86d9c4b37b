package io.rulemaker.rules.compiler;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Returns cached artifacts, and passes all uncached texts to another compiler in one call. */
abstract class CachingCompiler implements PolicyCompiler {
  private final PolicyCompiler compiler;

  CachingCompiler(PolicyCompiler compiler) {
    this.compiler = compiler;
  }

  abstract Optional<PolicyArtifact> find(String text);

  abstract void store(String text, PolicyArtifact artifact);

  @Override
  public List<PolicyArtifact> compile(List<String> texts) {
    Map<String, PolicyArtifact> artifacts = new HashMap<>();
    texts.forEach(text -> find(text).ifPresent(artifact -> artifacts.put(text, artifact)));
    List<String> missing =
        texts.stream().filter(text -> !artifacts.containsKey(text)).distinct().toList();
    if (!missing.isEmpty()) {
      List<PolicyArtifact> compiled = compiler.compile(missing);
      for (int i = 0; i < missing.size(); i++) {
        store(missing.get(i), compiled.get(i));
        artifacts.put(missing.get(i), compiled.get(i));
      }
    }
    return texts.stream().map(artifacts::get).toList();
  }
}
