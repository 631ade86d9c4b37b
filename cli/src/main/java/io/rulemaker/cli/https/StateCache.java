package io.rulemaker.cli.https;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cli.channel.PendingReply;
import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.live.StatusView;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.rules.PolicySet;
import java.lang.ref.WeakReference;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Caches the cluster state for polling clients. Regardless of the number of clients, the member is
 * queried at most once per second, and only one thread at a time processes the reply.
 */
final class StateCache {
  private static final long CACHE_TTL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long PATIENCE_MS = 5_000;

  private final MemberCommandSubmitter asking;
  private final Supplier<PolicySet> policies;
  private final ObjectMapper mapper = new ObjectMapper();
  private final ReentrantLock lock = new ReentrantLock(true);

  /**
   * The most recent state, weakly referenced because it may be large and is needed only briefly.
   */
  private WeakReference<Seen> last = new WeakReference<>(null);

  private static final class Seen {
    final long atNanos = System.nanoTime();
    final Reply reply;
    StatusView view;
    String json;

    Seen(Reply reply) {
      this.reply = reply;
    }
  }

  StateCache(MemberCommandSubmitter asking, Supplier<PolicySet> policies) {
    this.asking = asking;
    this.policies = policies;
  }

  /** Returns the state reported by the member. */
  Reply.State state() throws HttpError {
    lock();
    try {
      return state(look());
    } finally {
      lock.unlock();
    }
  }

  /** Returns the state as interpreted by the scheduler. */
  StatusView view() throws HttpError {
    lock();
    try {
      return view(look());
    } finally {
      lock.unlock();
    }
  }

  /** Returns the state as a single line of JSON, with the problems first. */
  String json() throws HttpError {
    lock();
    try {
      Seen seen = look();
      if (seen.json == null) {
        ObjectNode status = mapper.createObjectNode();
        status.set("troubles", mapper.valueToTree(ProblemList.of(view(seen))));
        seen.json = status.setAll(view(seen).document()).toString();
      }
      return seen.json;
    } finally {
      lock.unlock();
    }
  }

  private StatusView view(Seen seen) throws HttpError {
    if (seen.view == null) {
      try {
        seen.view = StatusView.of(state(seen), policies.get());
      } catch (CommandFailure e) {
        throw new HttpError(HttpError.UNAVAILABLE, e.getMessage(), e);
      }
    }
    return seen.view;
  }

  private static Reply.State state(Seen seen) throws HttpError {
    if (seen.reply instanceof Reply.State state) {
      return state;
    }
    String why = seen.reply instanceof Reply.Refused refused ? refused.text() : "no answer in time";
    throw new HttpError(HttpError.UNAVAILABLE, "the member says nothing: " + why);
  }

  private Seen look() {
    Seen seen = last.get();
    if (seen == null || System.nanoTime() - seen.atNanos > CACHE_TTL_NANOS) {
      seen = new Seen(ask(asking, null, new Command.Query(), PATIENCE_MS));
      last = new WeakReference<>(seen);
    }
    return seen;
  }

  private void lock() throws HttpError {
    try {
      if (lock.tryLock(PATIENCE_MS, TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new HttpError(HttpError.UNAVAILABLE, "too much is asked at once: try again");
  }

  /** Sends a command to the member and waits for the reply; returns null on timeout. */
  static Reply ask(MemberCommandSubmitter asking, String user, Command command, long timeoutMs) {
    return PendingReply.get(answer -> asking.ask(user, command, answer), timeoutMs);
  }
}
