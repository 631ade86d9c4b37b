package io.rulemaker.node.request;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.controller.PolicyRecord;
import io.rulemaker.controller.acl.AccessControl;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.LocalServer;
import io.rulemaker.node.https.MemberCommandSubmitter;
import io.rulemaker.scheduler.ClusterSnapshot;
import java.util.Collection;
import java.util.List;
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
public final class AccessGate {
  private static final Logger LOG = LoggerFactory.getLogger(AccessGate.class);

  private static final List<String> SECTIONS =
      List.of("crm_config", "nodes", "resources", "constraints");

  /** The attributes that hold digests of all parameters, including hidden ones. */
  private static final List<String> DIGESTS = List.of("op-digest", "op-restart-digest");

  private final MemberCommandSubmitter member;
  private final Clock clock;
  private final Function<String, Collection<String>> groups;

  /** Creates a gate in front of a member, looking up user groups on this machine. */
  public AccessGate(MemberCommandSubmitter member, Clock clock) {
    this(member, clock, UserGroups::of);
  }

  public AccessGate(
      MemberCommandSubmitter member, Clock clock, Function<String, Collection<String>> groups) {
    this.member = member;
    this.clock = clock;
    this.groups = groups;
  }

  /**
   * Handles a command received over HTTPS.
   *
   * @param user the requesting user; null to see only data that every authenticated user may see
   */
  public void ask(String user, Command command, Consumer<Reply> answer) {
    if (user == null) {
      member.ask(null, command, answer);
    } else {
      of(user, user + " over https").ask(command, answer);
    }
  }

  /**
   * Returns the command handler for a user.
   *
   * @param who the description of the user in messages; null if it is obvious
   */
  public LocalServer.ClientCommandHandler of(String user, String who) {
    return (command, answer) -> {
      if (command instanceof Command.OnBehalfOf) {
        answer.accept(denied("a client cannot act as another user"));
      } else if (AccessControl.isExempt(user)) {
        member.ask(who, command, answer);
      } else {
        // Group lookups and CIB processing are slow, so keep them off the member and client
        // threads.
        CompletableFuture.runAsync(() -> restricted(user, who, command, answer));
      }
    };
  }

  private void restricted(String user, String who, Command command, Consumer<Reply> answer) {
    try {
      Collection<String> known = groups.apply(user);
      if (command instanceof Command.Query) {
        member.ask(
            who,
            command,
            reply -> CompletableFuture.runAsync(() -> answer.accept(seen(user, known, reply))));
      } else if (command instanceof Command.GetVersions
          || command instanceof Command.GetIncidents) {
        member.ask(
            who,
            new Command.Query(),
            reply -> CompletableFuture.runAsync(() -> history(who, command, reply, answer)));
      } else {
        Command signed =
            command instanceof Command.ChangeConfiguration change && who == null
                ? change.withOriginUser(user)
                : command;
        member.ask(who, new Command.OnBehalfOf(user, List.copyOf(known), signed), answer);
      }
    } catch (RuntimeException e) {
      LOG.error("Failed to check the permissions of user [{}]", user, e);
      answer.accept(denied("cannot check the permissions of [" + user + "]; see the service log"));
    }
  }

  /**
   * Serves the history only if ACLs are disabled, because earlier versions may contain data that
   * the ACLs now hide.
   */
  private void history(String who, Command command, Reply reply, Consumer<Reply> answer) {
    try {
      if (reply instanceof Reply.State state && state.cib() != null && !isAclEnabled(state.cib())) {
        member.ask(who, command, answer);
        return;
      }
    } catch (CibException | RuntimeException e) {
      LOG.error("Failed to check whether access to the history is allowed", e);
    }
    answer.accept(denied("only root can view the history while access control lists are enabled"));
  }

  private boolean isAclEnabled(Element document) throws CibException {
    Element cib = document.copy();
    SchemaUpgrade.upgrade(cib, notice -> {});
    return AccessControl.enabled(new ClusterSnapshot(cib, clock.nowSeconds()));
  }

  /** Returns the part of a reply that the user may read. */
  private Reply seen(String user, Collection<String> known, Reply reply) {
    if (!(reply instanceof Reply.State state) || state.cib() == null) {
      return reply;
    }
    try {
      Element cib = state.cib().copy();
      SchemaUpgrade.upgrade(cib, notice -> {});
      if (!AccessControl.enabled(new ClusterSnapshot(cib, clock.nowSeconds()))) {
        return reply;
      }
      return AccessControl.of(cib, user, known)
          .readable(cib)
          .<Reply>map(part -> seen(state, part, part.contentEquals(cib)))
          .orElseGet(
              () ->
                  denied(
                      "user ["
                          + user
                          + "] has no read permissions; see the acls section of the"
                          + " configuration"));
    } catch (CibException | RuntimeException e) {
      LOG.error("Failed to determine which parts of the CIB user [{}] may read", user, e);
      return denied("cannot determine the read permissions of [" + user + "]; see the service log");
    }
  }

  private static Reply denied(String text) {
    return new Reply.Refused(Reply.Kind.DENIED, text);
  }

  /**
   * Unless the user may read everything, removes notes, policy errors and fence device messages,
   * which may contain arbitrary data. Also removes parameter digests, which could be used to
   * confirm a guess.
   */
  private static Reply seen(Reply.State state, Element part, boolean all) {
    Element configuration = part.getOrCreateChild("configuration");
    SECTIONS.forEach(configuration::getOrCreateChild);
    Element status = part.getOrCreateChild("status");
    if (all) {
      return state.with(part, state.notes());
    }
    PolicyRecord.NONE.writeTo(part);
    status.walk(AccessGate::withoutDigests);
    return state.with(part, List.of()).withoutDetails();
  }

  private static void withoutDigests(Element element) {
    DIGESTS.forEach(digest -> element.set(digest, null));
    element.removeChildren(child -> child.get("name", "").startsWith("#digests-"));
  }
}
