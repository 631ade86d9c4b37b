package io.rulemaker.cli.cluster;

import static com.google.common.primitives.Bytes.concat;
import static io.rulemaker.admin.common.AdminException.Kind.DENIED;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.common.HostPort;
import io.rulemaker.transport.PeerTls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * The data that a joining host received in exchange for its join code.
 *
 * @param welcome the joining host's name, role and files
 * @param address the joining host's local address on the connection to the inviting host
 */
record InvitedHost(Invitation.Welcome welcome, InetAddress address) {
  private static final int CONNECT_TIMEOUT_MS = 5_000;
  private static final int RESPONSE_TIMEOUT_MS = 10_000;
  private static final int LIMIT_BYTES = 4 << 20;
  private static final long CLOCK_SKEW_WARNING_MS = 5_000;

  /** Provides the join code for the host that presents a certificate. */
  interface CodeSource {
    JoinCode codeFor(X509Certificate shown) throws GeneralSecurityException;
  }

  /**
   * Sends a join code and this host's public key to the host that issued the code.
   *
   * @param host {@code HOST:PORT}, as printed by 'cluster invite'
   * @param key null to preview the invitation without redeeming the code
   * @throws AdminException if that host is unreachable, presents a different certificate, or
   *     rejects the code
   */
  static InvitedHost ask(String host, JoinCode code, PublicKey key) {
    try {
      InvitedHost invited = exchange(AddressArgumentParser.parse(host), shown -> code, key);
      if (invited.welcome.guest() == null) {
        throw DENIED.exception("'%s' rejected the request: %s", host, invited.welcome.refused());
      }
      return invited;
    } catch (IOException e) {
      throw INVALID_INPUT.exception(e, "'%s' %s", host, describe(e));
    }
  }

  /** Sends a join request, and returns the response even if it is a rejection. */
  static InvitedHost exchange(HostPort host, CodeSource codes, PublicKey key) throws IOException {
    SSLContext context = PeerTls.context(chain -> codeFor(chain[0], codes));
    try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket()) {
      socket.connect(host.resolve(), CONNECT_TIMEOUT_MS);
      socket.setSoTimeout(RESPONSE_TIMEOUT_MS);
      JoinCode code = codeFor(PeerTls.handshake(socket)[0], codes);
      socket.getOutputStream().write(request(code, key));
      socket.getOutputStream().flush();
      byte[] answer = socket.getInputStream().readNBytes(LIMIT_BYTES);
      return new InvitedHost(parse(answer), socket.getLocalAddress());
    } catch (CertificateException e) {
      throw new SSLException(e);
    }
  }

  /** Returns a warning if the clocks differ so much that the logs are hard to correlate. */
  Optional<String> clockWarning() {
    long skewMs = Math.abs(System.currentTimeMillis() - welcome.timeMs());
    return skewMs > CLOCK_SKEW_WARNING_MS
        ? Optional.of(
            "The clocks of the two hosts differ by " + skewMs / 1_000 + " s: run NTP on both.")
        : Optional.empty();
  }

  static byte[] request(JoinCode code, PublicKey key) {
    byte[] version = {(byte) Invitation.FORMAT.number()};
    byte[] encoded = key == null ? new byte[Invitation.PUBLIC_KEY_BYTES] : key.getEncoded();
    return concat(version, code.secret(), encoded);
  }

  static Invitation.Welcome parse(byte[] response) throws IOException {
    Invitation.Welcome welcome = Invitation.JSON.readValue(response, Invitation.Welcome.class);
    if (welcome == null) {
      throw new IOException("expected a JSON object");
    }
    return welcome;
  }

  private static String describe(Exception e) {
    if (e instanceof ConnectException) {
      return "refused the connection: check that 'rulemaker cluster invite' is still running there";
    }
    if (e instanceof SocketTimeoutException || e instanceof NoRouteToHostException) {
      return "did not respond: open this port in its firewall, or invite with another --listen address";
    }
    if (e instanceof UnknownHostException) {
      return "cannot be resolved";
    }
    if (e.getCause() instanceof CertificateException) {
      return "is not the host that issued this code, or the code was mistyped";
    }
    if (e instanceof SSLException) {
      return "did not complete the TLS handshake ("
          + e.getMessage()
          + "): check the port, and retry";
    }
    return "sent an invalid response: " + e.getMessage();
  }

  /** Accepts only the certificate that the join code identifies. */
  private static JoinCode codeFor(X509Certificate shown, CodeSource codes)
      throws CertificateException {
    try {
      JoinCode code = codes.codeFor(shown);
      if (!code.isFrom(shown)) {
        throw new CertificateException("the certificate does not match the join code");
      }
      return code;
    } catch (GeneralSecurityException e) {
      throw new CertificateException(e.getMessage(), e);
    }
  }
}
