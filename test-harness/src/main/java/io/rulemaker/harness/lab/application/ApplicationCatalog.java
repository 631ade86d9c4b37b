package io.rulemaker.harness.lab.application;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.Evidence;
import io.rulemaker.harness.lab.cluster.WebCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A directory of applications.
 *
 * @param base the common configuration in crmsh syntax, from the directory's {@code cluster.crm}
 * @param applications the applications, sorted by name
 */
public record ApplicationCatalog(String base, List<Application> applications) {
  /** The hosts for which the applications are configured. */
  public static final List<LabHost> HOSTS = LabPlan.numbered(2);

  private static final long LIMIT_MS = 60_000;

  /** Reads all applications in a directory. */
  public static ApplicationCatalog read(Path directory) throws LabException {
    try (Stream<Path> files = Files.list(directory)) {
      List<Application> all = new ArrayList<>();
      for (Path one : files.filter(Files::isDirectory).sorted().toList()) {
        all.add(Application.read(one, HOSTS.stream().map(LabHost::name).toList()));
      }
      return new ApplicationCatalog(Files.readString(directory.resolve("cluster.crm")), all);
    } catch (IOException e) {
      throw new LabException("cannot read the catalog '" + directory + "': " + e, e);
    }
  }

  /** Returns the applications with the given names, or all of them if {@code names} is empty. */
  public List<Application> choose(List<String> names) throws LabException {
    List<String> known = applications.stream().map(Application::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new LabException("unknown application '" + name + "': expected one of " + known);
      }
    }
    return applications.stream()
        .filter(application -> names.isEmpty() || names.contains(application.name()))
        .toList();
  }

  /**
   * Tests applications one after another on a single cluster.
   *
   * @param progress receives a line after each step
   * @param evidence the directory for diagnostics collected from all hosts after a failure
   * @return the results so far; testing stops once the cluster is unusable
   */
  public List<LifecycleResult> test(
      List<Application> chosen,
      LabPlan plan,
      ClusterStack stack,
      Consumer<String> progress,
      Path evidence)
      throws LabException {
    List<LifecycleResult> results = new ArrayList<>();
    try (WebCluster cluster = WebCluster.start(plan, stack, 100)) {
      stack.load(cluster.lab(), cluster.anyHost(), base);
      for (Application application : chosen) {
        Evidence collector = new Evidence(cluster, evidence);
        try {
          cluster.awaitAllConverged(LIMIT_MS);
          results.add(new LifecycleTestRun(cluster, application, progress, collector).run());
        } catch (LabException e) {
          progress.accept("aborted at " + application.name() + ": " + e.getMessage());
          progress.accept(collector.save(application.name()));
          break;
        }
      }
    }
    return results;
  }
}
