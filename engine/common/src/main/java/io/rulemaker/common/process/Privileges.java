package io.rulemaker.common.process;

import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;

import com.sun.jna.LastErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Drops the capabilities of the calling thread and, if it runs as root, changes its user. */
final class Privileges {
  /**
   * A user and group ID that distributions leave unassigned. Services that run as {@code nobody}
   * could otherwise attach to the process and forge its results.
   */
  static final int UNPRIVILEGED_ID = 65530;

  private static final int CAPABILITY_VERSION_3 = 0x20080522;
  private static final int CAP_DAC_OVERRIDE = 1;
  private static final int CAP_DAC_READ_SEARCH = 2;
  private static final int PR_SET_KEEPCAPS = 8;
  private static final int PR_CAP_AMBIENT = 47;
  private static final long PR_CAP_AMBIENT_RAISE = 2;

  private final LibC libc;
  private final Path writable;
  private final boolean programIsPublic;

  /**
   * Prepares to drop all privileges that are not needed to read the given paths.
   *
   * @param writable a directory that the new user will own, with its files; may be null
   */
  Privileges(LibC libc, List<Path> readable, Path writable) throws IOException {
    this.libc = libc;
    this.writable = writable;
    boolean isPublic = isPublic(Path.of(System.getProperty("java.home")));
    for (Path path : readable) {
      isPublic &= isPublic(path);
    }
    this.programIsPublic = isPublic && (writable == null || isPublic(writable.getParent()));
  }

  private static boolean isPublic(Path path) throws IOException {
    boolean isPublic = Files.getPosixFilePermissions(path).contains(OTHERS_READ);
    for (Path above = path.toRealPath().getParent(); above != null; above = above.getParent()) {
      isPublic &= Files.getPosixFilePermissions(above).contains(OTHERS_EXECUTE);
    }
    return isPublic;
  }

  /**
   * Drops the privileges. If the program is installed in a private directory such as {@code /root},
   * the thread keeps the capability to bypass file permissions. {@link Landlock} still limits which
   * files it can read.
   *
   * @throws LastErrorException if the thread still runs as root, though without capabilities
   */
  void drop() throws IOException {
    int kept = 0;
    try {
      if (libc.geteuid() == 0 && writable != null) {
        try (Stream<Path> files = Files.walk(writable)) {
          files.forEach(file -> libc.chown(file.toString(), UNPRIVILEGED_ID, UNPRIVILEGED_ID));
        }
      }
      if (libc.geteuid() == 0 && programIsPublic) {
        changeUser();
      } else if (libc.geteuid() == 0) {
        kept = changeUserKeepingReadAccess();
      }
    } finally {
      setCapabilities(kept, kept);
    }
  }

  /** Changes the user but keeps a capability to read files. Returns that capability's mask. */
  private int changeUserKeepingReadAccess() {
    int[] sets = new int[6];
    libc.capget(new int[] {CAPABILITY_VERSION_3, 0}, sets);
    int permitted = sets[1];
    // Container engines usually grant only CAP_DAC_OVERRIDE, so fall back to it.
    int capability =
        (permitted & (1 << CAP_DAC_READ_SEARCH)) != 0 ? CAP_DAC_READ_SEARCH : CAP_DAC_OVERRIDE;
    // Changing the user clears the ambient capabilities, so the second keepAcrossExec call raises
    // them again. The first call verifies that this works while the user is still unchanged.
    keepAcrossExec(permitted, capability);
    libc.prctl(PR_SET_KEEPCAPS, 1L, 0L, 0L, 0L);
    changeUser();
    keepAcrossExec(permitted, capability);
    return 1 << capability;
  }

  private void keepAcrossExec(int permitted, int capability) {
    setCapabilities(permitted, 1 << capability);
    libc.prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, (long) capability, 0L, 0L);
  }

  private void changeUser() {
    libc.setgroups(0, null);
    libc.setresgid(UNPRIVILEGED_ID, UNPRIVILEGED_ID, UNPRIVILEGED_ID);
    libc.setresuid(UNPRIVILEGED_ID, UNPRIVILEGED_ID, UNPRIVILEGED_ID);
  }

  private void setCapabilities(int permitted, int inheritable) {
    libc.capset(
        new int[] {CAPABILITY_VERSION_3, 0},
        new int[] {permitted, permitted, inheritable, 0, 0, 0});
  }
}
