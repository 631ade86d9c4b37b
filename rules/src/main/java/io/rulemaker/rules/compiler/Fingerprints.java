package io.rulemaker.rules.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Identifies the text of a policy, and the build that compiles it. */
public final class Fingerprints {
  private static final String THIS_CLASS = "io/rulemaker/rules/compiler/Fingerprints.class";

  private static String build;

  private Fingerprints() {}

  /** Returns the SHA-256 hash of a text in hexadecimal. */
  public static String of(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }

  /**
   * Returns a value that changes with the Java version and with the content of this module: the
   * vocabulary, the checks, and the built-in rules, which also record the Drools version.
   *
   * @throws IOException if this module is not on the class path
   */
  static synchronized String ofBuild() throws IOException {
    if (build == null) {
      CRC32 checksum = new CRC32();
      try (Stream<Path> files = Files.walk(module().toRealPath())) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          checksum.update(Files.readAllBytes(file));
        }
      }
      build = Runtime.version().feature() + "/" + checksum.getValue() + "/";
    }
    return build;
  }

  private static Path module() throws IOException {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .filter(
            entry ->
                String.valueOf(entry.getFileName()).matches("rulemaker-rules-.*\\.jar")
                    || Files.exists(entry.resolve(THIS_CLASS)))
        .findFirst()
        .orElseThrow(() -> new IOException("The rules module is not on the class path"));
  }
}
