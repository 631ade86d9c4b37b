package io.rulemaker.transport;

import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;

/**
 * The PKCS12 key file that authenticates a host as a node of a cluster. Members share the cluster's
 * private key and its self-signed certificate. An executor has its own key, with a certificate that
 * contains the executor's name and is signed by the cluster's key, so it cannot impersonate a
 * member or another executor. Connections without either kind of key are rejected. The file is
 * protected by its permissions, not by its password.
 */
public final class ClusterKey {
  /** PKCS12 requires a password. It provides no security; the file permissions do. */
  private static final char[] PASSWORD = "rulemaker".toCharArray();

  /** The keystore alias of the cluster's private key, which only members have. */
  private static final String ALIAS = "cluster";

  /** The keystore alias of an executor's private key. */
  private static final String NODE = "node";

  /** The keystore alias of the secret that an executor shares with the members. */
  private static final String SECRET = "secret";

  /** The keystore alias, in an executor's file, of the secret that all nodes share. */
  private static final String COMMON = "common";

  /** The certificate validity, which is effectively unlimited: operators rotate keys manually. */
  private static final Duration VALIDITY = Duration.ofDays(36_500);

  private final Path file;
  private final boolean memberKey;
  private final PrivateKey privateKey;
  private final Certificate[] chain;

  /**
   * The secrets from an executor's key file. Null on members, which derive them from the cluster
   * key.
   */
  private final Key executorSecret;

  private final Key commonSecret;

  private ClusterKey(Path file, KeyStore store) throws GeneralSecurityException {
    this.file = file;
    this.memberKey = store.isKeyEntry(ALIAS);
    this.privateKey = (PrivateKey) store.getKey(memberKey ? ALIAS : NODE, PASSWORD);
    this.chain = store.getCertificateChain(memberKey ? ALIAS : NODE);
    this.executorSecret = store.getKey(SECRET, PASSWORD);
    this.commonSecret = store.getKey(COMMON, PASSWORD);
  }

  /** Generates a new key file with mode 0600, which the operator copies to all members. */
  public static void generate(Path file) throws LinkException {
    if (Files.exists(file)) {
      throw error(file, "already exists; remove it to generate a new one", null);
    }
    try {
      KeyPair keys = Certificates.newKeyPair();
      X500Principal name = new X500Principal("CN=rulemaker cluster");
      Certificate certificate =
          Certificates.issue(name, keys.getPublic(), name, keys.getPrivate(), VALIDITY, List.of());
      write(newStore(ALIAS, keys.getPrivate(), certificate), file);
    } catch (IOException | GeneralSecurityException e) {
      throw error(file, "cannot be written: " + text(e), e);
    }
  }

  /** Writes the key file of an executor, with mode 0600. Requires the members' key. */
  public void issue(String node, Path target) throws LinkException {
    if (!memberKey) {
      throw error(file, "belongs to an executor and cannot issue keys", null);
    }
    try {
      KeyPair keys = Certificates.newKeyPair();
      Certificate certificate =
          Certificates.issue(
              new X500Principal("CN=" + node + ", OU=executor"),
              keys.getPublic(),
              certificate().getSubjectX500Principal(),
              privateKey,
              VALIDITY,
              List.of());
      KeyStore store = newStore(NODE, keys.getPrivate(), certificate, certificate());
      store.setKeyEntry(SECRET, new SecretKeySpec(secretOf(node), "AES"), PASSWORD, null);
      store.setKeyEntry(COMMON, new SecretKeySpec(common(), "AES"), PASSWORD, null);
      write(store, target);
    } catch (IOException | GeneralSecurityException e) {
      throw new LinkException("cannot issue a key for '" + node + "': " + text(e), e);
    }
  }

  /** Reads a key file. Fails if any user other than the owner can read or write it. */
  public static ClusterKey read(Path file) throws LinkException {
    try (InputStream in = Files.newInputStream(file)) {
      if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
          .matches("...--.--.")) {
        throw error(file, "is accessible to other users; run: chmod 600 " + file, null);
      }
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(in, PASSWORD);
      if (!store.isKeyEntry(ALIAS) && !store.isKeyEntry(NODE)) {
        throw error(file, "has no entry '" + ALIAS + "'; copy it from another member", null);
      }
      return new ClusterKey(file, store);
    } catch (IOException | GeneralSecurityException e) {
      throw error(file, "cannot be read: " + text(e) + "; copy it from another member", e);
    }
  }

  private static KeyStore newStore(String alias, PrivateKey key, Certificate... chain)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(alias, key, PASSWORD, chain);
    return store;
  }

  private static void write(KeyStore store, Path file)
      throws IOException, GeneralSecurityException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    store.store(content, PASSWORD);
    DurableFile.create(file.toAbsolutePath(), content.toByteArray(), Access.PRIVATE);
  }

  /** Returns whether this is the key that members share; otherwise it is an executor's. */
  public boolean isMemberKey() {
    return memberKey;
  }

  /** Returns the TLS context for mutually authenticated connections within this cluster. */
  public SSLContext tls() throws LinkException {
    X509Certificate cluster = (X509Certificate) chain[chain.length - 1];
    return tls(presented -> check(presented[0], cluster));
  }

  /** Accepts the cluster's certificate, and those that are signed with the cluster's key. */
  private static void check(X509Certificate presented, X509Certificate cluster)
      throws CertificateException {
    if (presented.equals(cluster)) {
      return;
    }
    presented.checkValidity();
    try {
      presented.verify(cluster.getPublicKey());
    } catch (GeneralSecurityException e) {
      throw new CertificateException("the certificate was not issued by this cluster", e);
    }
  }

  public X509Certificate certificate() {
    return (X509Certificate) chain[0];
  }

  /** Returns a TLS context that presents this key and accepts the peers that pass a check. */
  public SSLContext tls(PeerTls.Check peers) throws LinkException {
    try {
      return PeerTls.context(privateKey, chain, peers);
    } catch (GeneralSecurityException | IOException e) {
      throw error(file, "cannot be used: " + text(e), e);
    }
  }

  /** Derives 32 bytes that only members know. Secrets for different purposes are independent. */
  public byte[] memberSecret(String purpose) {
    if (!memberKey) {
      throw new IllegalStateException("an executor's key cannot derive the members' secrets");
    }
    return derive(privateKey.getEncoded(), purpose);
  }

  /**
   * Derives a secret shared by the members and one executor. When called on an executor's key,
   * ignores the {@code executor} argument and returns that executor's own secret.
   */
  public byte[] executorSecret(String executor, String purpose) {
    return derive(secretOf(executor), purpose);
  }

  /** Derives a secret that all members and executors know. */
  public byte[] commonSecret(String purpose) {
    return derive(common(), purpose);
  }

  private byte[] common() {
    return memberKey ? memberSecret("all nodes") : commonSecret.getEncoded();
  }

  private byte[] secretOf(String executor) {
    return memberKey ? memberSecret("executor " + executor) : executorSecret.getEncoded();
  }

  private static byte[] derive(byte[] secret, String purpose) {
    return Hmac.sha256(secret, purpose.getBytes(StandardCharsets.UTF_8));
  }

  private static LinkException error(Path file, String problem, Exception cause) {
    return new LinkException("cluster key '" + file + "' " + problem, cause);
  }

  private static String text(Exception e) {
    if (e instanceof NoSuchFileException) {
      return "no such file";
    }
    if (e instanceof AccessDeniedException) {
      return "permission denied";
    }
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }
}
