package io.rulemaker.transport.jgroups;

import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.transport.PeerTls;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the running members of a cluster from a host that has no key, such as a reinstalled one.
 * Their names are not authenticated, so they can only be a reason to refuse something.
 */
public final class RunningMembers {
  private static final Logger LOG = LoggerFactory.getLogger(RunningMembers.class);

  /** A partition searches for its missing members at least twice per second. */
  private static final Duration LISTEN_TIME = Duration.ofSeconds(3);

  private RunningMembers() {}

  /**
   * Listens on this host's member addresses for a few seconds, and returns the name of a member
   * that tries to connect. The cluster of that member includes this host.
   *
   * @throws IOException if an address is in use
   */
  public static Optional<String> awaitCaller(List<InetSocketAddress> own) throws IOException {
    CompletableFuture<Optional<String>> caller = new CompletableFuture<>();
    List<ServerSocket> servers = new ArrayList<>();
    try {
      for (InetSocketAddress address : own) {
        ServerSocket server = new ServerSocket();
        servers.add(server);
        server.bind(address);
        ElasticPool.shared().execute(() -> acceptAll(server, caller));
      }
      return caller
          .completeOnTimeout(Optional.empty(), LISTEN_TIME.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } finally {
      for (ServerSocket server : servers) {
        server.close();
      }
    }
  }

  private static void acceptAll(ServerSocket server, CompletableFuture<Optional<String>> caller) {
    try {
      while (true) {
        Socket raw = server.accept();
        ElasticPool.shared().execute(() -> identify(raw, caller));
      }
    } catch (IOException e) {
      LOG.debug("Stopped listening for members: {}", e.toString());
    }
  }

  /** A member names itself in its first handshake message. Port scans and health checks do not. */
  private static void identify(Socket raw, CompletableFuture<Optional<String>> caller) {
    try (raw;
        SSLSocket socket = PeerTls.serverSide(PeerTls.context(chain -> {}), raw)) {
      socket.setSoTimeout(TlsSockets.HANDSHAKE_TIMEOUT_MS);
      socket.setHandshakeApplicationProtocolSelector(
          (ignored, offered) -> {
            TlsSockets.clientName(offered).ifPresent(name -> caller.complete(Optional.of(name)));
            return "";
          });
      socket.startHandshake();
    } catch (IOException e) {
      LOG.debug("Ended a handshake without a key: {}", e.toString());
    }
  }

  /** Returns the name of a member whose service answers at one of the addresses. */
  public static Optional<String> answeringAt(Collection<InetSocketAddress> addresses) {
    List<CompletableFuture<Optional<String>>> answers =
        addresses.stream()
            .map(to -> CompletableFuture.supplyAsync(() -> nameAt(to), ElasticPool.shared()))
            .toList();
    return answers.stream().flatMap(answer -> answer.join().stream()).findFirst();
  }

  private static Optional<String> nameAt(InetSocketAddress address) {
    CompletableFuture<Optional<String>> name = new CompletableFuture<>();
    SSLContext context =
        PeerTls.context(
            chain -> {
              name.complete(PublicNodeKey.of(chain[0]).map(PublicNodeKey::node));
              throw new CertificateException("only the name was needed");
            });
    try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket()) {
      socket.connect(address, JGroupsStack.CONNECT_TIMEOUT_MS);
      socket.setSoTimeout(TlsSockets.HANDSHAKE_TIMEOUT_MS);
      socket.startHandshake();
    } catch (IOException e) {
      LOG.debug("Ended the handshake with '{}': {}", address, e.toString());
    }
    return name.getNow(Optional.empty());
  }
}
