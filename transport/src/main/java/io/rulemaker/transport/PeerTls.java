package io.rulemaker.transport;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;

/** Creates TLS 1.3 contexts for hosts that verify each other without certificate authorities. */
public final class PeerTls {
  private static final String PROTOCOL = "TLSv1.3";

  private PeerTls() {}

  /** Decides whether to accept a peer. */
  @FunctionalInterface
  public interface Check {
    /** Throws to reject a peer. The chain starts with the peer's own certificate. */
    void check(X509Certificate[] chain) throws CertificateException;
  }

  private record Trust(Check peers) implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      peers.check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      peers.check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  /** Presents one key. Unlike a key store, it is cheap enough to create for each connection. */
  private record OwnKey(PrivateKey key, List<X509Certificate> chain) implements X509KeyManager {
    private static final String ALIAS = "own";

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
      return List.of(types).contains(key.getAlgorithm()) ? ALIAS : null;
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
      return type.equals(key.getAlgorithm()) ? ALIAS : null;
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return key;
    }
  }

  /** Returns a context for connections on which this side presents no certificate. */
  public static SSLContext context(Check peers) {
    return context((KeyManager[]) null, peers);
  }

  /** Returns a context for connections on which this side authenticates with the given key. */
  public static SSLContext context(PrivateKey key, List<X509Certificate> chain, Check peers) {
    return context(new KeyManager[] {new OwnKey(key, chain)}, peers);
  }

  /** Returns the server side of a connection on which the client must present a certificate. */
  public static SSLSocket serverSide(SSLContext context, Socket raw) throws IOException {
    SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket(raw, null, /* autoClose= */ true);
    socket.setUseClientMode(false);
    socket.setNeedClientAuth(true);
    socket.setEnabledProtocols(new String[] {PROTOCOL});
    // The services run without the optimizing JIT compiler, and so without the CPU's AES
    // instructions. AES-GCM then takes five times as long as ChaCha20-Poly1305.
    socket.setEnabledCipherSuites(
        Stream.of(socket.getEnabledCipherSuites())
            .sorted(Comparator.comparing(suite -> !suite.equals("TLS_CHACHA20_POLY1305_SHA256")))
            .toArray(String[]::new));
    return socket;
  }

  /**
   * Performs the handshake and returns the peer's certificates. A resumed session bypasses the
   * {@link Check}, so a server must check them again.
   */
  public static X509Certificate[] handshake(SSLSocket socket) throws IOException {
    socket.startHandshake();
    return Stream.of(socket.getSession().getPeerCertificates()).toArray(X509Certificate[]::new);
  }

  private static SSLContext context(KeyManager[] keys, Check peers) {
    try {
      SSLContext context = SSLContext.getInstance(PROTOCOL);
      context.init(keys, new TrustManager[] {new Trust(peers)}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime lacks TLS 1.3", e);
    }
  }
}
