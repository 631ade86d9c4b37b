package io.rulemaker.harness.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the scripts and settings files into the directory of a lab. */
public final class LabFiles {
  private static final List<String> SCRIPTS =
      List.of(
          "power",
          "host",
          "power-switch.sh",
          "fence_lab",
          "faulty-agent",
          "lab-service",
          "guest/run",
          "guest/init",
          "guest/lab-service",
          "guest/switch-request");

  private LabFiles() {}

  /** Writes the lab's shared scripts and settings, and the settings of each host. */
  static void write(Path directory, LabPlan plan) throws IOException, LabException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("owner"), plan.owner() + "\n");
    Files.createDirectories(directory.resolve("power-switch"));
    Files.createDirectories(directory.resolve("shared"));
    Files.createDirectories(directory.resolve("guest"));
    for (String script : SCRIPTS) {
      writeExecutable(directory.resolve(script), LabIo.resource(LabFiles.class, script));
    }
    writeExecutable(
        directory.resolve("rulemaker"), "#!/bin/sh\nexec " + quote(plan.program()) + " \"$@\"\n");
    Files.writeString(directory.resolve("lab.env"), environment(plan));
    Files.writeString(directory.resolve("hosts-file"), hostsFile(plan));
    Set<String> used = usedPaths(plan.program());
    Files.write(
        directory.resolve("folders"),
        plan.root() == null ? otherFileSystems(used) : missingIn(Path.of(plan.root()), used));
    for (LabHost host : plan.hosts()) {
      Path own = directory.resolve("hosts").resolve(host.name());
      Files.createDirectories(own.resolve("disk"));
      Files.writeString(own.resolve("host.env"), environment(plan, host));
    }
    new ObjectMapper().writeValue(directory.resolve("lab.json").toFile(), plan);
  }

  /**
   * Returns the sorted entries of a directory, or an empty list if the directory does not exist.
   */
  public static List<Path> list(Path directory) throws LabException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    } catch (IOException e) {
      throw new LabException("cannot list " + directory + ": " + e.getMessage(), e);
    }
  }

  private static String environment(LabPlan plan) {
    return "SWITCH=%s\nFIRST_PROCESS=%s\nIMAGE=%s\nROOT=%s\nJAVA=%s\n"
        .formatted(
            plan.namespace("switch"),
            plan.hasGuests() ? "guest/run" : "host",
            plan.hasGuests() ? quote(List.of(plan.guestImage())) : "",
            quote(List.of(plan.root() == null ? "/" : plan.root())),
            quote(List.of(System.getProperty("java.home") + "/bin/java")));
  }

  private static String environment(LabPlan plan, LabHost host) {
    String links =
        IntStream.range(0, plan.links())
            .mapToObj(link -> link(plan, host, link))
            .collect(Collectors.joining(" "));
    return "NETNS=%s\nMAC=%s\nHOST_INDEX=%s\nLINKS='%s'\n"
        .formatted(plan.namespace(host.name()), host.mac(), plan.hosts().indexOf(host), links);
  }

  /** Returns the parameters that the power script needs to connect a host to one network. */
  private static String link(LabPlan plan, LabHost host, int link) {
    return String.join(
        ",",
        LabPlan.device(link),
        plan.port(host, link),
        LabPlan.bridge(link),
        plan.address(host, link));
  }

  private static String hostsFile(LabPlan plan) {
    StringBuilder text = new StringBuilder("127.0.0.1 localhost\n::1 localhost\n");
    plan.hosts().forEach(h -> text.append(h.address()).append(' ').append(h.name()).append('\n'));
    return text.toString();
  }

  /** Quotes words for a shell. */
  static String quote(List<String> words) {
    return words.stream()
        .map(word -> "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  private static void writeExecutable(Path file, String content) throws IOException {
    Files.writeString(file, content);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Returns the paths of Rulemaker and its Java runtime. */
  private static Set<String> usedPaths(List<String> program) throws IOException {
    Set<String> used = new TreeSet<>();
    used.add(System.getProperty("java.home"));
    used.add(System.getProperty("user.dir"));
    // Debian's runtime links to its configuration in /etc.
    used.add(Path.of(System.getProperty("java.home"), "conf/net.properties").toRealPath() + "");
    List<String> words = new ArrayList<>(program);
    words.add(System.getProperty("java.class.path"));
    for (String word : words) {
      for (String part : word.split(":")) {
        if (part.startsWith("/")) {
          used.add(Path.of(part).toAbsolutePath().normalize().toString());
        }
      }
    }
    return used;
  }

  /**
   * Returns the outermost directories of this machine that contain a used path and that another
   * root lacks. These must be mounted in each host.
   */
  private static Set<String> missingIn(Path root, Set<String> used) {
    Set<String> directories = new TreeSet<>();
    for (String text : used) {
      Path path = Path.of(text);
      IntStream.rangeClosed(1, path.getNameCount())
          .mapToObj(count -> path.subpath(0, count))
          .filter(part -> !Files.exists(root.resolve(part)))
          .map(part -> "/" + part)
          .findFirst()
          .filter(missing -> Files.isDirectory(Path.of(missing)))
          .ifPresent(directories::add);
    }
    return directories;
  }

  /**
   * Returns the mount points other than "/" that contain a used path. These must be mounted in each
   * host, which otherwise sees only the root file system.
   */
  private static Set<String> otherFileSystems(Set<String> used) throws IOException {
    List<String> mounts =
        Files.readAllLines(Path.of("/proc/self/mountinfo")).stream()
            .map(line -> line.split(" ")[4])
            .filter(mount -> !mount.matches("/|/(proc|sys|dev|run|tmp)(/.*)?"))
            .toList();
    Set<String> directories = new TreeSet<>();
    for (String path : used) {
      mounts.stream()
          .filter(mount -> (path + "/").startsWith(mount + "/"))
          .max(Comparator.comparing(String::length))
          .ifPresent(directories::add);
    }
    return directories;
  }
}
