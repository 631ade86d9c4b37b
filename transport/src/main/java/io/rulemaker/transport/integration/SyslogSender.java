package io.rulemaker.transport.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import io.rulemaker.cib.integration.Integration;
import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Sends each event as a syslog message (RFC 5424) over UDP (RFC 5426), TCP (RFC 6587) or TLS (RFC
 * 5425). Syslog has no acknowledgement, so a server can be unreachable, but cannot reject an event.
 */
final class SyslogSender implements Protocol {
  private static final int DAEMON_FACILITY = 3;

  /** How long to wait for the ICMP error that reports a closed UDP port. */
  private static final int ICMP_TIMEOUT_MS = 100;

  /** How long to wait for the server to close a connection, which shows that it has read it. */
  private static final int CLOSE_TIMEOUT_MS = 2_000;

  /** Each transport has the message size that its servers accept by default. */
  private enum Transport {
    UDP(514, 2_048),
    TCP(514, 8_000),
    TLS(6_514, 8_000);

    final int port;
    final int maxBytes;

    Transport(int port, int maxBytes) {
      this.port = port;
      this.maxBytes = maxBytes;
    }
  }

  private final Transport transport;
  private final HostAndPort server;
  private final SSLSocketFactory sockets;

  SyslogSender(Integration integration) throws IOException, GeneralSecurityException {
    List<String> parts = Splitter.on("://").splitToList(integration.get("server", ""));
    transport =
        parts.size() == 1
            ? Transport.UDP
            : Transport.valueOf(parts.get(0).toUpperCase(Locale.ROOT));
    server = HostAndPort.fromString(parts.get(parts.size() - 1)).withDefaultPort(transport.port);
    sockets = CertificateAuthority.sockets(integration);
  }

  @Override
  public DeliveryResult send(OutgoingEvent event) throws IOException {
    int priority = DAEMON_FACILITY * 8 + event.severity().code;
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    String header = "<" + priority + ">1 " + now + " " + hostName() + " rulemaker - - - ";
    String body = ShortenedEvent.of(event.json(), transport.maxBytes - header.length());
    byte[] message = (header + body).getBytes(UTF_8);
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getByName(server.getHost()), server.getPort());
    if (transport == Transport.UDP) {
      sendDatagram(address, message);
    } else {
      sendStream(address, message);
    }
    return DeliveryResult.DELIVERED;
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "-"; // The server then uses the address of the sender.
    }
  }

  private static void sendDatagram(InetSocketAddress address, byte[] message) throws IOException {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(address);
      socket.setSoTimeout(ICMP_TIMEOUT_MS);
      socket.send(new DatagramPacket(message, message.length));
      socket.receive(new DatagramPacket(new byte[1], 1));
    } catch (SocketTimeoutException expected) {
      // No error has come back.
    }
  }

  /** Uses a new connection, because a write to one that the server has lost would still succeed. */
  private void sendStream(InetSocketAddress address, byte[] message) throws IOException {
    try (Socket plain = new Socket(Proxy.NO_PROXY)) {
      plain.connect(address, CONNECT_TIMEOUT_MS);
      plain.setSoTimeout(RESPONSE_TIMEOUT_MS);
      try (Socket socket = transport == Transport.TLS ? handshake(plain) : plain) {
        OutputStream out = socket.getOutputStream();
        out.write((message.length + " ").getBytes(UTF_8));
        out.write(message);
        socket.shutdownOutput();
        awaitClose(socket);
      }
    }
  }

  private Socket handshake(Socket plain) throws IOException {
    SSLSocket socket =
        (SSLSocket) sockets.createSocket(plain, server.getHost(), server.getPort(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  /** Throws if the server resets the connection or sends a TLS alert. */
  private static void awaitClose(Socket socket) throws IOException {
    socket.setSoTimeout(CLOSE_TIMEOUT_MS);
    try {
      if (socket.getInputStream().read() >= 0) {
        throw new IntegrationException("the server does not speak syslog on this port");
      }
    } catch (SocketTimeoutException expected) {
      // A server may keep its side open.
    }
  }
}
