package io.rulemaker.membership.configuration;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationMerge;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns an outdated change into the one that its client would make to the active CIB. It uses only
 * what the requester may read, so that a conflict reveals nothing that ACLs hide.
 */
public record Rebase(Element active, Command.@Nullable OnBehalfOf requester, long nowMs) {

  /** Thrown if the change conflicts with a later one, or the ACLs cannot be read. */
  public static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Reply.Kind kind;

    private RefusedException(Reply.Kind kind, String message, Exception cause) {
      super(message, cause);
      this.kind = kind;
    }

    public Reply reply() {
      return new Reply.Refused(kind, requireNonNull(getMessage()));
    }
  }

  /** Returns the configuration to request instead of {@code edited}. It is not yet authorized. */
  public Element apply(Element base, Element edited) throws RefusedException {
    try {
      Optional<Element> view =
          requester == null
              ? Optional.empty()
              : new Access(requester, active, nowMs).restrictedView();
      return ConfigurationMerge.apply(base, edited, view.orElse(active.child("configuration")));
    } catch (Access.CommandDeniedException e) {
      throw new RefusedException(Reply.Kind.DENIED, requireNonNull(e.getMessage()), e);
    } catch (ConfigurationMerge.ConflictException e) {
      String text = "the configuration was changed concurrently: %s; read it and try again";
      throw new RefusedException(Reply.Kind.CONFLICT, text.formatted(e.getMessage()), e);
    }
  }
}
