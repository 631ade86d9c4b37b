package io.rulemaker.node.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects whether this host is a virtual machine. A container counts as the host that runs it. */
public final class Virtualization {
  private Virtualization() {}

  /**
   * Returns the hypervisor; empty on a physical machine.
   *
   * @throws IOException if that cannot be determined
   */
  public static Optional<Hypervisor> detect() throws IOException {
    return detect(systemdId(), Path.of("/"));
  }

  /** Prefers systemd's verdict, which knows that a Xen dom0 and a bare-metal instance are real. */
  static Optional<Hypervisor> detect(String systemdId, Path root) throws IOException {
    boolean virtual = systemdId.isEmpty() ? hasHypervisorFlag(root) : !systemdId.equals("none");
    return virtual ? Optional.of(Hypervisor.of(systemdId, dmi(root))) : Optional.empty();
  }

  private static String systemdId() {
    try {
      Process process = HostCommand.await("systemd-detect-virt", "--vm");
      return process.inputReader().lines().findFirst().orElse("").strip();
    } catch (IOException e) {
      return ""; // Containers and some distributions lack the program.
    }
  }

  /** Only x86 processors have this flag. */
  private static boolean hasHypervisorFlag(Path root) throws IOException {
    return Files.readAllLines(root.resolve("proc/cpuinfo")).stream()
        .filter(line -> line.startsWith("flags"))
        .findFirst()
        .map(line -> List.of(line.split("\\s+")).contains("hypervisor"))
        .orElseThrow(() -> new IOException("systemd-detect-virt is not available"));
  }

  private static String dmi(Path root) {
    return Stream.of("sys_vendor", "product_name", "bios_version", "chassis_asset_tag")
        .map(name -> readOrEmpty(root.resolve("sys/class/dmi/id").resolve(name)))
        .collect(Collectors.joining("\n"));
  }

  private static String readOrEmpty(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return ""; // Not every machine has DMI.
    }
  }
}
