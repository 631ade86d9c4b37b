package io.rulemaker.transport.witness;

import io.rulemaker.common.HostPort;
import io.rulemaker.transport.PeerTls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * The address of a witness and the fingerprint of its certificate, as set in the cluster property
 * {@code witness}: {@code HOST:PORT/FINGERPRINT}.
 *
 * @param fingerprint the first half of the certificate's SHA-256 digest, in hexadecimal; null if it
 *     is not known yet
 */
public record WitnessAddress(String host, int port, String fingerprint) {
  public static final int PORT = 7820;

  private static final int FINGERPRINT_BYTES = 16;

  /** Parses an address with optional port and fingerprint; throws if it is invalid. */
  public static WitnessAddress parse(String text) {
    String[] parts = text.split("/(?=[0-9a-f]{32}$)", 2);
    HostPort address = HostPort.parse(parts[0], PORT);
    if (address.port() == 0) {
      throw new IllegalArgumentException("invalid port 0; expected 1 to 65535");
    }
    return new WitnessAddress(address.host(), address.port(), parts.length == 1 ? null : parts[1]);
  }

  public static String fingerprint(Certificate certificate) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
      return HexFormat.of().formatHex(digest, 0, FINGERPRINT_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot encode the certificate", e);
    }
  }

  /** Fetches the witness's certificate, and returns this address with its fingerprint. */
  public WitnessAddress lookUp(int timeoutMs) throws IOException {
    try (SSLSocket socket = connect(PeerTls.context(this::check), timeoutMs)) {
      return new WitnessAddress(
          host, port, fingerprint(socket.getSession().getPeerCertificates()[0]));
    }
  }

  /** Connects; the timeout also applies to each read during the handshake. */
  SSLSocket connect(SSLContext context, int timeoutMs) throws IOException {
    return connect(context, timeoutMs, timeoutMs);
  }

  SSLSocket connect(SSLContext context, int connectTimeoutMs, int readTimeoutMs)
      throws IOException {
    SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket();
    try {
      socket.connect(new InetSocketAddress(host, port), connectTimeoutMs);
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(readTimeoutMs);
      socket.startHandshake();
      socket.setSoTimeout(0);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Describes why a witness is unreachable and how to fix it. */
  public static String obstacle(IOException e) {
    if (e instanceof ConnectException) {
      return "connection refused: the witness is not listening; start it with 'systemctl start rulemaker-witness'";
    }
    if (e instanceof SocketTimeoutException || e instanceof NoRouteToHostException) {
      return "no response: check that the host is up and that its firewall allows the port";
    }
    if (e instanceof UnknownHostException) {
      return "the host name cannot be resolved";
    }
    if (e instanceof SSLException) {
      return "its certificate has changed: if the witness was reinstalled, add it again with"
          + " 'rulemaker cluster witness add'";
    }
    return String.valueOf(e.getMessage());
  }

  /**
   * Accepts the certificate with the known fingerprint, or any certificate if no fingerprint is
   * known.
   */
  void check(X509Certificate[] chain) throws CertificateException {
    if (fingerprint != null && !fingerprint.equals(fingerprint(chain[0]))) {
      throw new CertificateException(
          "the certificate does not match the pinned witness certificate");
    }
  }

  /** Returns the value for the cluster property {@code witness}. */
  @Override
  public String toString() {
    return where() + (fingerprint == null ? "" : "/" + fingerprint);
  }

  /** Returns {@code HOST:PORT}. */
  public String where() {
    return new HostPort(host, port).toString();
  }
}
