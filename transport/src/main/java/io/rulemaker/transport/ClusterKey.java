package io.rulemaker.transport;

import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;

/**
 * The PKCS12 key file that authenticates a host as a node of a cluster. Members share the cluster's
 * private key and its self-signed certificate. An executor has its own key, with a certificate that
 * names it and is signed by the cluster's key, so it cannot impersonate a member or another
 * executor. Connections without either kind of key are rejected. The file is protected by its
 * permissions, not by its password.
 */
public final class ClusterKey {
  /** PKCS12 requires a password. It provides no security; the file permissions do. */
  private static final char[] PASSWORD = "rulemaker".toCharArray();

  /** The keystore alias of the cluster's private key, which only members have. */
  private static final String ALIAS = "cluster";

  /**
   * The keystore aliases in an executor's file: its private key, and the secret that it shares with
   * the members.
   */
  private static final String NODE = "node";

  private static final String SECRET = "secret";

  /** The keystore alias, in an executor's file, of the secret that all nodes share. */
  private static final String COMMON = "common";

  /** The certificate validity, which is effectively unlimited: operators rotate keys manually. */
  private static final Duration VALIDITY = Duration.ofDays(36_500);

  private static final Set<PosixFilePermission> OTHERS =
      EnumSet.of(
          PosixFilePermission.GROUP_READ,
          PosixFilePermission.GROUP_WRITE,
          PosixFilePermission.OTHERS_READ,
          PosixFilePermission.OTHERS_WRITE);

  private final Path file;
  private final KeyStore store;
  private final boolean memberKey;
  private final Certificate[] chain;

  private ClusterKey(Path file, KeyStore store) throws KeyStoreException {
    this.file = file;
    this.store = store;
    this.memberKey = store.isKeyEntry(ALIAS);
    this.chain = store.getCertificateChain(memberKey ? ALIAS : NODE);
  }

  /**
   * Generates a key file with mode 0600, which the operator copies to all members.
   *
   * @throws LinkException if the file already exists or cannot be written
   */
  public static void generate(Path file) throws LinkException {
    if (Files.exists(file)) {
      throw new LinkException(
          "cluster key [" + file + "] already exists; remove it to generate a new one", null);
    }
    try {
      KeyPair keys = Certificates.newKeyPair();
      X500Principal name = new X500Principal("CN=rulemaker cluster");
      Certificate certificate =
          Certificates.issue(name, keys.getPublic(), name, keys.getPrivate(), VALIDITY, List.of());
      write(newStore(ALIAS, keys.getPrivate(), certificate), file);
    } catch (IOException | GeneralSecurityException e) {
      throw new LinkException("cluster key [" + file + "] cannot be written: " + text(e), e);
    }
  }

  /**
   * Issues the key file of an executor, with mode 0600.
   *
   * @param node name of the executor
   * @param target the file to write
   * @throws LinkException if this is not the members' key, or the file cannot be written
   */
  public void issue(String node, Path target) throws LinkException {
    try {
      KeyPair keys = Certificates.newKeyPair();
      Certificate certificate =
          Certificates.issue(
              new X500Principal("CN=" + node + ", OU=executor"),
              keys.getPublic(),
              certificate().getSubjectX500Principal(),
              clusterPrivateKey(),
              VALIDITY,
              List.of());
      KeyStore own = newStore(NODE, keys.getPrivate(), certificate, certificate());
      own.setKeyEntry(SECRET, new SecretKeySpec(secretOf(node), "AES"), PASSWORD, null);
      own.setKeyEntry(COMMON, new SecretKeySpec(common(), "AES"), PASSWORD, null);
      write(own, target);
    } catch (IOException | GeneralSecurityException e) {
      throw new LinkException("cannot issue a key for [" + node + "]: " + text(e), e);
    }
  }

