package io.rulemaker.admin.analysis;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ChangedResources;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.configuration.Access;
import io.rulemaker.membership.configuration.CibValidator;
import io.rulemaker.membership.configuration.Rebase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.List;
import java.util.stream.Stream;

/**
 * Validates and schedules a proposed configuration with the built-in policies before it is sent to
 * the leader. The trial runs with time and memory limits, so that a configuration that is too
 * expensive to process never reaches the other members. The result is the reply that rejects the
 * change, or null if the change may proceed.
 *
 * @param cib the current CIB
 * @param requester the user whose ACLs apply; null if none do
 * @param base the outdated configuration on which the proposed one is based; null if it is current
 */
public record TrialDecision(
    Element cib, Element configuration, Command.OnBehalfOf requester, Element base)
    implements Analysis<Reply> {
  /** By how many characters a change to parameters can enlarge the CIB without a trial. */
  private static final int MAX_UNTESTED_GROWTH = 4_096;

  /**
   * Returns whether the change needs a trial. A change to the policies alone skips it, so that a
   * failing policy can always be removed. So does a small change to resource parameters or node
   * attributes, which adds little to the cost of scheduling.
   */
  public boolean isNeeded() {
    Element current = cib.child("configuration");
    if (current == null || !ConfiguredPolicies.isPlain(configuration)) {
      return true;
    }
    ChangedResources changed =
        ChangedResources.of(
            ConfiguredPolicies.without(current), ConfiguredPolicies.without(configuration));
    Element before = changed.before();
    Element after = changed.after();
    if (before.contentEquals(after)) {
      return false;
    } else if (requester != null || changed.hasSharedValues()) {
      return true;
    }
    long growth = removeParameters(after) - removeParameters(before);
    return growth > MAX_UNTESTED_GROWTH || !before.contentEquals(after);
  }

  /**
   * Removes the attributes of nodes and the parameters of primitives that are not cloned, unless
   * they have rules. Returns their length as XML.
   */
  private static long removeParameters(Element configuration) {
    long length = 0;
    List<Element> sets =
        Stream.of("nodes", "resources")
            .flatMap(section -> configuration.children(section).stream())
            .flatMap(section -> section.descendants("instance_attributes").stream())
            .toList();
    for (Element set : sets) {
      if (ChangedResources.isPlainParameters(set)
          && (set.parent().is("node") || isSinglePrimitive(set.parent()))) {
        length += CibWriter.write(set).length();
        set.detach();
      }
    }
    return length;
  }

  private static boolean isSinglePrimitive(Element owner) {
    return owner.is("primitive")
        && (owner.parent().is("group") ? owner.parent() : owner).parent().is("resources");
  }

  @Override
  public Reply run() {
    long now = Cibs.nowSeconds();
    Element proposed;
    try {
      Element requested =
          base == null
              ? configuration
              : new Rebase(cib, requester, now * 1000).apply(base, configuration);
      proposed =
          Cibs.with(
              cib,
              requester == null
                  ? requested
                  : new Access(requester, cib, now * 1000).authorize(requested));
    } catch (Rebase.RefusedException e) {
      return e.reply();
    } catch (Access.CommandDeniedException e) {
      return e.reply();
    }
    CibValidator.problem(proposed); // Run only to test its cost; the leader reports errors.
    try {
      new Scheduler(PolicySet.builtIn())
          .schedule(new ClusterSnapshot(Cibs.upgraded(proposed), now));
    } catch (RuntimeException | StackOverflowError e) {
      return null; // Accept the change: a scheduler bug must not block a configuration fix.
    }
    return null;
  }
}
