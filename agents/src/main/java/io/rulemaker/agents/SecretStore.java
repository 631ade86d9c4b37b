package io.rulemaker.agents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.common.process.Shortages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.List;

/** The secrets to which parameters can refer on this machine. */
@FunctionalInterface
public interface SecretStore {
  /** The maximum size of a secret. */
  int MAX_BYTES = 64 << 10;

  /**
   * Returns the current value of the secret with a valid name.
   *
   * @throws IOException with a message for the operator that does not reveal the value
   */
  String read(String name) throws IOException;

  /**
   * Returns a store that searches the node service's systemd credentials, and then its secrets
   * directory.
   */
  static SecretStore standard() {
    String credentials =
        System.getenv().getOrDefault("CREDENTIALS_DIRECTORY", "/run/credentials/rulemaker.service");
    return in(List.of(Path.of(credentials), Path.of("/etc/rulemaker/secrets")));
  }

  /**
   * Returns a store with one file per secret. The first directory that contains the file takes
   * precedence.
   */
  static SecretStore in(List<Path> directories) {
    return name -> {
      for (Path directory : directories) {
        if (Files.isRegularFile(directory.resolve(name))) {
          return content(directory.resolve(name));
        }
      }
      throw new IOException("it is not in any of " + directories);
    };
  }

  /** Returns a store that fails instead of waiting for a hung mount. */
  default SecretStore timeLimited() {
    return new TimeLimitedLookup<String, String>(Duration.ofSeconds(10), this::read)::find;
  }

  private static String content(Path file) throws IOException {
    if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
      throw new IOException("its file is world-readable; run: chmod 600 " + file);
    }
    if (!Files.isReadable(file)) {
      throw new IOException("this user may not read " + file);
    }
    if (Files.size(file) <= MAX_BYTES) {
      String value =
          new String(Shortages.outlast(() -> Files.readAllBytes(file)), UTF_8)
              .replaceFirst("\r?\n\\z", "");
      if (!value.isEmpty() && value.indexOf('\0') < 0 && value.indexOf('\uFFFD') < 0) {
        return value;
      }
    }
    throw new IOException(file + " must contain 1 to " + MAX_BYTES + " bytes of UTF-8 text");
  }
}
