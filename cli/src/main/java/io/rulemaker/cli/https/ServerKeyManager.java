package io.rulemaker.cli.https;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the active server certificate. A renewed certificate file applies to new connections
 * without a restart; if the file is invalid, the last valid certificate stays in use.
 */
final class ServerKeyManager extends X509ExtendedKeyManager {
  private static final Logger LOG = LoggerFactory.getLogger(ServerKeyManager.class);
  private static final String ALIAS = "https";

  /** A warning is logged if the certificate expires within this time. */
  private static final long EXPIRY_WARNING_MS = TimeUnit.DAYS.toMillis(21);

  private final WatchedFile file;
  private volatile ServerCertificate current;

  /**
   * Loads the certificate.
   *
   * @throws IOException if the certificate is unusable; the message is a single line for the
   *     operator
   */
  ServerKeyManager(Path file) throws IOException {
    this.file = new WatchedFile(file);
    this.file.changed();
    this.current = ServerCertificate.read(file);
    warn();
  }

  /** Reloads the certificate if its file has changed. */
  synchronized void look() {
    if (!file.changed()) {
      return;
    }
    try {
      current = ServerCertificate.read(file.path());
      LOG.info("Loaded the new HTTPS certificate from [{}]", file.path());
      warn();
    } catch (IOException e) {
      LOG.error(
          "Cannot reload the HTTPS certificate; keeping the previous one: {}", e.getMessage());
    }
  }

  private void warn() {
    if (current.expiresAtMs() - System.currentTimeMillis() < EXPIRY_WARNING_MS) {
      LOG.warn(
          "The certificate [{}] expires on {}: renew it",
          file.path(),
          current.chain().get(0).getNotAfter());
    }
  }

  /** Returns the certificate's expiry time in milliseconds since the Unix epoch. */
  long expiresAtMs() {
    return current.expiresAtMs();
  }

  /** Returns the TLS context for servers. */
  SSLContext context() throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {this}, null, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("TLS cannot be used: " + e.getMessage(), e);
    }
  }

  @Override
  public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
    return current.chain().get(0).getPublicKey().getAlgorithm().equals(keyType) ? ALIAS : null;
  }

  @Override
  public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
    return chooseEngineServerAlias(keyType, issuers, null);
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return current.chain().toArray(X509Certificate[]::new);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return current.key();
  }

  @Override
  public String[] getServerAliases(String keyType, Principal[] issuers) {
    return new String[] {ALIAS};
  }

  @Override
  public String[] getClientAliases(String keyType, Principal[] issuers) {
    return new String[0];
  }

  @Override
  public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
    return null;
  }
}
