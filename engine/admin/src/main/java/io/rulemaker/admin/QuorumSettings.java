package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;
import static io.rulemaker.controller.QuorumOptionText.TWO_NODE;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumOptionText;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads and changes the committed quorum settings. */
public final class QuorumSettings {
  private QuorumSettings() {}

  /** Returns the value of every option, which is empty if it has none. */
  public static Map<String, String> of(Reply.State state) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put(TWO_NODE, Boolean.toString(isTwoNode(state)));
    values.putAll(QuorumOptionText.values(voters(state).options()));
    return values;
  }

  /** Changes some options, and waits until the previous ones no longer apply. */
  public static Change change(Map<String, String> settings) {
    return context -> {
      Reply.State state = context.state();
      Map<String, String> others = new LinkedHashMap<>(settings);
      boolean twoNode =
          others.remove(TWO_NODE) == null
              ? isTwoNode(state)
              : QuorumOptionText.flag(settings, TWO_NODE);
      QuorumOptions before = voters(state).options();
      boolean changesOptions = !QuorumOptionText.apply(before, others).equals(before);
      boolean changesTwoNode = twoNode != isTwoNode(state);
      // The other options must have their defaults while two_node changes.
      if (changesTwoNode && !twoNode) {
        commit(context, Map.of(TWO_NODE, "false"));
      }
      if (changesOptions) {
        commit(context, others);
      }
      if (changesTwoNode && twoNode) {
        commit(context, Map.of(TWO_NODE, "true"));
      }
      if (changesOptions) {
        warnOfDecidingMember(context);
      }
      if (!changesOptions && !changesTwoNode) {
        context.note("Nothing to change: the quorum settings are already as requested.");
      }
    };
  }

  private static void warnOfDecidingMember(ChangeContext context) {
    Voters voters = voters(context.state());
    long total = voters.options().votesOf(voters.members());
    for (String member : voters.members()) {
      if (voters.members().size() > 2 && 2 * voters.options().votesOf(List.of(member)) > total) {
        context.warn(
            member + " has a majority of the votes, so the cluster has no quorum without it.");
      }
    }
  }

  private static void commit(ChangeContext context, Map<String, String> settings) {
    int timeoutSeconds = context.options().timeoutSeconds();
    if (!ConvergenceWaiter.poll(timeoutSeconds, () -> isAccepted(context, settings))) {
      throw TIMEOUT.exception(
          "Timed out: another change is still in progress. Nothing was changed.");
    }
    if (!ConvergenceWaiter.poll(timeoutSeconds, () -> isInEffect(context.state(), settings))) {
      throw TIMEOUT.exception(
          "Timed out: quorum still requires both the old and the new settings. The change completes"
              + " when enough members are connected.");
    }
    settings.forEach((name, value) -> context.completed("Set " + name + "=" + value));
  }

  private static boolean isAccepted(ChangeContext context, Map<String, String> settings) {
    Reply reply = context.connection().ask(new Command.ChangeQuorum(settings));
    if (!(reply instanceof Reply.Done) && !reply.isRefused(Reply.Kind.CONFLICT)) {
      throw AdminException.of(reply);
    }
    return reply instanceof Reply.Done;
  }

  private static boolean isInEffect(Reply.State state, Map<String, String> settings) {
    if (settings.containsKey(TWO_NODE)) {
      return isTwoNode(state) == QuorumOptionText.flag(settings, TWO_NODE);
    }
    Voters voters = voters(state);
    return voters.before() == null
        && QuorumOptionText.apply(voters.options(), settings).equals(voters.options());
  }

  private static boolean isTwoNode(Reply.State state) {
    return Members.of(state.cib()).filter(Members::twoNode).isPresent();
  }

  /** Returns the voters. Until a leader has committed options, each member has its own. */
  private static Voters voters(Reply.State state) {
    Voters voters = Voters.read(state.cib(), Set.of(), QuorumOptions.DEFAULT.asProvisional());
    if (voters.options().provisional()) {
      throw TRY_AGAIN.exception(
          "The quorum settings are unknown: the cluster has not adopted those of its node.yaml files"
              + " yet. Start a majority of the members.");
    }
    return voters;
  }
}
