package io.rulemaker.node.https;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS configuration of the server. A renewed certificate file applies to new connections
 * without a restart; if the file is invalid, the last valid certificate stays in use.
 */
final class ServerTls {
  private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);
  private static final long EXPIRY_WARNING_MS = TimeUnit.DAYS.toMillis(21);
  private static final int SESSION_CACHE_SIZE = 200;

  private final SslContextFactory.Server factory = new SslContextFactory.Server();
  private final Path file;

  /**
   * The identity, change time, size and mode of the file. It is taken before the file is read, so
   * that a change during the read is detected too.
   */
  private String stamp;

  private volatile long expiresAtMs;

  ServerTls(Path certificate) throws IOException, GeneralSecurityException {
    file = certificate;
    stamp = readStamp();
    factory.setIncludeProtocols("TLSv1.3", "TLSv1.2");
    factory.setSslSessionCacheSize(SESSION_CACHE_SIZE);
    factory.setKeyStorePassword("");
    factory.setKeyStore(readKeyStore());
  }

  SslContextFactory.Server factory() {
    return factory;
  }

  /** Returns the certificate's expiry time in milliseconds since the Unix epoch. */
  long expiresAtMs() {
    return expiresAtMs;
  }

  void reloadIfChanged() {
    String before = stamp;
    stamp = readStamp();
    if (stamp.equals(before)) {
      return;
    }
    try {
      KeyStore store = readKeyStore();
      factory.reload(reloading -> reloading.setKeyStore(store));
      LOG.info("Loaded the new HTTPS certificate from '{}'", file);
    } catch (Exception e) {
      LOG.error(
          "Cannot reload the HTTPS certificate; keeping the previous one: {}", e.getMessage());
    }
  }

  private KeyStore readKeyStore() throws IOException, GeneralSecurityException {
    ServerCertificate certificate = ServerCertificate.read(file);
    // The store exists only in memory, so PKCS12's slow key derivation would protect nothing.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry(
        "https", certificate.key(), new char[0], certificate.chain().toArray(Certificate[]::new));
    expiresAtMs = certificate.expiresAtMs();
    if (expiresAtMs - System.currentTimeMillis() < EXPIRY_WARNING_MS) {
      LOG.warn(
          "The HTTPS certificate '{}' expires at {}; renew it, or clients will reject the"
              + " server",
          file,
          Instant.ofEpochMilli(expiresAtMs));
    }
    return store;
  }

  private String readStamp() {
    try {
      return Files.readAttributes(file, "unix:ino,ctime,size,mode").toString();
    } catch (IOException e) {
      return "unreadable: " + e.getMessage();
    }
  }
}
