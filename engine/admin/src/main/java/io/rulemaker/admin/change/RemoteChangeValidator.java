package io.rulemaker.admin.change;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.configuration.Rebase;

/**
 * Applies {@link ChangeValidator} to a configuration that a remote client has edited. The input is
 * untrusted, so all of the work is one analysis. Warnings are left to the client.
 *
 * <p>The result is null for a valid change, and a conflict for an outdated one that cannot be
 * merged, which the client can repeat on the current version. An invalid change causes an
 * exception.
 */
public record RemoteChangeValidator(Reply.State state, Command.ChangeConfiguration change)
    implements Analysis<Reply> {
  @Override
  public Reply run() {
    String current = CibVersion.of(state.cib()).configuration();
    boolean outdated = change.expected() != null && !change.expected().equals(current);
    Element configuration = change.configuration();
    if (outdated && change.base() != null) {
      try { // The state contains only what the user may read.
        configuration = new Rebase(state.cib(), null, 0).apply(change.base(), configuration);
      } catch (Rebase.RefusedException e) {
        return e.reply();
      }
    } else if (outdated) {
      return new Reply.Refused(
          Reply.Kind.CONFLICT,
          "the change is based on version %s, but the current version is %s; read it and try again"
              .formatted(change.expected(), current));
    }
    new ChangeValidator(state, Analyzer.IN_PROCESS, false, ChangePurpose.EDIT, warning -> {})
        .validate(configuration, /* thorough= */ true, /* installed= */ null);
    return null;
  }
}