  /**
   * Reads a key file.
   *
   * @throws LinkException if the file is missing, malformed, or readable or writable by anyone but
   *     its owner
   */
  public static ClusterKey read(Path file) throws LinkException {
    try {
      Set<PosixFilePermission> open = Files.getPosixFilePermissions(file);
      open.retainAll(OTHERS);
      if (!open.isEmpty()) {
        throw new LinkException(
            "cluster key [" + file + "] is accessible to other users; run: chmod 600 " + file,
            null);
      }
      KeyStore store = open(file);
      if (!store.isKeyEntry(ALIAS) && !store.isKeyEntry(NODE)) {
        throw new LinkException(
            "cluster key [" + file + "] has no entry [" + ALIAS + "]; copy it from another member",
            null);
      }
      return new ClusterKey(file, store);
    } catch (IOException | GeneralSecurityException e) {
      throw new LinkException(
          "cluster key [" + file + "] cannot be read: " + text(e) + "; copy it from another member",
          e);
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

  private static KeyStore open(Path file) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, PASSWORD);
    }
    return store;
  }

  /** Returns whether this is the key that members share; otherwise it is an executor's. */
  public boolean isMemberKey() {
    return memberKey;
  }

  /**
   * Returns the TLS context for mutually authenticated connections between nodes of this cluster.
   *
   * @throws LinkException if the key cannot be used
   */
  public SSLContext tls() throws LinkException {
    X509Certificate cluster = (X509Certificate) chain[chain.length - 1];
    return tls(shown -> check(shown[0], cluster));
  }

  /** Accepts the cluster's certificate, and those that are signed with the cluster's key. */
  private static void check(X509Certificate shown, X509Certificate cluster)
      throws CertificateException {
    if (shown.equals(cluster)) {
      return;
    }
    shown.checkValidity();
    try {
      shown.verify(cluster.getPublicKey());
    } catch (GeneralSecurityException e) {
      throw new CertificateException("the certificate was not issued by this cluster", e);
    }
  }

  /** Returns the certificate that {@link #tls} presents. */
  public X509Certificate certificate() {
    return (X509Certificate) chain[0];
  }

  /**
   * Returns a TLS context that authenticates with this key and accepts the peers that pass {@code
   * peers}.
   *
   * @throws LinkException if the key cannot be used
   */
  public SSLContext tls(PeerTls.Check peers) throws LinkException {
    try {
      return PeerTls.context(store.getKey(memberKey ? ALIAS : NODE, PASSWORD), chain, peers);
    } catch (GeneralSecurityException | IOException e) {
      throw new LinkException("cluster key [" + file + "] cannot be used: " + text(e), e);
    }
  }

  /**
   * Derives a secret that only members can derive.
   *
   * @param purpose what the secret is for; secrets for different purposes are independent
   * @return 32 bytes
   * @throws LinkException if this is not the members' key
   */
  public byte[] secret(String purpose) throws LinkException {
    try {
      return deriveSecret(clusterPrivateKey().getEncoded(), purpose);
    } catch (GeneralSecurityException e) {
      throw new LinkException("cluster key [" + file + "] cannot be used: " + text(e), e);
    }
  }

  /**
   * Derives a secret that only the members and one executor can derive.
   *
   * @param executor name of the executor; ignored with an executor's key, which derives only its
   *     own
   * @throws LinkException if the key cannot be used
   */
  public byte[] secret(String executor, String purpose) throws LinkException {
    try {
      byte[] own = isMemberKey() ? secretOf(executor) : store.getKey(SECRET, PASSWORD).getEncoded();
      return deriveSecret(own, purpose);
    } catch (GeneralSecurityException e) {
      throw new LinkException("cluster key [" + file + "] cannot be used: " + text(e), e);
    }
  }

  /**
   * Derives a secret that all nodes can derive: members and executors.
   *
   * @throws LinkException if the key cannot be used
   */
  public byte[] deriveCommonSecret(String purpose) throws LinkException {
    try {
      return deriveSecret(common(), purpose);
    } catch (GeneralSecurityException e) {
      throw new LinkException("cluster key [" + file + "] cannot be used: " + text(e), e);
    }
  }

  private byte[] common() throws GeneralSecurityException {
    return isMemberKey()
        ? deriveSecret(clusterPrivateKey().getEncoded(), "all nodes")
        : store.getKey(COMMON, PASSWORD).getEncoded();
  }

  private byte[] secretOf(String executor) throws GeneralSecurityException {
    return deriveSecret(clusterPrivateKey().getEncoded(), "executor " + executor);
  }

  private PrivateKey clusterPrivateKey() throws GeneralSecurityException {
    if (!isMemberKey()) {
      throw new GeneralSecurityException("it is the key of an executor, not of a member");
    }
    return (PrivateKey) store.getKey(ALIAS, PASSWORD);
  }

  private static byte[] deriveSecret(byte[] from, String purpose) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(from, "HmacSHA256"));
    return mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
  }

  private static String text(Exception e) {
    if (e instanceof java.nio.file.NoSuchFileException) {
      return "no such file";
    }
    if (e instanceof java.nio.file.AccessDeniedException) {
      return "permission denied";
    }
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }
}
