package io.rulemaker.membership.configuration;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Limits what an executor may change and read. The leader applies these limits, so they also hold
 * for a compromised executor.
 */
public final class ExecutorAccess {
  /** The sections that status displays and agents need. The others may contain credentials. */
  private static final Set<String> SECTIONS =
      Set.of(
          "crm_config",
          "nodes",
          "resources",
          "constraints",
          "rsc_defaults",
          "op_defaults",
          "tags",
          "acls");

  /** The attributes with container command lines, agent output, or a digest of parameters. */
  private static final List<String> HIDDEN =
      List.of("options", "run-command", "exit-reason", "op-secure-digest");

  /** The limit for an executor's transient attributes. Each change sends all of them to members. */
  private static final int MAX_ATTRIBUTES_KIB = 256;

  /** The space that an attribute takes in a message apart from its name and value. */
  private static final int ATTRIBUTE_OVERHEAD = 100;

  private ExecutorAccess() {}

  /** Returns the rejection of a command, unless the command affects only the executor itself. */
  public static Optional<Reply> denial(String executor, Command command) {
    if (executor.equals(affectedNode(command))) {
      return Optional.empty();
    }
    String reason =
        "executor '%s' may only set its own transient attributes, clean up its own resources and"
            + " leave; run the command on a member";
    return Optional.of(new Reply.Refused(Reply.Kind.DENIED, reason.formatted(executor)));
  }

  /**
   * Returns the rejection of a command or an event that would exceed an executor's quota for
   * attributes. Deleting an attribute, or changing it without growth, is always possible.
   *
   * @param pending the dampened changes of that executor
   */
  public static Optional<Reply> quotaDenial(
      Message request, Element cib, List<AttributeChanged> pending) {
    AttributeChanged change = attributeChangeIn(request);
    if (change == null || change.value() == null) {
      return Optional.empty();
    }
    List<Element> pairs =
        StatusDocument.stateOf(cib, change.node())
            .map(state -> state.child("transient_attributes"))
            .map(all -> all.descendants("nvpair"))
            .orElse(List.of());
    long size = sizeOf(change.name(), change.value());
    long total = size + pending.stream().mapToLong(each -> sizeOf(each.name(), each.value())).sum();
    for (Element pair : pairs) {
      long existing = sizeOf(pair.get("name", ""), pair.get("value"));
      if (!change.name().equals(pair.get("name"))) {
        total += existing;
      } else if (existing >= size) {
        return Optional.empty();
      }
    }
    String reason =
        "the transient attributes of executor '%s' would exceed %d KiB; delete some of them";
    return total <= MAX_ATTRIBUTES_KIB << 10
        ? Optional.empty()
        : Optional.of(
            new Reply.Refused(
                Reply.Kind.DENIED, reason.formatted(change.node(), MAX_ATTRIBUTES_KIB)));
  }

  private static long sizeOf(String name, String value) {
    return ATTRIBUTE_OVERHEAD + name.length() + (value == null ? 0 : value.length());
  }

  private static AttributeChanged attributeChangeIn(Message request) {
    if (request instanceof Command.OnBehalfOf delegated) {
      return attributeChangeIn(delegated.command());
    } else if (request instanceof Command.SubmitEvent submitted) {
      return attributeChangeIn(submitted.event());
    } else if (request instanceof Command.Dampen dampened) {
      return dampened.change();
    }
    return request instanceof AttributeChanged change ? change : null;
  }

  private static String affectedNode(Command command) {
    if (command instanceof Command.OnBehalfOf delegated) {
      return affectedNode(delegated.command());
    }
    boolean changesStatus =
        command instanceof Command.SubmitEvent || command instanceof Command.Dampen;
    return changesStatus ? command.targetNode() : null;
  }

  /** Returns the cluster state without resource parameters and other possible secrets. */
  public static Reply.State readable(Reply.State state) {
    if (state.cib() == null) {
      return state;
    }
    Element cib = state.cib().copy();
    PolicyRecord.NONE.writeTo(cib);
    Element configuration = cib.getOrCreateChild("configuration");
    configuration.removeChildren(section -> !SECTIONS.contains(section.name()));
    for (Element section : configuration.children()) {
      if (!section.is("nodes")) {
        section.walk(each -> each.removeChildren(child -> child.is("instance_attributes")));
      }
    }
    cib.walk(each -> HIDDEN.forEach(attribute -> each.set(attribute, null)));
    Access.removeDigests(cib.getOrCreateChild("status"));
    return state.with(cib, List.of()).withoutDetails();
  }
}
