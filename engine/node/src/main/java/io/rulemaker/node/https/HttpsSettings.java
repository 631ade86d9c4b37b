package io.rulemaker.node.https;

import java.nio.file.Path;
import java.util.List;

/**
 * The host-specific settings of a node's HTTPS server. They do not enable it.
 *
 * @param listen the listen addresses, as {@code host:port}; if empty, all addresses with the port
 *     of the cluster
 * @param certificate a PEM file with the private key and the certificate chain
 */
public record HttpsSettings(List<String> listen, Path certificate) {
  /** The default name of the certificate file, in the same directory as node.yaml. */
  public static final String CERTIFICATE = "https.pem";

  public HttpsSettings {
    listen = List.copyOf(listen);
  }

  /** Returns the settings that apply if the cluster enables the console on a port. */
  HttpsSettings withDefaultPort(int port) {
    return listen.isEmpty() ? new HttpsSettings(List.of("0.0.0.0:" + port), certificate) : this;
  }
}
