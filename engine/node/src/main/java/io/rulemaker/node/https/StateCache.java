package io.rulemaker.node.https;

import static org.eclipse.jetty.http.HttpStatus.FORBIDDEN_403;
import static org.eclipse.jetty.http.HttpStatus.SERVICE_UNAVAILABLE_503;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.Admin;
import io.rulemaker.admin.SchedulerQueries;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.HealthVerdict;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.acl.AccessControl;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.scheduler.ClusterSnapshot;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Caches the cluster state for polling clients. Regardless of the number of clients, the member is
 * queried at most once per second, or four times while a console is open, and only one thread at a
 * time processes the reply. All methods throw {@link HttpError} 503 if the state is unavailable.
 */
final class StateCache {
  private static final long TTL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MIN_TTL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long TIMEOUT_MS = 5_000;

  private final MemberClient member;
  private final Analyzer analyzer;
  private final Map<String, StateCache> restricted = new ConcurrentHashMap<>();
  private final ReentrantLock lock = new ReentrantLock(true);

  /**
   * The cached state. The reference is weak because the state may be large and is needed only
   * briefly.
   */
  private WeakReference<Entry> latest = new WeakReference<>(null);

  /** How long {@link #recentJson} reuses the state. It is longer if the state is slow to format. */
  private volatile long recentTtlNanos = MIN_TTL_NANOS;

  StateCache(MemberClient member, Analyzer analyzer) {
    this.member = member;
    this.analyzer = analyzer;
  }

  Reply.State state() {
    return read(Entry::state);
  }

  /**
   * Returns a cache of the state as filtered by a user's ACLs, or this cache if ACLs are disabled.
   */
  StateCache restrictedTo(String user, MemberAccess members) {
    Element cib = state().cib();
    return cib != null && AccessControl.enabled(new ClusterSnapshot(cib, Cibs.nowSeconds()))
        ? restricted.computeIfAbsent(user, any -> new StateCache(members.forUser(user), analyzer))
        : this;
  }

  /** Returns the queries of the admin API, which read the cached state. */
  SchedulerQueries queries(Caller caller) {
    Reply.State state = state();
    return new Admin(query -> state, caller, analyzer).scheduler();
  }

  StatusView view() {
    return read(Entry::view);
  }

  HealthVerdict health() {
    return read(Entry::health);
  }

  /** Returns the state as a single line of JSON, with the problems first. */
  String json() {
    return read(Entry::json);
  }

  /** Like {@link #json}, for a stream that must show a failover within a second. */
  String recentJson() {
    return read(Entry::json, recentTtlNanos);
  }

  private <T> T read(Function<Entry, T> getter) {
    return read(getter, TTL_NANOS);
  }

  private <T> T read(Function<Entry, T> getter, long ttlNanos) {
    try {
      if (!lock.tryLock(TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        throw new HttpError(SERVICE_UNAVAILABLE_503, "The node is overloaded; try again later.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HttpError(SERVICE_UNAVAILABLE_503, "The node service is shutting down.", e);
    }
    try {
      Entry entry = latest.get();
      if (entry == null || System.nanoTime() - entry.createdNanos > ttlNanos) {
        entry = new Entry(member.await(new Command.Query(), TIMEOUT_MS));
        latest = new WeakReference<>(entry);
      }
      return getter.apply(entry);
    } finally {
      lock.unlock();
    }
  }

  /** A reply of the member, and the representations that are derived from it on demand. */
  private final class Entry {
    private final long createdNanos = System.nanoTime();
    private final Reply reply;
    private StatusView view;
    private HealthVerdict health;
    private String json;

    Entry(Reply reply) {
      this.reply = reply;
    }

    Reply.State state() {
      if (reply instanceof Reply.State state) {
        return state;
      }
      if (reply instanceof Reply.Refused refused && refused.kind() == Reply.Kind.DENIED) {
        throw new HttpError(FORBIDDEN_403, refused.text());
      }
      String reason = reply instanceof Reply.Refused refused ? refused.text() : "timed out";
      throw new HttpError(SERVICE_UNAVAILABLE_503, "Cannot query the cluster state: " + reason);
    }

    StatusView view() {
      if (view == null) {
        try {
          view = StatusView.of(state());
        } catch (AdminException e) {
          throw new HttpError(SERVICE_UNAVAILABLE_503, e.getMessage(), e);
        }
      }
      return view;
    }

    HealthVerdict health() {
      if (health == null) {
        health = view().health();
      }
      return health;
    }

    String json() {
      if (json == null) {
        long beginNanos = System.nanoTime();
        json = view().document().set("hosts", hosts()).toString();
        // Open consoles may use about a third of a core.
        long pauseNanos = 3 * (System.nanoTime() - beginNanos);
        recentTtlNanos = Math.max(MIN_TTL_NANOS, Math.min(TTL_NANOS, pauseNanos));
      }
      return json;
    }

    /** Returns the host of each member, so that a client knows where else it can connect. */
    private ObjectNode hosts() {
      ObjectNode hosts = Exchange.JSON.createObjectNode();
      Members.of(state().cib())
          .map(Members::addresses)
          .orElse(Map.of())
          .forEach(
              (name, links) ->
                  hosts.put(
                      name, links.isEmpty() ? name : links.get(0).replaceFirst(":\\d+$", "")));
      return hosts;
    }
  }
}
