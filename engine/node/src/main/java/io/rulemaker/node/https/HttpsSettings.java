package io.rulemaker.node.https;

import java.nio.file.Path;
import java.util.List;

/**
 * The settings of a node's HTTPS server.
 *
 * @param listen the listen addresses, as {@code host:port}
 * @param certificate a PEM file with the private key and the certificate chain
 */
public record HttpsSettings(List<String> listen, Path certificate, Path users) {
  /** The default name of the certificate file, in the same directory as node.yaml. */
  public static final String CERTIFICATE = "https.pem";

  /** The default name of the users file, in the same directory as node.yaml. */
  public static final String USERS = "users";

  public HttpsSettings {
    listen = List.copyOf(listen);
  }
}
