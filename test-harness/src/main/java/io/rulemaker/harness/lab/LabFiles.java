package io.rulemaker.harness.lab;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the directory of a lab: its scripts and their data. */
final class LabFiles {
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
  static void write(Path directory, LabPlan plan) throws IOException {
    Files.createDirectories(directory.resolve("power-switch"));
    Files.createDirectories(directory.resolve("shared"));
    Files.createDirectories(directory.resolve("guest"));
    for (String script : SCRIPTS) {
      try (InputStream text = LabFiles.class.getResourceAsStream(script)) {
        writeExecutable(directory.resolve(script), text.readAllBytes());
      }
    }
    writeExecutable(
        directory.resolve("rulemaker"), starter(plan.program()).getBytes(StandardCharsets.UTF_8));
    Files.writeString(directory.resolve("lab.env"), environment(plan));
    Files.writeString(directory.resolve("hosts-file"), hostsFile(plan));
    Files.write(directory.resolve("folders"), otherFileSystems(plan.program()));
    for (LabHost host : plan.hosts()) {
      Path own = directory.resolve("hosts").resolve(host.name());
      Files.createDirectories(own.resolve("disk"));
      Files.writeString(own.resolve("host.env"), environment(plan, host));
    }
  }

  private static String environment(LabPlan plan) {
    return "SWITCH=%s\nFIRST_PROCESS=%s\nIMAGE=%s\n"
        .formatted(
            plan.namespace("switch"),
            plan.hasGuests() ? "guest/run" : "host",
            plan.hasGuests() ? quote(plan.guestImage()) : "");
  }

  private static String environment(LabPlan plan, LabHost host) {
    return "NETNS="
        + plan.namespace(host.name())
        + "\n"
        + "MAC="
        + host.mac()
        + "\n"
        + "HOST_INDEX="
        + plan.hosts().indexOf(host)
        + "\n"
        + "LINKS='"
        + IntStream.range(0, plan.links())
            .mapToObj(link -> link(plan, host, link))
            .collect(Collectors.joining(" "))
        + "'\n";
  }

  /** Returns the parameters that the power script needs to connect a host to one network. */
  private static String link(LabPlan plan, LabHost host, int link) {
    return String.join(
        ",",
        LabPlan.device(link),
        plan.port(host, link),
        LabPlan.switchOf(link),
        plan.address(host, link));
  }

  private static String hostsFile(LabPlan plan) {
    StringBuilder text = new StringBuilder("127.0.0.1 localhost\n::1 localhost\n");
    plan.hosts().forEach(h -> text.append(h.address()).append(' ').append(h.name()).append('\n'));
    return text.toString();
  }

  private static String starter(List<String> program) {
    StringBuilder text = new StringBuilder("#!/bin/sh\nexec");
    for (String word : program) {
      text.append(' ').append(quote(word));
    }
    return text.append(" \"$@\"\n").toString();
  }

  /** Quotes a word for a shell. */
  static String quote(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }

  private static void writeExecutable(Path file, byte[] content) throws IOException {
    Files.write(file, content);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /**
   * Returns the mount points, other than the root, that contain the program or its runtime. A host
   * sees only the root file system and these.
   */
  private static Set<String> otherFileSystems(List<String> program) throws IOException {
    Set<String> used = new TreeSet<>();
    used.add(System.getProperty("java.home"));
    used.add(System.getProperty("user.dir"));
    for (String word : program) {
      for (String part : word.split(":")) {
        if (part.startsWith("/")) {
          used.add(Path.of(part).toAbsolutePath().normalize().toString());
        }
      }
    }
    List<String> mounts;
    try (Stream<String> lines = Files.lines(Path.of("/proc/self/mountinfo"))) {
      mounts =
          lines
              .map(line -> line.split(" ")[4])
              .filter(mount -> !mount.matches("/(proc|sys|dev|run|tmp)(/.*)?"))
              .sorted(Comparator.comparing(String::length).reversed())
              .toList();
    }
    Set<String> directories = new TreeSet<>();
    for (String path : used) {
      mounts.stream()
          .filter(mount -> mount.equals("/") || path.equals(mount) || path.startsWith(mount + "/"))
          .findFirst()
          .filter(mount -> !mount.equals("/"))
          .ifPresent(directories::add);
    }
    return directories;
  }
}
