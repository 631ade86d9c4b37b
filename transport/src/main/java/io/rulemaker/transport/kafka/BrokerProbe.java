package io.rulemaker.transport.kafka;

import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;

/**
 * Diagnoses what the Kafka client does not report: whether a server listens at the brokers'
 * addresses, and whether it expects TLS. Sends an ApiVersions request, the first request of every
 * Kafka client, which needs no authentication.
 */
final class BrokerProbe {
  private static final int TIMEOUT_MS = 2_000;

  /** An ApiVersions request: length, API key, version 0, correlation id, no client id. */
  private static final byte[] API_VERSIONS_REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 0, -1, -1};

  /** The first byte of a TLS alert, with which a TLS server rejects a plaintext request. */
  private static final int TLS_ALERT = 0x15;

  /**
   * The first byte of a Kafka response's length prefix, which is zero because the response is
   * small.
   */
  private static final int RESPONSE_FIRST_BYTE = 0;

  private final KafkaSettings settings;
  private final boolean usesTls;

  BrokerProbe(KafkaSettings settings) {
    this.settings = settings;
    this.usesTls = protocol().endsWith("SSL");
  }

  private String protocol() {
    return settings.client().getOrDefault("security.protocol", "PLAINTEXT");
  }

  /**
   * Checks for a TLS mismatch before the Kafka client connects. A plaintext client would misread a
   * TLS broker's alert as a response length, allocate 352 MB at once, and possibly lose its thread
   * to an out-of-memory error.
   *
   * @throws RetriableBrokerException if this node is configured without TLS but the brokers expect
   *     it
   */
  void checkTls() throws RetriableBrokerException {
    if (usesTls) {
      return;
    }
    try {
      if (firstByte() == TLS_ALERT) {
        throw new RetriableBrokerException(
            "brokers [" + settings.brokers() + "] " + expectTls(), null);
      }
    } catch (IOException e) {
      return; // No broker is listening; the Kafka client will keep retrying.
    }
  }

  /**
   * Returns why the brokers do not respond and how to fix it; empty if no cause can be determined.
   */
  Optional<String> diagnose() {
    int first;
    try {
      first = firstByte();
    } catch (IOException e) {
      return Optional.of(
          "are unreachable ("
              + e.getMessage()
              + "); check bootstrap in node.yaml, that the brokers are running, and any"
              + " firewalls");
    }
    if (first == TLS_ALERT && !usesTls) {
      return Optional.of(expectTls());
    }
    if (first == RESPONSE_FIRST_BYTE && usesTls) {
      String plain = protocol().startsWith("SASL_") ? "SASL_PLAINTEXT" : "PLAINTEXT";
      return Optional.of(
          "do not use TLS on this port; check bootstrap in node.yaml, or set"
              + " security.protocol of the bus to ["
              + plain
              + "]");
    }
    return Optional.empty();
  }

  private String expectTls() {
    return "require TLS on this port; check bootstrap in node.yaml, or set"
        + " security.protocol of the bus to ["
        + (protocol().startsWith("SASL_") ? "SASL_SSL" : "SSL")
        + "]";
  }

  /** Returns the first byte from the first broker that listens; -1 if it sends none. */
  private int firstByte() throws IOException {
    IOException obstacle = null;
    for (String address : settings.brokers().split(",")) {
      try (Socket socket = new Socket()) {
        socket.setSoTimeout(TIMEOUT_MS);
        socket.connect(endpoint(address.strip()), TIMEOUT_MS);
        return firstByte(socket);
      } catch (IOException | IllegalArgumentException e) {
        obstacle = new IOException(address.strip() + ": " + e.getMessage(), e);
      }
    }
    throw obstacle;
  }

  private static InetSocketAddress endpoint(String address) throws IOException {
    int colon = address.lastIndexOf(':');
    String host = address.substring(0, Math.max(0, colon)).replaceAll("[\\[\\]]", "");
    InetSocketAddress endpoint =
        new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1)));
    if (endpoint.isUnresolved()) {
      throw new IOException("no such host");
    }
    return endpoint;
  }

  private static int firstByte(Socket socket) {
    try {
      socket.getOutputStream().write(API_VERSIONS_REQUEST);
      return socket.getInputStream().read();
    } catch (IOException e) {
      return -1; // The server is listening, but nothing more is known.
    }
  }
}
