package io.rulemaker.membership;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import org.jspecify.annotations.Nullable;

/**
 * Why the configuration was changed. It is stored with each version, so that an undo can find the
 * last change of an operator.
 *
 * @param subject what is restarted, or the version that is reverted; null for the other kinds
 */
public record ChangePurpose(Kind kind, @Nullable String subject) {
  public static final ChangePurpose EDIT = new ChangePurpose(Kind.EDIT, null);
  public static final ChangePurpose AUTOMATIC = new ChangePurpose(Kind.AUTOMATIC, null);

  /** Agents and the cluster make automatic changes. Operators make all others. */
  public enum Kind {
    EDIT,
    AUTOMATIC,
    RESTART_STOP,
    RESTART_START,
    UNDO
  }

  public ChangePurpose {
    Require.present(kind, "kind");
    subject = subject == null ? null : Command.ChangeConfiguration.line(subject, "subject");
  }

  static ChangePurpose of(Element cib) {
    for (Kind kind : Kind.values()) {
      if (kind.name().equals(cib.get("update-kind"))) {
        return new ChangePurpose(kind, cib.get("update-subject"));
      }
    }
    return EDIT;
  }

  public void writeTo(Element cib) {
    cib.set("update-kind", kind.name()).set("update-subject", subject);
  }
}
