package io.rulemaker.transport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the Java runtime's {@code keytool}, because Java has no public API for creating
 * certificates.
 */
public final class Keytool {
  private Keytool() {}

  /**
   * Generates a private key and a self-signed certificate in a new PKCS12 file.
   *
   * @param file the file to write; keytool makes it world-readable, so it must be in a private
   *     directory
   * @param password the password of the file and its key; visible to other users of the host while
   *     keytool runs
   * @param alias the alias of the entry
   * @param owner the subject name of the certificate, such as {@code CN=…}
   * @param days how long the certificate is valid
   * @param extensions the certificate extensions, in the format of keytool's {@code -ext} option
   * @throws IOException if keytool fails; the message is one line for the operator
   */
  public static void generateKeyPair(
      Path file, String password, String alias, String owner, int days, List<String> extensions)
      throws IOException {
    List<String> command = command("-genkeypair", file, password, alias);
    command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1", "-storetype", "PKCS12"));
    command.addAll(List.of("-dname", owner, "-validity", String.valueOf(days)));
    extensions.forEach(extension -> command.addAll(List.of("-ext", extension)));
    run(command);
  }

  /**
   * Issues a certificate for one key, signed with another key.
   *
   * @param file the keystore with the key to certify
   * @param password the password of both keystores
   * @param by the keystore with the signing key
   * @param days how long the certificate is valid
   * @param target the file to which the certificate is written
   * @throws IOException if keytool fails; the message is one line for the operator
   */
  static void sign(
      Path file, String alias, String password, Path by, String byAlias, int days, Path target)
      throws IOException {
    String request = target.resolveSibling("request").toString();
    List<String> asking = command("-certreq", file, password, alias);
    asking.addAll(List.of("-file", request));
    run(asking);
    List<String> signing = command("-gencert", by, password, byAlias);
    signing.addAll(List.of("-infile", request, "-outfile", target.toString()));
    signing.addAll(List.of("-validity", String.valueOf(days)));
    run(signing);
  }

  /** Returns the common leading arguments of a keytool command on a keystore entry. */
  private static List<String> command(String what, Path file, String password, String alias) {
    String tool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    List<String> command = new ArrayList<>(List.of(tool, what, "-alias", alias));
    command.addAll(List.of("-storepass", password, "-keystore", file.toString()));
    return command;
  }

  private static void run(List<String> command) throws IOException {
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    keytool.getOutputStream().close();
    String said;
    try (InputStream out = keytool.getInputStream()) {
      said = new String(out.readAllBytes(), StandardCharsets.UTF_8);
    }
    try {
      if (keytool.waitFor() != 0) {
        throw new IOException("keytool says: " + said.strip().replace('\n', ' '));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while keytool ran", e);
    }
  }
}
