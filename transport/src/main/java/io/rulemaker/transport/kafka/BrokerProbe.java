package io.rulemaker.transport.kafka;

import io.rulemaker.common.HostPort;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;

/**
 * Diagnoses what the Kafka client does not report: whether a server listens at the brokers'
 * bootstrap and advertised addresses, and whether it expects TLS. Sends an ApiVersions request, the
 * first request of every Kafka client, which needs no authentication.
 */
record BrokerProbe(KafkaSettings settings) {
  private static final int TIMEOUT_MS = 2_000;

  /** An ApiVersions request: length, API key, version 0, correlation id, no client id. */
  private static final byte[] API_VERSIONS_REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 0, -1, -1};

  /** The first byte of a TLS alert, with which a TLS server rejects a plaintext request. */
  private static final int TLS_ALERT = 0x15;

  /** The first byte of the length prefix of a small Kafka response. */
  private static final int RESPONSE_FIRST_BYTE = 0;

  private boolean usesTls() {
    return protocol().endsWith("SSL");
  }

  private String protocol() {
    return settings.client().getOrDefault("security.protocol", "PLAINTEXT");
  }

  /**
   * Checks for a TLS mismatch before the Kafka client connects. A plaintext client would misread a
   * TLS broker's alert as a response length, allocate 352 MB at once, and possibly lose its thread
   * to an out-of-memory error.
   */
  void checkTls() throws RetriableBrokerException {
    if (usesTls()) {
      return;
    }
    try (Socket socket = connectToAny(settings.brokers())) {
      if (firstByte(socket) == TLS_ALERT) {
        throw new RetriableBrokerException(settings, mismatch(), null);
      }
    } catch (IOException e) {
      return; // No broker is listening; the Kafka client will keep retrying.
    }
  }

  /** Returns why the brokers do not respond, and how to fix it. */
  String diagnose() {
    try (Socket socket = connectToAny(settings.brokers())) {
      int first = firstByte(socket);
      if (first == (usesTls() ? RESPONSE_FIRST_BYTE : TLS_ALERT)) {
        return mismatch();
      }
      InetSocketAddress server = (InetSocketAddress) socket.getRemoteSocketAddress();
      return diagnoseAdvertised(
          first < 0 ? List.of() : AdvertisedAddresses.query(settings, server, TIMEOUT_MS));
    } catch (IOException e) {
      return "are unreachable (%s); check bootstrap in node.yaml, and %s"
          .formatted(e.getMessage(), remedy(e.getCause()));
    }
  }

  private static String diagnoseAdvertised(List<String> addresses) {
    for (String address : addresses) {
      try {
        connectToAny(address).close();
      } catch (IOException e) {
        return ("advertise an address that this node cannot reach (%s); correct advertised.listeners"
                + " of that broker, or check %s")
            .formatted(e.getMessage(), remedy(e.getCause()));
      }
    }
    return addresses.isEmpty()
        ? "are not responding; check bootstrap and security.protocol in node.yaml, and the broker logs"
        : "are not responding; check the broker logs, and the advertised addresses " + addresses;
  }

  /** Returns what the operator must check after a failed connection attempt. */
  private static String remedy(Throwable failure) {
    if (failure instanceof ConnectException) {
      return "that a broker is running and listens on that port";
    } else if (failure instanceof SocketTimeoutException) {
      return "that the host is up and no firewall drops packets to that port";
    } else if (failure instanceof UnknownHostException) {
      return "name resolution on this node";
    }
    return "the route to that host, and that no firewall rejects the connection";
  }

  private String mismatch() {
    String sasl = protocol().startsWith("SASL_") ? "SASL_" : "";
    return ("%s TLS on this port; check bootstrap in node.yaml, or set security.protocol"
            + " of the bus to '%s'")
        .formatted(usesTls() ? "do not use" : "require", sasl + (usesTls() ? "PLAINTEXT" : "SSL"));
  }

  /** Connects to the first reachable one of several addresses, which are separated by commas. */
  private static Socket connectToAny(String addresses) throws IOException {
    IOException failure = null;
    for (String address : addresses.split(",")) {
      Socket socket = new Socket();
      try {
        socket.setSoTimeout(TIMEOUT_MS);
        socket.connect(endpoint(address.strip()), TIMEOUT_MS);
        return socket;
      } catch (IOException | IllegalArgumentException e) {
        socket.close();
        failure = new IOException(address.strip() + ": " + e.getMessage(), e);
      }
    }
    throw failure;
  }

  private static InetSocketAddress endpoint(String address) throws IOException {
    InetSocketAddress endpoint = HostPort.parse(address).resolve();
    if (endpoint.isUnresolved()) {
      throw new UnknownHostException("no such host");
    }
    return endpoint;
  }

  private static int firstByte(Socket socket) {
    try {
      socket.getOutputStream().write(API_VERSIONS_REQUEST);
      return socket.getInputStream().read();
    } catch (IOException e) {
      return -1; // The server accepted the connection but did not respond.
    }
  }
}
