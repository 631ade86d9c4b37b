package io.rulemaker.membership.configuration;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.acl.AccessControl;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.ClusterSnapshot;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the ACLs for a user (L-37). The leader reads the ACLs from the current CIB when it
 * executes the command, because they may have changed since the command was sent.
 */
public final class Access {
  private static final String ACL_HINT = "; see the acls section of the configuration";

  /**
   * The size limit for a node's attributes, or for all tickets. Users cannot add entries beyond it.
   */
  private static final int QUOTA_CHARS = 1 << 20;

  private final String user;
  private final Element cib;

  /** The ACLs that restrict the user; null if none do. */
  private final @Nullable AccessControl acls;

  /**
   * Reads the ACLs for the user of a command.
   *
   * @param active the CIB with the active ACLs; not modified
   * @throws CommandDeniedException if the ACLs cannot be read
   */
  public Access(Command.OnBehalfOf command, Element active, long nowMs)
      throws CommandDeniedException {
    this.user = command.user();
    this.cib = active.copy();
    ConsoleSettings.removeFrom(cib.child("configuration"));
    // Drop the operation histories, which are large and not needed for the permission check.
    cib.getOrCreateChild("status");
    NodeState.all(cib).forEach(NodeState::removeHistories);
    try {
      SchemaUpgrade.upgrade(cib, notice -> {});
    } catch (CibException e) {
      throw new CommandDeniedException(
          "cannot read the permissions of user '" + user + "': " + e.getMessage());
    }
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, Math.floorDiv(nowMs, 1000L));
    this.acls =
        AccessControl.enabled(snapshot) ? AccessControl.of(cib, user, command.groups()) : null;
  }

  /** Thrown when a user is not permitted to execute a command. */
  public static final class CommandDeniedException extends Exception {
    private static final long serialVersionUID = 1L;

    private CommandDeniedException(String message) {
      super(message);
    }

    public Reply reply() {
      return new Reply.Refused(Reply.Kind.DENIED, requireNonNull(getMessage()));
    }
  }

  /** Checks permission for a command that does not change the configuration. */
  public void check(Command command) throws CommandDeniedException {
    if (acls != null && targetOf(command).filter(part -> acls.mayWrite(cib, part)).isEmpty()) {
      throw new CommandDeniedException(
          "user '" + user + "' is not permitted to run this command" + ACL_HINT);
    }
    long added = addedChars(command);
    if (added > 0
        && added + CibWriter.write(targetOf(command).orElse(new Element("none"))).length()
            > QUOTA_CHARS) {
      throw new CommandDeniedException(
          "the attributes would exceed the quota of 1 MiB for users other than root; remove some");
    }
  }

  /** Denies an operation that no ACL can permit, unless no ACLs restrict the user. */
  public void requireUnrestricted(String operation) throws CommandDeniedException {
    if (acls != null) {
      throw new CommandDeniedException("only root can " + operation + " while ACLs are enabled");
    }
  }

  /** Returns roughly how much a command can add to the status; 0 if it adds no attribute. */
  private static long addedChars(Command command) {
    Event event = command.event();
    if (event instanceof Event.AttributeChanged change && change.value() != null) {
      return (long) change.name().length() + change.value().length();
    }
    return event instanceof Event.TicketChanged ticket ? ticket.toString().length() : 0;
  }

  /**
   * Returns the requested configuration with the parts hidden from the user restored.
   *
   * @throws CommandDeniedException if the user changed a part without permission or overwrote a
   *     hidden part; the reply must not reveal hidden content
   */
  public Element authorize(Element requested) throws CommandDeniedException {
    if (acls == null) {
      return requested;
    }
    if (requested.child(ConsoleSettings.SECTION) != null) {
      throw new CommandDeniedException(
          "only root can change the console and its users while ACLs are enabled");
    }
    Element after = cib.copy();
    after.child("configuration").detach();
    after.insert(0, requested.copy());
    Optional<String> refused = acls.restore(cib, after).or(() -> acls.refused(cib, after));
    if (refused.isPresent()) {
      throw new CommandDeniedException(
          "user '" + user + "' may not change '" + refused.get() + "'" + ACL_HINT);
    }
    Element configuration = after.child("configuration");
    configuration.detach();
    return configuration;
  }

  /** Returns the configuration as the user can read it; empty if no ACLs restrict the user. */
  Optional<Element> restrictedView() {
    if (acls == null) {
      return Optional.empty();
    }
    Element view = acls.readable(cib).orElse(new Element("cib")).getOrCreateChild("configuration");
    CibDocument.REQUIRED_SECTIONS.forEach(view::getOrCreateChild);
    return Optional.of(view);
  }

  /** Returns the part of the CIB that a command changes; empty if no ACL can permit the command. */
  private Optional<Element> targetOf(Command command) {
    Element status = cib.getOrCreateChild("status");
    if (command.event() instanceof Event.AttributeChanged event) {
      // No ACL permits an attribute that shuts down or fences its node.
      return AccessControl.isCommandAttribute(event.name())
          ? Optional.empty()
          : Optional.of(StatusDocument.scopeOf(status, event.node()));
    } else if (command.event() instanceof Event.HistoryCleared event) {
      return Optional.of(
          event.node() == null ? status : StatusDocument.scopeOf(status, event.node()));
    } else if (command.event() instanceof Event.TicketChanged) {
      return Optional.of(status.child("tickets") == null ? status : status.child("tickets"));
    }
    return Optional.empty();
  }
}
