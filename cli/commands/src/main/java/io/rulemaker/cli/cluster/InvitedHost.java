package io.rulemaker.cli.cluster;

import static com.google.common.primitives.Bytes.concat;
import static io.rulemaker.admin.common.AdminException.Kind.DENIED;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.transport.PeerTls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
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

  /**
   * Sends a join code and this host's public key to the host that issued the code.
   *
   * @param host {@code HOST:PORT}, as printed by 'cluster invite'
   * @param key null to preview the invitation without redeeming the code
   * @throws AdminException if that host is unreachable, presents a different certificate, or
   *     rejects the code
   */
  static InvitedHost ask(String host, JoinCode code, PublicKey key) {
    InetSocketAddress where = AddressArgumentParser.parse(host).resolve();
    try (SSLSocket socket =
        (SSLSocket)
            PeerTls.context(chain -> check(chain[0], code)).getSocketFactory().createSocket()) {
      socket.connect(where, CONNECT_TIMEOUT_MS);
      socket.setSoTimeout(RESPONSE_TIMEOUT_MS);
      socket.getOutputStream().write(request(code, key));
      socket.getOutputStream().flush();
      byte[] answer = socket.getInputStream().readNBytes(LIMIT_BYTES);
      Invitation.Welcome welcome = parse(answer);
      if (welcome.guest() == null) {
        throw DENIED.exception("'%s' rejected the request: %s", host, welcome.refused());
      }
      return new InvitedHost(welcome, socket.getLocalAddress());
    } catch (IOException e) {
      throw INVALID_INPUT.exception(e, "'%s' %s", host, describe(e));
    }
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
  private static void check(X509Certificate shown, JoinCode code) throws CertificateException {
    try {
      if (!code.isFrom(shown)) {
        throw new CertificateException("the certificate does not match the join code");
      }
    } catch (GeneralSecurityException e) {
      throw new CertificateException(e.getMessage(), e);
    }
  }
}
