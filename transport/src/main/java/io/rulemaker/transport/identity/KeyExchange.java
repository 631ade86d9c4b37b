package io.rulemaker.transport.identity;

import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.common.DaemonThread;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distributes keys over a bus. Each node sends signed announcements with its certificate chain, and
 * a member adds its key list. A replayed announcement has no effect, because merging never goes
 * back to an earlier entry. Thread-safe.
 */
public final class KeyExchange implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KeyExchange.class);
  private static final String PURPOSE = "keys";

  /** How soon a change of the key files by a command is noticed. */
  private static final long POLL_INTERVAL_MS = 1_000;

  /** Limits the announcements that other nodes can request. */
  private static final long BATCH_MS = 200;

  /** The interval at which an unchanged announcement is repeated, in case one was lost. */
  private static final long REPEAT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(60);

  /** A long list goes to many nodes, so requests for it are answered once a second per 100 keys. */
  private static final int KEYS_PER_SECOND = 100;

  private final NodeIdentity identity;
  private final MessageAuthenticator authenticator;
  private final AtomicBoolean requested = new AtomicBoolean(true);
  private final Semaphore wakeUps = new Semaphore(0);
  private volatile boolean closed;

  /** The last valid announcement of each member. Receiving it again needs no verification. */
  private final Map<String, byte[]> received = new ConcurrentHashMap<>();

  private List<Object> signedContent;
  private byte[] signed;
  private DaemonThread thread;
  private List<Object> announced;
  private long announcedNs;
  private boolean failing;

  public KeyExchange(NodeIdentity identity, MessageAuthenticator authenticator) {
    this.identity = identity;
    this.authenticator = authenticator;
  }

  /**
   * Starts to maintain the node's key files and to send announcements.
   *
   * @param bus sends an announcement to all nodes
   * @param afterPoll applies the current list, for example by closing connections
   * @param onRemoved called once if this node learns that it was removed from the cluster
   */
  public void start(Consumer<byte[]> bus, Runnable afterPoll, Runnable onRemoved) {
    thread = DaemonThread.begin(() -> run(bus, afterPoll, onRemoved), "keys").vital();
  }

  private void run(Consumer<byte[]> bus, Runnable afterPoll, Runnable onRemoved) {
    try {
      do {
        try {
          poll(Instant.now()).ifPresent(bus);
          afterPoll.run();
        } catch (RuntimeException e) {
          LOG.error("Internal error while distributing keys; retrying", e);
        }
        if (identity.isRemoved()) {
          onRemoved.run();
          return;
        }
        awaitWork();
      } while (!closed);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void awaitWork() throws InterruptedException {
    if (wakeUps.tryAcquire(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS) && !closed) {
      Thread.sleep(BATCH_MS);
      wakeUps.drainPermits();
    }
  }

  /** Maintains the key files, and returns an announcement if one is due. */
  Optional<byte[]> poll(Instant now) {
    try {
      identity.maintain(now);
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.error("Cannot update the key files; retrying: {}", e.toString());
      }
      failing = true;
    }
    List<Object> content = List.of(identity.key().certificate(), sharedList());
    long pauseNs =
        requested.get()
            ? TimeUnit.SECONDS.toNanos(sharedList().entries().size() / KEYS_PER_SECOND)
            : REPEAT_INTERVAL_NS;
    if (!hasKeysToAnnounce()
        || (content.equals(announced) && System.nanoTime() - announcedNs < pauseNs)) {
      return Optional.empty();
    }
    requested.set(false);
    announced = content;
    announcedNs = System.nanoTime();
    return Optional.of(announcement());
  }

  /** Returns false for an executor that still has its enrolled key, which the members know. */
  public boolean hasKeysToAnnounce() {
    return identity.isMember(identity.node()) || identity.key().chain().size() > 1;
  }

  private KeyList sharedList() {
    return identity.isMember(identity.node()) ? identity.list() : KeyList.EMPTY;
  }

  /** Returns the current announcement of this node. */
  public synchronized byte[] announcement() {
    NodeKey key = identity.key();
    KeyList list = sharedList();
    List<Object> content = List.of(key.certificate(), list);
    if (!content.equals(signedContent)) {
      signed = authenticator.sign(PURPOSE, Bytes.utf8(list.text()), key, NodeKey.MAX_CHAIN_LENGTH);
      signedContent = content;
    }
    return signed.clone();
  }

  /** Schedules an announcement, because another node may be missing keys. */
  public void requestAnnouncement() {
    requested.set(true);
    wakeUps.release();
  }

  /** Learns the sender's renewals and, if it is a member, the entries of its list. */
  public void receive(String sender, byte[] announcement) {
    if (!identity.isMember(sender)) {
      // An executor announces only its renewals, and those certificates have their own signatures.
      authenticator.readHeader(sender, ByteBuffer.wrap(announcement));
      return;
    }
    if (Arrays.equals(announcement, received.get(sender))) {
      return;
    }
    Optional<byte[]> body = authenticator.verify(sender, PURPOSE, announcement);
    try {
      if (body.isPresent() && identity.isMember(sender)) {
        identity.learn(KeyList.parse(new String(body.get(), StandardCharsets.UTF_8)));
        received.put(sender, announcement.clone());
        received.keySet().removeIf(member -> !identity.isMember(member));
        wakeUps.release();
      }
    } catch (UnsupportedFormatException e) {
      LOG.warn("Ignoring the keys from member '{}': {}", sender, e.getMessage());
    } catch (IllegalArgumentException e) {
      LOG.warn("Ignoring the malformed key list of member '{}'", sender);
    }
  }

  @Override
  public void close() {
    closed = true;
    wakeUps.release();
    if (thread != null) {
      thread.await(2 * BATCH_MS);
    }
  }
}
