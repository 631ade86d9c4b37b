package io.rulemaker.membership;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage.CheckPolicies;
import io.rulemaker.membership.MemberMessage.ExecutorHeartbeat;
import io.rulemaker.membership.MemberMessage.FencedInstance;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.ForwardRequest;
import io.rulemaker.membership.MemberMessage.ForwardResponse;
import io.rulemaker.membership.MemberMessage.FullStatus;
import io.rulemaker.membership.MemberMessage.Heartbeat;
import io.rulemaker.membership.MemberMessage.HeartbeatResponse;
import io.rulemaker.membership.MemberMessage.Hello;
import io.rulemaker.membership.MemberMessage.InitialStatus;
import io.rulemaker.membership.MemberMessage.NodeChange;
import io.rulemaker.membership.MemberMessage.PoweredOff;
import io.rulemaker.membership.MemberMessage.Recovering;
import io.rulemaker.membership.MemberMessage.Replicate;
import io.rulemaker.membership.MemberMessage.StatusUpdate;
import io.rulemaker.membership.MemberMessage.VotePending;
import io.rulemaker.membership.MemberMessage.VoteRejection;
import io.rulemaker.membership.MemberMessage.VoteRequest;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import java.util.List;
import java.util.Set;

/**
 * The traffic class of a message, which determines the messages that may overtake it. The real and
 * the simulated bus both apply these rules; see "Message order" in {@code docs/design/protocol.md}.
 */
public enum Traffic {
  /** A small message that never waits for a large one. Nothing overtakes it. */
  CONTROL,
  /** A small message that must not overtake a {@link #SNAPSHOT} for the same receiver. */
  ORDERED,
  /** A large part of the replicated state. Only {@link #CONTROL} overtakes it. */
  SNAPSHOT,
  /** A large request or response, or a query. Any small message may overtake it. */
  BULK;

  /** The number of histories, attributes, reports or holds above which a message is large. */
  private static final int MAX_SMALL_ENTRIES = 100;

  private static final Set<Class<?>> CONTROL_TYPES =
      Set.of(
          Hello.class,
          VoteRequest.class,
          VoteResponse.class,
          VotePending.class,
          VoteRejection.class,
          Heartbeat.class,
          HeartbeatResponse.class,
          ExecutorHeartbeat.class,
          PoweredOff.class,
          Recovering.class,
          FencedInstance.class);
  private static final Set<Class<?>> SNAPSHOT_TYPES =
      Set.of(FullStatus.class, InitialStatus.class, Replicate.class);

  /** Returns the class of a message. */
  public static Traffic of(Message message) {
    if (CONTROL_TYPES.contains(message.getClass())) {
      return CONTROL;
    } else if (SNAPSHOT_TYPES.contains(message.getClass()) || isLargeState(message)) {
      return SNAPSHOT;
    }
    return carriesDocument(message) ? BULK : ORDERED;
  }

  private static boolean isLargeState(Message message) {
    if (message instanceof FetchResponse state) {
      return state.cib() != null
          || state.status() != null
          || state.reports().size() + state.holds().size() > MAX_SMALL_ENTRIES;
    }
    return message instanceof StatusUpdate update
        && update.nodes().stream().mapToInt(Traffic::entries).sum() > MAX_SMALL_ENTRIES;
  }

  private static int entries(NodeChange node) {
    List<Element> sets = node.attributes() == null ? List.of() : node.attributes().children();
    return node.histories().size() + sets.stream().mapToInt(set -> set.children().size()).sum();
  }

  private static boolean carriesDocument(Message message) {
    if (message instanceof ForwardRequest request) {
      return carriesDocument(request.command());
    } else if (message instanceof Command.OnBehalfOf delegated) {
      return carriesDocument(delegated.command());
    } else if (message instanceof ForwardResponse response) {
      return !(response.reply() instanceof Reply.Done || response.reply() instanceof Reply.Refused);
    }
    return message instanceof Command.ChangeConfiguration
        || message instanceof Command.Query
        || message instanceof CheckPolicies;
  }

  /** Returns whether encoding or decoding such a message can take long. */
  public boolean isLarge() {
    return this == SNAPSHOT || this == BULK;
  }

  /** Returns whether such a message keeps its order with all others for which this is true. */
  public boolean isOrdered() {
    return this == ORDERED || this == SNAPSHOT;
  }
}
