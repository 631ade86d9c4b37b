package io.rulemaker.node.integration;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.AdminException.Kind;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.transport.integration.DeliveryResult;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Applies incoming messages to the cluster, whichever protocol has brought them. */
public final class MessageInbox {
  /** The failures that would be the same for another attempt. */
  private static final Set<Kind> PERMANENT =
      Set.of(Kind.INVALID_ARGUMENT, Kind.INVALID_INPUT, Kind.INVALID_CONFIGURATION, Kind.DENIED);

  private static final int MAX_CORRECTIONS = 3;

  private final Function<String, List<InetAddress>> resolver;
  private final BiConsumer<Integration, DeliveryResult> listener;

  /**
   * What has become of a message.
   *
   * @param result a rejection if any part of the message was refused
   * @param accepted whether the message was applied, even if some of its alerts were skipped
   */
  public record Receipt(DeliveryResult result, boolean accepted, int attributesSet) {}

  /**
   * Creates an inbox.
   *
   * @param resolver returns the addresses of a host name
   * @param listener is passed the result of each call of {@link #receive}
   */
  public MessageInbox(
      Function<String, List<InetAddress>> resolver,
      BiConsumer<Integration, DeliveryResult> listener) {
    this.resolver = resolver;
    this.listener = listener;
  }

  /**
   * Applies a message whose sender is responsible for a retry, and records the result.
   *
   * @param member provides the state, regardless of ACLs
   * @param sender makes the changes, with the permissions of the sender
   */
  public Receipt receive(
      Integration integration, String message, LiveConnection member, Admin sender) {
    Receipt receipt = apply(integration, message, member, sender);
    listener.accept(integration, receipt.result());
    return receipt;
  }

  Receipt apply(Integration integration, String message, LiveConnection member, Admin sender) {
    try {
      IncomingMessageMapper.Mapped mapped =
          IncomingMessageMapper.read(integration, message, cib(member), resolver);
      submit(mapped.changes(), sender);
      if (mapped.fromAlerts()) {
        reconcileAlerts(mapped.attributes(), member, sender);
      }
      DeliveryResult result =
          mapped.skipped().isEmpty()
              ? DeliveryResult.DELIVERED
              : DeliveryResult.rejected(
                  "skipped " + mapped.skipped().size() + " alert(s): " + mapped.skipped().get(0));
      return new Receipt(result, true, mapped.attributes().size());
    } catch (IllegalArgumentException e) {
      return new Receipt(DeliveryResult.rejected(String.valueOf(e.getMessage())), false, 0);
    } catch (AdminException e) {
      DeliveryOutcome outcome =
          PERMANENT.contains(e.kind()) ? DeliveryOutcome.REJECTED : DeliveryOutcome.RETRY;
      return new Receipt(new DeliveryResult(outcome, String.valueOf(e.getMessage()), e), false, 0);
    }
  }

  /**
   * Corrects attributes that were computed while another notification changed the same alerts, on
   * this member or another. Whoever writes last also reads last, so the attributes end up right.
   */
  private static void reconcileAlerts(
      List<AttributeChanged> attributes, LiveConnection member, Admin sender) {
    for (int round = 0; round < MAX_CORRECTIONS; round++) {
      Element cib = cib(member);
      FiringAlerts alerts = new FiringAlerts(cib);
      List<AttributeChanged> corrections =
          attributes.stream()
              .map(each -> alerts.attribute(each.node(), each.name()))
              .filter(
                  each ->
                      !Objects.equals(
                          each.value(), NodeState.of(cib, each.node()).attribute(each.name())))
              .toList();
      if (corrections.isEmpty()) {
        return;
      }
      submit(corrections, sender);
    }
  }

  private static Element cib(LiveConnection member) {
    Reply.State state = member.state();
    LiveConnection.requireConfiguration(state);
    Element cib = Objects.requireNonNull(state.cib());
    // The attributes that a minority sets are discarded when it rejoins.
    if (!state.quorate()
        && !ClusterProperties.of(cib, Instant.now().getEpochSecond())
            .text("no-quorum-policy")
            .orElse("")
            .equalsIgnoreCase("ignore")) {
      throw Kind.NO_QUORUM.exception("This member has no quorum");
    }
    return cib;
  }

  private static void submit(List<AttributeChanged> changes, Admin sender) {
    if (!changes.isEmpty()) {
      sender.apply(NodeChanges.setReportedAttributes(changes), ChangeOptions.DEFAULT);
    }
  }
}
