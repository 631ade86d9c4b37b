package io.rulemaker.cli.lsp;

import com.google.common.base.Suppliers;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.check.ClusterNames;
import io.rulemaker.rules.check.NameKind;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.invariant.NodeAttributes;
import io.rulemaker.scenarios.replay.ScenarioInput;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.policy.PolicyWarnings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the names that an open policy can use: those of the specified cluster, or else those of the
 * scenarios in and below the policy's directory that load it. Thread-safe.
 */
@NullMarked
final class ProjectClusters {
  private static final int MAX_DEPTH = 3;
  private static final int MAX_ENTRIES = 2_000;
  private static final int MAX_SCENARIOS = 20;

  /** How long a change of a cluster file can go unnoticed. */
  private static final Duration MAX_AGE = Duration.ofSeconds(5);

  private final Map<String, Supplier<ClusterNames>> byPolicy = new ConcurrentHashMap<>();
  private final Optional<Path> cluster;
  private final Consumer<String> problems;

  ProjectClusters(Optional<Path> cluster, Consumer<String> problems) {
    this.cluster = cluster;
    this.problems = problems;
  }

  ClusterNames namesFor(String uri) {
    return byPolicy
        .computeIfAbsent(uri, key -> Suppliers.memoizeWithExpiration(() -> read(uri), MAX_AGE))
        .get();
  }

  private ClusterNames read(String uri) {
    return cluster.map(file -> ofFile(file, problems)).orElseGet(() -> ofScenarios(uri));
  }

  private static ClusterNames ofFile(Path file, Consumer<String> problems) {
    try {
      return add(new ClusterNames(), ScenarioInput.cib(file.toString(), null));
    } catch (ScenarioException e) {
      problems.accept(String.valueOf(e.getMessage()));
      return new ClusterNames();
    }
  }

  private static ClusterNames ofScenarios(String uri) {
    ClusterNames names = new ClusterNames();
    try {
      Path policy = uri.startsWith("file:") ? Path.of(URI.create(uri)) : Path.of("");
      if (Files.isRegularFile(policy)) {
        try (Stream<Path> files = Files.walk(policy.resolveSibling("."), MAX_DEPTH)) {
          files
              .limit(MAX_ENTRIES)
              .filter(
                  file -> file.toString().matches("(?i).*\\.ya?ml") && Files.isRegularFile(file))
              .sorted()
              .limit(MAX_SCENARIOS)
              .forEach(file -> addScenario(names, file, policy));
        }
      }
    } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
      return names; // The editor works without the names that cannot be found.
    }
    return names;
  }

  private static void addScenario(ClusterNames names, Path file, Path policy) {
    try {
      Scenario scenario = ScenarioReader.read(file);
      boolean loads =
          scenario.policies().stream()
              .map(Path::of)
              .anyMatch(each -> each.equals(policy) || each.equals(policy.getParent()));
      if (loads) {
        add(names, ScenarioInput.cib(scenario.clusterName(), scenario.cluster()));
        names.add(NameKind.NODE_ATTRIBUTE, NodeAttributes.setBy(scenario));
      }
    } catch (ScenarioException e) {
      // Unit tests and other YAML files are not scenarios.
    }
  }

  private static ClusterNames add(ClusterNames names, Element cib) {
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, Cibs.nowSeconds());
    return PolicyWarnings.addNames(
        names, new Scheduler(PolicySet.builtIn()).readConfiguration(snapshot));
  }
}
