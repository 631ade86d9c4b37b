package io.rulemaker.transport;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Creates TLS 1.3 contexts for hosts that verify each other without certificate authorities. */
public final class PeerTls {
  private static final char[] PASSWORD = "rulemaker".toCharArray();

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

  /** Returns a context for connections on which this side presents no certificate. */
  public static SSLContext context(Check peers) throws GeneralSecurityException {
    return context((KeyManager[]) null, peers);
  }

  /** Returns a context for connections on which this side authenticates with the given key. */
  public static SSLContext context(Key key, Certificate[] chain, Check peers)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("own", key, PASSWORD, chain);
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, PASSWORD);
    return context(keys.getKeyManagers(), peers);
  }

  /** Performs the server side of a handshake, in which the client must present a certificate. */
  public static SSLSocket accept(SSLContext context, Socket raw) throws IOException {
    SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket(raw, null, /* autoClose= */ true);
    socket.setUseClientMode(false);
    socket.setNeedClientAuth(true);
    socket.startHandshake();
    return socket;
  }

  private static SSLContext context(KeyManager[] keys, Check peers)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(keys, new TrustManager[] {new Trust(peers)}, null);
    return context;
  }
}
