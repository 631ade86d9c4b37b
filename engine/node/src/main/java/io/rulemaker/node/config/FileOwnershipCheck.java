package io.rulemaker.node.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.Set;

/** Checks that untrusted users cannot modify a file whose contents this host runs as root. */
public final class FileOwnershipCheck {
  private static final String ROOT = "root";

  private FileOwnershipCheck() {}

  /** Describes why a path is unsafe; empty if only root and the current user can write to it. */
  public static Optional<String> problem(Path path) throws IOException {
    PosixFileAttributes file = Files.readAttributes(path, PosixFileAttributes.class);
    String owner = file.owner().getName();
    String group = file.group().getName();
    Set<PosixFilePermission> permissions = file.permissions();
    String currentUser = Files.getOwner(Path.of("/proc/self")).getName();
    boolean trustedOwner = owner.equals(ROOT) || owner.equals(currentUser);
    boolean sharedGroup = !group.equals(ROOT) && !group.equals(owner);
    if (trustedOwner
        && !permissions.contains(PosixFilePermission.OTHERS_WRITE)
        && !(sharedGroup && permissions.contains(PosixFilePermission.GROUP_WRITE))) {
      return Optional.empty();
    }
    return Optional.of("'" + path + "' is owned by '" + owner + "', or is writable by other users");
  }
}
