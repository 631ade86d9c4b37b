package io.rulemaker.fencing.watchdog;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Inspects a watchdog through /dev and /sys. Unlike opening the device, that does not arm it. */
class WatchdogFiles {
  private static final int FILE_TYPE_MASK = 0xF000;
  private static final int CHARACTER_DEVICE = 0x2000;
  private static final int MAX_LINKS = 8;

  private final Path path;
  private final Path sysfs;

  WatchdogFiles(Path path, Path sysfs) {
    this.path = path;
    this.sysfs = sysfs;
  }

  /** Returns the path under which the device can be opened now. */
  Path locate() {
    return DeviceReservation.locate(node());
  }

  /** Follows symbolic links one by one, because they dangle while the device is reserved. */
  private Path node() {
    Path node = path;
    try {
      for (int links = 0; links < MAX_LINKS && Files.isSymbolicLink(node); links++) {
        node = node.resolveSibling(Files.readSymbolicLink(node)).normalize();
      }
    } catch (IOException e) {
      return path; // The link has been removed meanwhile.
    }
    return node;
  }

  /** Returns all nodes of the device: the first watchdog has two. */
  DeviceReservation reservation() {
    Path node = node();
    List<Path> first = List.of(node.resolveSibling("watchdog"), node.resolveSibling("watchdog0"));
    return new DeviceReservation(first.contains(node) ? first : List.of(node));
  }

  /** Returns whether a kernel driver provides the device, and not an emulation such as a pipe. */
  boolean isKernelDevice() {
    try {
      return ((int) Files.getAttribute(locate(), "unix:mode") & FILE_TYPE_MASK) == CHARACTER_DEVICE;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns whether the node is the one that other programs use, and not a container's copy. */
  boolean isReservable() {
    try {
      return Files.getFileStore(node().toAbsolutePath().getParent()).type().equals("devtmpfs");
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns whether the driver reports that the device cannot be stopped once it is armed. */
  boolean hasNowayout() {
    if (!isKernelDevice()) {
      return declared("nowayout").equals(Optional.of("1"));
    }
    String name = node().endsWith("watchdog") ? "watchdog0" : node().getFileName().toString();
    return read(sysfs.resolve("class/watchdog/" + name + "/nowayout")).equals(Optional.of("1"));
  }

  /** Returns whether ipmi_watchdog is known to reset or power off the host when it expires. */
  boolean ipmiStopsHost() {
    return read(sysfs.resolve("module/ipmi_watchdog/parameters/action"))
        .filter(action -> !action.equals("none"))
        .isPresent();
  }

  /** Returns an attribute of an emulated watchdog, from the file {@code PATH.attribute}. */
  Optional<String> declared(String attribute) {
    return read(Path.of(path + "." + attribute));
  }

  private static Optional<String> read(Path file) {
    try {
      return Optional.of(Files.readString(file).strip());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
