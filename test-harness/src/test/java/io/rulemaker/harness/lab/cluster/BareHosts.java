package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.DebianRoot;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.PhysicalServers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Boots hosts for package tests. The hosts have systemd, but no Java or source checkout. */
final class BareHosts {
  private static final int DISK_MEGABYTES = 900;

  private static final String LAST_RELEASE = "6b714a9e5";

  private static final String BUILD_RELEASE =
      """
      source=$(mktemp -d)
      trap 'rm -rf "$source"' EXIT
      git -C .. archive "$0" | tar -x -C "$source"
      "$source/package" --deb --force
      install -D -m 644 "$source"/target/packages/rulemaker_*.deb "$1"
      """;

  private BareHosts() {}

  /**
   * Returns the Debian package last built by {@code ./package}; skips the test if no packages were
   * built.
   */
  static Path packaged() throws IOException {
    return packaged("rulemaker_.*", "deb");
  }

  /**
   * Returns the Debian package to upgrade from: the one that the environment variable {@code
   * PACKAGE_BEFORE} names, or else that of the last release, which is built on first use.
   */
  static Path packagedBefore() throws IOException {
    String before = System.getenv("PACKAGE_BEFORE");
    if (before != null) {
      return Path.of(before);
    }
    Path file = Path.of("../target/released", LAST_RELEASE + ".deb").toAbsolutePath();
    if (!Files.exists(file)) {
      Process build =
          new ProcessBuilder("bash", "-ec", BUILD_RELEASE, LAST_RELEASE, file.toString())
              .redirectErrorStream(true)
              .start();
      String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, build.onExit().join().exitValue(), output);
    }
    return file;
  }

  /** Returns the package file with the given name pattern and file extension. */
  static Path packaged(String name, String kind) throws IOException {
    Path directory = Path.of("..", "target", "packages");
    assumeTrue(Files.isDirectory(directory), "there is no package: run ./package");
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().matches(name + "\\." + kind))
          .findFirst()
          .orElseThrow();
    }
  }

  /** Creates a lab and boots its hosts with systemd, hiding Java and the source checkout. */
  static Lab boot(String name, List<LabHost> hosts) throws LabException, IOException {
    return boot(plan(name, hosts));
  }

  /** Like {@link #boot(String, List)}, for hosts that run Debian 13. */
  static Lab bootDebian13(String name, List<LabHost> hosts) throws LabException, IOException {
    assumeTrue(
        DebianRoot.unmetRequirement().isEmpty(), () -> DebianRoot.unmetRequirement().orElseThrow());
    return boot(plan(name, hosts).withRoot(DebianRoot.build(13)));
  }

  private static LabPlan plan(String name, List<LabHost> hosts) {
    return LabPlan.temporary(name, hosts, DISK_MEGABYTES, List.of("/bin/false"));
  }

  private static Lab boot(LabPlan plan) throws LabException, IOException {
    assumeTrue(
        LabRequirements.unmetRequirement().isEmpty(),
        () -> LabRequirements.unmetRequirement().orElseThrow());
    Lab.removeAbandoned();
    Lab lab = Lab.create(plan);
    String hidden =
        Stream.of(System.getProperty("java.home"), Path.of("..").toRealPath().toString())
            .map(directory -> "mount -t tmpfs none " + directory)
            .collect(Collectors.joining("; "));
    try {
      PhysicalServers.imitate(lab);
      for (LabHost host : plan.hosts()) {
        lab.script(host.name(), "rm -r /usr/local/bin/rulemaker /etc/rulemaker /var/*/rulemaker");
        lab.useSystemd(host.name());
        lab.script(host.name(), hidden + "; ! java -version");
      }
      return lab;
    } catch (LabException e) {
      lab.close();
      throw e;
    }
  }

  /**
   * Prepares all hosts for {@code apt install}: puts the Rulemaker package in root's home
   * directory, and distribution packages in the cache, because the hosts have no Internet access.
   */
  static void offerPackages(Lab lab, List<String> names) throws LabException, IOException {
    Path downloads = Files.createDirectories(shared(lab).resolve("debs/partial")).getParent();
    List<String> command =
        new ArrayList<>(
            List.of(
                "apt-get", "--yes", "--download-only", "--reinstall", "--no-install-recommends"));
    command.addAll(List.of("-o", "Dir::Cache::archives=" + downloads, "install"));
    command.addAll(names);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assumeTrue(process.onExit().join().exitValue() == 0, output);
    share(lab, packaged(), packaged().getFileName().toString());
    for (LabHost host : lab.plan().hosts()) {
      lab.script(
          host.name(),
          """
          rm -f /usr/sbin/policy-rc.d /etc/apt/apt.conf.d/docker-clean
          find /shared/debs -name '*.deb' -exec cp -t /var/cache/apt/archives {} +
          ln -s /shared/rulemaker_*.deb /root
          """);
    }
  }

  private static Path shared(Lab lab) {
    return lab.hostDirectory("").resolveSibling("shared");
  }

  /** Copies a file to {@code /shared}, which all hosts see. */
  static void share(Lab lab, Path file, String name) throws IOException {
    Files.copy(file, shared(lab).resolve(name));
  }
}
