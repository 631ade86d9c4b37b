package io.rulemaker.node.tools;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.Retry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends dampened attribute updates without waiting for the reply, which arrives only after the
 * delay. An agent's monitor is thus not delayed, and a later update reaches the leader in time to
 * replace an earlier one. Thread-safe.
 */
final class DampenedUpdates {
  private static final Logger LOG = LoggerFactory.getLogger(DampenedUpdates.class);

  /** The maximum number of attributes for which one user can have a pending update. */
  static final int MAX_PENDING = 1_000;

  private final Executor afterRetryDelay;
  private final Map<String, Map<List<String>, Update>> pendingByUser = new HashMap<>();

  DampenedUpdates(Executor afterRetryDelay) {
    this.afterRetryDelay = afterRetryDelay;
  }

  /** Sends an update, and repeats it during an election unless a later update replaces it. */
  synchronized void submit(String user, MemberClient member, Command.Dampen command) {
    Map<List<String>, Update> pending = pendingByUser.computeIfAbsent(user, u -> new HashMap<>());
    List<String> key = List.of(command.change().node(), command.change().name());
    if (pending.size() >= MAX_PENDING && !pending.containsKey(key)) {
      throw ExitStatus.ERROR.exception(
          "%d attributes already have a delayed update; try again later", MAX_PENDING);
    }
    Update update = new Update(member, command, pending, key);
    pending.put(key, update);
    update.send();
  }

  /** Stops repeating a user's update of an attribute. Returns whether one was pending. */
  synchronized boolean withdraw(String user, String node, String name) {
    Map<List<String>, Update> pending = pendingByUser.get(user);
    return pending != null && pending.remove(List.of(node, name)) != null;
  }

  private final class Update {
    private final MemberClient member;
    private final Command.Dampen command;
    private final Map<List<String>, Update> pending;
    private final List<String> key;
    private int attempts;

    Update(
        MemberClient member,
        Command.Dampen command,
        Map<List<String>, Update> pending,
        List<String> key) {
      this.member = member;
      this.command = command;
      this.pending = pending;
      this.key = key;
    }

    void send() {
      synchronized (DampenedUpdates.this) {
        if (pending.get(key) == this) {
          attempts++;
          member.ask(command, this::replied);
        }
      }
    }

    private void replied(Reply reply) {
      synchronized (DampenedUpdates.this) {
        if (!(reply instanceof Reply.Done)) {
          AdminException failure = AdminException.of(reply);
          if (Retry.isDue(failure, attempts)) {
            afterRetryDelay.execute(this::send);
            return;
          }
          LOG.warn(
              "Dropped a delayed update of attribute '{}' on node {}: {}",
              command.change().name(),
              command.change().node(),
              failure.getMessage());
        }
        pending.remove(key, this);
      }
    }
  }
}
