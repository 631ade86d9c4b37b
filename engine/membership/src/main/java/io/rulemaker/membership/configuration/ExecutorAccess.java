package io.rulemaker.membership.configuration;

import io.rulemaker.cib.Element;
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

  /** The attributes with container command lines. */
  private static final List<String> HIDDEN = List.of("options", "run-command");

  private ExecutorAccess() {}

  /** Returns the rejection of a command, unless the command affects only the executor itself. */
  public static Optional<Reply> denial(String executor, Command command) {
    if (command.unwrapped().event() != null && executor.equals(command.unwrapped().targetNode())) {
      return Optional.empty();
    }
    String reason =
        "executor '%s' may only set its own transient attributes, clean up its own resources and"
            + " leave; run the command on a member";
    return Optional.of(new Reply.Refused(Reply.Kind.DENIED, reason.formatted(executor)));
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
    StatusDocument.removeDetails(cib.getOrCreateChild("status"));
    return state.restrictedTo(cib, state.policies());
  }
}
