package io.rulemaker.cli.cluster;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.transport.PeerTls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * The data that a joining host received in exchange for its join code.
 *
 * @param welcome its name, role and files
 * @param address the local address of its connection to the inviting host, at which that host can
 *     reach it
 */
record InvitedHost(Invitation.Welcome welcome, InetAddress address) {
  private static final int CONNECT_TIMEOUT_MS = 5_000;
  private static final int RESPONSE_TIMEOUT_MS = 10_000;
  private static final int LIMIT_BYTES = 4 << 20;

  /**
   * Sends a join code to the host that issued it.
   *
   * @param host {@code HOST:PORT}, as printed by 'cluster invite'
   * @throws CommandFailure if that host is unreachable, presents a different certificate, or
   *     rejects the code
   */
  static InvitedHost ask(String host, JoinCode code) throws CommandFailure {
    InetSocketAddress where = AddressArgumentParser.socket("", host);
    try (SSLSocket socket =
        (SSLSocket)
            PeerTls.context(chain -> check(chain[0], code)).getSocketFactory().createSocket()) {
      socket.connect(where, CONNECT_TIMEOUT_MS);
      socket.setSoTimeout(RESPONSE_TIMEOUT_MS);
      socket.getOutputStream().write(code.secret());
      socket.getOutputStream().flush();
      byte[] answer = socket.getInputStream().readNBytes(LIMIT_BYTES);
      Invitation.Welcome welcome = Invitation.JSON.readValue(answer, Invitation.Welcome.class);
      if (welcome.guest() == null) {
        throw new CommandFailure(
            ExitCodes.DENIED, "[" + host + "] rejected the request: " + welcome.refused());
      }
      return new InvitedHost(welcome, socket.getLocalAddress());
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, "[" + host + "] " + what(e), e);
    }
  }

  private static String what(Exception e) {
    if (e instanceof ConnectException) {
      return "refused the connection: check that 'rulemaker cluster invite' is still running"
          + " there";
    }
    if (e instanceof SocketTimeoutException || e instanceof NoRouteToHostException) {
      return "did not respond: open this port in its firewall, or invite with another"
          + " --listen address";
    }
    if (e instanceof java.net.UnknownHostException) {
      return "cannot be resolved";
    }
    if (e instanceof SSLException) {
      return "is not the host that issued this code, or the code was mistyped";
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
