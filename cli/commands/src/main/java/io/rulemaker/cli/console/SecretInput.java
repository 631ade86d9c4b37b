package io.rulemaker.cli.console;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.node.https.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reads a secret that the operator has generated, from a file or from standard input. */
public final class SecretInput {
  /** A secret is hashed without iterations, so it must be too long to guess. */
  private static final int MIN_LENGTH = 32;

  /** A longer token would not fit into the Authorization header. */
  private static final int MAX_LENGTH = 256;

  private static final int MAX_INPUT_BYTES = 4_096;
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private SecretInput() {}

  /**
   * Returns the secret without a byte order mark and surrounding white space. No error quotes it.
   *
   * @param what the name of the secret in errors, such as {@code token}
   * @param file a file that only its owner can access, or {@code -} for standard input
   */
  public static String read(String what, String file) {
    boolean stdin = file.equals("-");
    String text;
    try {
      text =
          stdin
              ? new String(System.in.readNBytes(MAX_INPUT_BYTES), StandardCharsets.UTF_8)
              : SecretFile.read(Path.of(file));
    } catch (IOException e) {
      throw INVALID_INPUT.exception(e, "Cannot read the %s: %s", what, e.getMessage());
    }
    String secret = text.replaceFirst("^" + BYTE_ORDER_MARK, "").strip();
    String problem = problem(secret);
    if (problem != null) {
      throw INVALID_INPUT.exception(
          "Invalid %s in %s: it has %s; expected one line of %s to %s ASCII characters. Generate"
              + " it with 'openssl rand -hex 32'.",
          what, stdin ? "standard input" : "'" + file + "'", problem, MIN_LENGTH, MAX_LENGTH);
    }
    return secret;
  }

  private static String problem(String secret) {
    if (!secret.matches("[ -~\\r\\n]*")) {
      return "other characters, or is UTF-16 text";
    } else if (secret.lines().count() > 1) {
      return "several lines";
    }
    return secret.length() < MIN_LENGTH || secret.length() > MAX_LENGTH
        ? secret.length() + " characters"
        : null;
  }
}
