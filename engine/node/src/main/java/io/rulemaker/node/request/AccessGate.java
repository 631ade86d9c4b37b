package io.rulemaker.node.request;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.controller.acl.AccessControl;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.node.host.HostCommand;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the configuration's access control lists if {@code enable-acl} is set (L-37). Filters
 * query replies down to the parts that the user may read, and attaches the user to every other
 * command. The leader, which executes the command, decides whether it is allowed.
 */
public record AccessGate(MemberAccess members, Clock clock, Function<String, List<String>> groups) {
  private static final Logger LOG = LoggerFactory.getLogger(AccessGate.class);

  private static final List<String> SECTIONS =
      List.of("crm_config", "nodes", "resources", "constraints");

  /** Each check has its own thread, because it waits for the name service. */
  private static final ElasticPool CHECKS =
      new ElasticPool(
          1, Integer.MAX_VALUE, task -> ThreadPriority.computeThread(task, "access-check"));

  /** Creates a gate that looks up the groups of users on this machine. */
  public AccessGate(MemberAccess members, Clock clock) {
    this(members, clock, AccessGate::systemGroups);
  }

  /**
   * Returns the client for an HTTPS user. Passing null bypasses the ACLs, so do that only to read
   * data that all users may see.
   */
  public MemberClient https(String user) {
    return user == null
        ? members.forUser(null)
        : guard(user, members.forUser(user + " over https"));
  }

  /**
   * Returns the client for a user of the local socket, who is recorded as the author of changes.
   */
  public MemberClient local(String user) {
    MemberClient guarded = guard(user, members.forUser(null));
    return (command, callback) -> {
      if (command instanceof Command.ChangeConfiguration change && !AccessControl.isExempt(user)) {
        guarded.ask(change.withOriginUser(user), callback);
      } else {
        guarded.ask(command, callback);
      }
    };
  }

  private MemberClient guard(String user, MemberClient member) {
    return (command, callback) -> {
      if (command instanceof Command.OnBehalfOf) {
        callback.accept(denied("a client cannot act as another user"));
      } else if (command instanceof Command.ChangeConfiguration change
          && change.undoAfterMs() == Command.ChangeConfiguration.REVERTS_UNCONFIRMED) {
        // A change marked as a revert would cancel the pending revert, bypassing the permission
        // check for confirmations.
        callback.accept(denied("only the node service can revert an unconfirmed change"));
      } else if (AccessControl.isExempt(user)) {
        member.ask(command, callback);
      } else {
        checkAsync(user, callback, () -> restrict(user, member, command, callback));
      }
    };
  }

  /** Runs a slow permission check on a background thread, and denies access if it throws. */
  private static void checkAsync(String user, Consumer<Reply> callback, Runnable check) {
    CompletableFuture.runAsync(
        () -> {
          try {
            check.run();
          } catch (RuntimeException e) {
            LOG.error("Cannot check the permissions of user '{}'; denying the request", user, e);
            callback.accept(
                denied("cannot check the permissions of '" + user + "'; see the service log"));
          }
        },
        CHECKS);
  }

  private void restrict(
      String user, MemberClient member, Command command, Consumer<Reply> callback) {
    List<String> userGroups = groups.apply(user);
    if (command instanceof Command.Query) {
      member.ask(
          command,
          reply ->
              checkAsync(user, callback, () -> callback.accept(filter(user, userGroups, reply))));
    } else if (command instanceof Command.GetVersions
        || command instanceof Command.GetIncidents
        || command instanceof Command.GetWatchdog
        || command instanceof Command.FindMissing
        || command instanceof Command.GetDiagnostics) {
      member.ask(
          new Command.Query(),
          reply -> checkAsync(user, callback, () -> history(member, command, reply, callback)));
    } else {
      member.ask(new Command.OnBehalfOf(user, userGroups, command), callback);
    }
  }

  /**
   * Serves the history and diagnostics only if ACLs are disabled, because they may contain data
   * that the ACLs hide.
   */
  private void history(
      MemberClient member, Command command, Reply current, Consumer<Reply> callback) {
    if (current instanceof Reply.State state
        && state.cib() != null
        && !hasAcls(Cibs.upgraded(state.cib()))) {
      member.ask(command, callback);
    } else {
      callback.accept(denied("only root can read history and diagnostics while ACLs are enabled"));
    }
  }

  private boolean hasAcls(Element cib) {
    return AccessControl.enabled(new ClusterSnapshot(cib, clock.nowSeconds()));
  }

  /** Returns the part of a reply that the user may read. */
  private Reply filter(String user, List<String> userGroups, Reply reply) {
    if (!(reply instanceof Reply.State state) || state.cib() == null) {
      return reply;
    }
    Element cib = Cibs.upgraded(state.cib());
    if (!hasAcls(cib)) {
      return reply;
    }
    ConsoleSettings.removeFrom(cib.child("configuration"));
    Element part = AccessControl.of(cib, user, userGroups).readable(cib).orElse(null);
    return part == null
        ? denied(
            "user '"
                + user
                + "' has no read permissions; see the acls section of the configuration")
        : redact(state, part, part.contentEquals(cib));
  }

  /**
   * Returns a user's groups, or an empty list for an unknown user. Throws if the lookup cannot run,
   * because omitting a group could bypass a deny rule.
   */
  static List<String> systemGroups(String user) {
    try {
      Process id = HostCommand.await("id", "-Gn", "--", user);
      return id.exitValue() == 0 ? List.of(id.inputReader().readLine().split(" ")) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Reply denied(String text) {
    return new Reply.Refused(Reply.Kind.DENIED, text);
  }

  /**
   * Unless the user may read everything, removes hidden and local policies, notes, policy errors
   * and fence device messages, which may contain arbitrary data. Also removes parameter digests,
   * which could be used to confirm a guessed password.
   */
  private static Reply redact(Reply.State state, Element part, boolean all) {
    Element configuration = part.getOrCreateChild("configuration");
    SECTIONS.forEach(configuration::getOrCreateChild);
    Element status = part.getOrCreateChild("status");
    if (all) {
      return state.with(part, state.notes());
    }
    PolicyRecord.NONE.writeTo(part);
    StatusDocument.removeDigests(status);
    removeHiddenFromRoot(part);
    List<PolicySource> readable = new ArrayList<>(state.policies());
    readable.retainAll(ConfiguredPolicies.of(part));
    return state.restrictedTo(part, readable);
  }

  /** Removes the root attributes that describe hidden elements. ACLs cannot select attributes. */
  private static void removeHiddenFromRoot(Element part) {
    part.set("update-reason", null).set("update-subject", null).set(NodeIndexes.ATTRIBUTE, null);
    List<Element> resources =
        part.child("configuration").child("resources").descendants("primitive");
    Set<Holder> holders = Holder.read(part, Holder.REPORTED);
    holders.removeIf(
        holder ->
            holder.resource() != null
                && resources.stream().noneMatch(each -> holder.mayHold(each.get("id", ""))));
    Holder.write(part, Holder.REPORTED, holders);
    new NodeRecords(Map.of()).writeTo(part);
  }
}
