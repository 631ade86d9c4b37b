package io.rulemaker.cli;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.node.https.ServerCertificate;
import io.rulemaker.transport.AcceptLoop;
import io.rulemaker.transport.PeerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/** A server on the loopback interface from which commands can fetch a witness's certificate. */
public final class TestWitness implements AutoCloseable {
  private final ServerSocket server;

  public TestWitness() throws IOException {
    ServerCertificate certificate = ServerCertificate.generate(List.of("witness"));
    server =
        PeerTls.context(certificate.key(), certificate.chain(), clients -> {})
            .getServerSocketFactory()
            .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    DaemonThread.begin(() -> AcceptLoop.run(server, TestWitness::greet), "witness");
  }

  private static void greet(Socket client) {
    try (client) {
      client.getInputStream().read();
    } catch (IOException e) {
      // The client hangs up as soon as it has the certificate.
    }
  }

  public String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
