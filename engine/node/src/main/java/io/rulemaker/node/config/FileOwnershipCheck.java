package io.rulemaker.node.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.Set;

/** Checks who can write to a file, because this host runs commands from it as root. */
public final class FileOwnershipCheck {
  private static final String ROOT = "root";

  private FileOwnershipCheck() {}

  /**
   * Checks whether a file or directory is safe to use.
   *
   * @return a description of the problem; empty if only root and the current user can write to it
   * @throws IOException if the ownership cannot be determined
   */
  public static Optional<String> problem(Path path) throws IOException {
    PosixFileAttributes file = Files.readAttributes(path, PosixFileAttributes.class);
    String owner = file.owner().getName();
    String group = file.group().getName();
    Set<PosixFilePermission> open = file.permissions();
    boolean own = owner.equals(ROOT) || owner.equals(self());
    boolean shared = !group.equals(ROOT) && !group.equals(owner);
    if (own
        && !open.contains(PosixFilePermission.OTHERS_WRITE)
        && !(shared && open.contains(PosixFilePermission.GROUP_WRITE))) {
      return Optional.empty();
    }
    return Optional.of("[" + path + "] is owned by [" + owner + "], or is writable by other users");
  }

  /** Returns the name of the user that runs this process. */
  private static String self() throws IOException {
    return Files.getOwner(Path.of("/proc/self")).getName();
  }
}
