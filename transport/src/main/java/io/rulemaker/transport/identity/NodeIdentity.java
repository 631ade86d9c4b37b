package io.rulemaker.transport.identity;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.identity.EnrolledKey.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key of a running node, and the keys of its peers. Only {@link #maintain} accesses the disk,
 * so a slow disk never delays a message. Thread-safe.
 */
public final class NodeIdentity {
  /**
   * How long a key remains usable after its renewal became known, so that messages in transit are
   * not lost. Revocation has no such overlap.
   */
  static final Duration OVERLAP = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(NodeIdentity.class);

  private final KeyFiles files;
  private final String node;
  private final String cluster;
  private final LongSupplier nanoTime;

  /** The recently replaced keys of peers and of this node, with the time of their replacement. */
  private final Map<EnrolledKey, Long> replacedNs = new ConcurrentHashMap<>();

  private final Map<NodeKey, Long> ownReplacedNs = new ConcurrentHashMap<>();
  private volatile NodeKey key;
  private volatile KeyList list;
  private volatile boolean removed;
  private KeyList stored;
  private List<Object> storedVersion;

  NodeIdentity(KeyFiles files, LongSupplier nanoTime) throws IOException {
    this.files = files;
    this.nanoTime = nanoTime;
    this.key = NodeKey.read(files.key());
    this.node = key.publicKey().node();
    this.cluster = key.publicKey().cluster();
    this.list = files.readList();
  }

  /** Reads the key file of a node and the key list next to it. */
  public static NodeIdentity open(Path keyFile, String node) throws LinkException {
    try {
      NodeIdentity identity = new NodeIdentity(new KeyFiles(keyFile), System::nanoTime);
      if (!identity.node.equals(node)) {
        throw new IOException(
            "node key '%s' belongs to '%s', not '%s'; delete it, and join this node again with 'rulemaker cluster invite NODE --new-key' on a member"
                .formatted(keyFile, identity.node, node));
      }
      return identity;
    } catch (IOException e) {
      throw new LinkException(e.getMessage(), e);
    }
  }

  public String node() {
    return node;
  }

  String cluster() {
    return cluster;
  }

  public NodeKey key() {
    return key;
  }

  public KeyList list() {
    return list;
  }

  /** Returns whether a node has a valid member's key. */
  public boolean isMember(String name) {
    return list.find(name).filter(entry -> entry.isValid() && entry.isMember()).isPresent();
  }

  /** Returns whether a member has reported that this node was removed from the cluster. */
  public boolean isRemoved() {
    return removed;
  }

  public void markRemoved() {
    removed = true;
  }

  /**
   * Returns the entry of the peer that presents a certificate chain, and learns its renewals.
   *
   * @throws CertificateException if the peer's key is not enrolled, or is revoked
   */
  public EnrolledKey admit(X509Certificate[] chain) throws CertificateException {
    PublicNodeKey claimed =
        PublicNodeKey.of(chain[0])
            .filter(presented -> presented.cluster().equals(cluster))
            .orElseThrow(
                () ->
                    new CertificateException(
                        "its key belongs to another cluster. Correct the address, or run 'rulemaker cluster destroy --yes' on the host that is in the wrong cluster and join it again"));
    return find(claimed.node(), claimed.id(), List.of(chain))
        .filter(entry -> entry.key().equals(claimed))
        .orElseThrow(() -> new CertificateException(whyUnknown(claimed.node())));
  }

  /** Returns whether this node's key was revoked, or replaced, as after a snapshot restore. */
  public boolean isOutdated() {
    return list.find(node)
        .filter(
            own ->
                own.state() == State.REVOKED
                    || key.chain().stream().noneMatch(certificate -> isFor(certificate, own)))
        .isPresent();
  }

  /** Returns the reason and the remedy for a key of this node that the members reject. */
  public String whyRejected() {
    return "the key of this node is outdated or revoked. " + newKeyRemedy(node);
  }

  /**
   * Returns the reason and the remedy for a peer's key that this node rejects. A node that is up to
   * date sees the keys of its peers renewed or revoked when they expire.
   */
  public String whyUnknown(String peer) {
    boolean expired =
        list.find(peer)
            .filter(it -> it.isValid() && it.expires().isBefore(Instant.now()))
            .isPresent();
    return expired
        ? "the keys on this host are outdated. " + newKeyRemedy(node)
        : "the key of '%s' is outdated, revoked or not enrolled. %s"
            .formatted(peer, newKeyRemedy(peer));
  }

  /** Returns the steps that give a node a new key and the current key list. */
  public static String newKeyRemedy(String node) {
    return ("Run 'rulemaker cluster invite %1$s --new-key' on another member. On %1$s, stop the service, delete"
            + " node.key (after a snapshot restore, also cib/ in the data directory), and run the"
            + " printed command")
        .formatted(node);
  }

  /** Returns a usable key of a node. If the key is unknown, applies the renewals first. */
  Optional<EnrolledKey> find(String name, long id, List<X509Certificate> renewals) {
    if (!renewals.isEmpty() && find(name, id).isEmpty()) {
      // Record each intermediate key too, because messages that use it may still be in transit.
      for (int i = Math.min(renewals.size(), NodeKey.MAX_CHAIN_LENGTH) - 1; i >= 0; i--) {
        merge(list.renew(name, List.of(renewals.get(i))).find(name).stream());
      }
    }
    return find(name, id);
  }

  private Optional<EnrolledKey> find(String name, long id) {
    EnrolledKey current = list.find(name).filter(EnrolledKey::isValid).orElse(null);
    if (current == null || current.key().id() == id) {
      return Optional.ofNullable(current);
    }
    return recent(replacedNs)
        .filter(old -> old.node().equals(name) && old.enrollment() == current.enrollment())
        .filter(old -> old.key().id() == id)
        .findAny();
  }

  /** Returns the current key of this node, followed by those that it has recently replaced. */
  List<NodeKey> ownKeys() {
    NodeKey current = key;
    return ownReplacedNs.isEmpty()
        ? List.of(current)
        : Stream.concat(Stream.of(current), recent(ownReplacedNs)).toList();
  }

  private <T> Stream<T> recent(Map<T, Long> sinceNs) {
    sinceNs.values().removeIf(since -> nanoTime.getAsLong() - since > OVERLAP.toNanos());
    return sinceNs.keySet().stream();
  }

  /** Adopts the entries of a member's list. */
  void learn(KeyList theirs) {
    theirs
        .find(node)
        .filter(own -> own.state() == State.REMOVED)
        .filter(own -> key.chain().stream().anyMatch(it -> isFor(it, own)))
        .ifPresent(own -> markRemoved());
    merge(theirs.stream());
  }

  private static boolean isFor(X509Certificate certificate, EnrolledKey entry) {
    return PublicNodeKey.of(certificate).equals(Optional.of(entry.key()));
  }

  private synchronized void merge(Stream<EnrolledKey> entries) {
    KeyList after = list.merge(entries);
    for (EnrolledKey entry : after.entries().values()) {
      EnrolledKey before = list.find(entry.node()).orElse(entry);
      if (!before.key().equals(entry.key()) && before.isValid()) {
        replacedNs.put(before, nanoTime.getAsLong());
      }
      if (before.isValid() && !entry.isValid()) {
        LOG.info("The key of node '{}' has been revoked", entry.node());
      }
    }
    list = after;
  }

  /**
   * Merges the list with its file, and renews this node's key if that is due or requested. Call
   * from one thread.
   */
  void maintain(Instant now) throws IOException {
    try {
      synchronizeFile();
    } finally {
      boolean requested =
          list.find(node)
              .filter(own -> own.state() == State.ROTATING && isFor(key.certificate(), own))
              .isPresent();
      if (requested || key.isDueForRenewal(now)) {
        renew();
      }
    }
  }

  private void synchronizeFile() throws IOException {
    BasicFileAttributes file = Files.readAttributes(files.list(), BasicFileAttributes.class);
    List<Object> version = Arrays.asList(file.fileKey(), file.lastModifiedTime(), file.size());
    if (!version.equals(storedVersion) || !list.equals(stored)) {
      // Read first, so that a revocation in the file takes effect even if the disk is full.
      KeyList read = files.readList();
      merge(read.stream());
      find(node, key.publicKey().id(), key.chain());
      KeyList current = list;
      if (!current.equals(read)) {
        files.update(onDisk -> onDisk.merge(current.stream()));
      }
      stored = current;
      storedVersion = version;
    }
  }

  private void renew() throws IOException {
    NodeKey next = key.renewed();
    next.write(files.key()); // No peer may learn a key that a crash would lose.
    ownReplacedNs.put(key, nanoTime.getAsLong());
    key = next;
    find(node, next.publicKey().id(), next.chain());
    LOG.info(
        "Renewed the key of this node; its certificate expires at {}",
        next.certificate().getNotAfter().toInstant());
  }
}
