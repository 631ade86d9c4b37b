package io.rulemaker.membership.leader.replication;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.ElementPatch;
import io.rulemaker.cib.edit.ChangedResources;
import io.rulemaker.cib.integration.IntegrationCredentials;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.Voters;
import io.rulemaker.membership.ClusterMetadata;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Reply.Kind;
import io.rulemaker.membership.configuration.Access;
import io.rulemaker.membership.configuration.CibValidator;
import io.rulemaker.membership.configuration.Rebase;
import io.rulemaker.membership.configuration.SizeLimits;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.registry.QuorumFiles;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.scheduler.config.ExecutorNodes;
import io.rulemaker.scheduler.config.IgnoredQuorum;
import io.rulemaker.scheduler.config.TimeoutCheck;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Builds the next CIB from a change, or rejects the change. */
record DocumentBuilder(
    LocalNode self,
    Quorum quorum,
    Housekeeping housekeeping,
    LeaderRecords records,
    DeletionCheck deletions,
    QuorumFiles files) {

  /**
   * Builds the CIB that results from a change, and stores it in {@link ConfigurationChange#cib}.
   *
   * @param committed the CIB that it changes; not modified
   * @return the rejection if the change cannot be made; otherwise empty
   */
  Optional<Reply> build(ConfigurationChange change, CommittedCib committed) {
    Element active = committed.cib();
    CibVersion version = CibVersion.of(active);
    String written = active.get(CibVersion.WRITTEN);
    boolean outdated =
        change.expected != null
            && (!change.expected.equals(version.configuration())
                || (change.written != null && !change.written.equals(written)));
    if (outdated && change.base != null) {
      try {
        change.configuration =
            new Rebase(active, change.requester, self.wallMs())
                .apply(change.base, requireNonNull(change.configuration));
      } catch (Rebase.RefusedException e) {
        return Optional.of(e.reply());
      }
    } else if (outdated) {
      String base = change.expected + (change.written == null ? "" : " of " + change.written);
      return refused(
          Kind.CONFLICT,
          ("the configuration was changed concurrently: the current version is %s of %s, but the"
                  + " change is based on %s; read it and try again")
              .formatted(version.configuration(), written, base));
    }
    if (change.requester != null) {
      try {
        Access access = new Access(change.requester, active, self.wallMs());
        change.configuration = access.authorize(requireNonNull(change.configuration));
        if (change.adminEpoch > version.adminEpoch()) {
          access.requireUnrestricted("raise admin_epoch");
        }
      } catch (Access.CommandDeniedException e) {
        return Optional.of(e.reply());
      }
    }
    Optional<UnconfirmedChange> unconfirmed = UnconfirmedChange.of(active);
    if (change.undoAfterMs != 0 && change.undoAfterMs > 0 == unconfirmed.isPresent()) {
      String pending = "the change (version %s) is not confirmed yet; confirm it or undo it first";
      return refused(
          Kind.INVALID,
          unconfirmed
              .map(other -> pending.formatted(other.after()))
              .orElse("no change is awaiting confirmation"));
    }
    change.cib = active.copy();
    Voters voters = votersAfter(change, committed.metadata());
    Members members;
    try {
      members = membersAfter(change, committed.metadata()).withVotersPromoted(voters);
    } catch (Require.InvalidFieldException e) {
      return Optional.of(
          ConfigurationChange.rejection(Kind.INVALID, requireNonNull(e.getMessage())));
    }
    records.writeTo(change.cib(), members, voters, change.ticket);
    if (change.undoAfterMs != 0) {
      UnconfirmedChange.remove(change.cib());
    }
    if (change.configuration == null) {
      // Increment only num_updates, so that clients see an unchanged configuration version.
      version.afterStatusChange().writeTo(change.cib());
      return change.members == null
          ? Optional.empty()
          : newQuorumError(change.cib(), active)
              .map(reason -> ConfigurationChange.rejection(Kind.INVALID, reason));
    }
    writeConfiguration(change, version);
    return change.client == null
        ? Optional.empty()
        : SizeLimits.violation(active.child("configuration"), change.cib().child("configuration"))
            .or(() -> CibValidator.problem(changedPart(change.cib(), active)))
            .or(() -> newTimeoutError(change.cib(), active))
            .or(() -> newQuorumError(change.cib(), active))
            .or(() -> deletions.problem(active, change.cib()))
            .map(reason -> ConfigurationChange.rejection(Kind.INVALID, reason));
  }

  /** Returns the part of a CIB that a change can have made invalid. */
  private static Element changedPart(Element cib, Element active) {
    var changed = ChangedResources.of(active.child("configuration"), cib.child("configuration"));
    return changed.onlyParametersDiffer() ? ChangedResources.asCib(cib, changed.after()) : cib;
  }

  /**
   * Returns the first timeout error that a change introduces. Errors that already exist are
   * ignored, so that they do not block unrelated changes.
   */
  private Optional<String> newTimeoutError(Element cib, Element active) {
    long minMs = self.settings().minLossDetectionMs();
    return TimeoutCheck.errors(cib, minMs).stream()
        .filter(error -> !TimeoutCheck.errors(active, minMs).contains(error))
        .findFirst();
  }

  /** Like {@link #newTimeoutError}, but also counts the members that have not joined yet. */
  private Optional<String> newQuorumError(Element cib, Element active) {
    if (housekeeping.absentMemberIgnoresQuorum(active) && !quorum.isIgnoredBy(cib)) {
      // The policy must stay, because it is what keeps a third node from being added.
      return Optional.of("cannot change no-quorum-policy: " + IgnoredQuorum.ABSENT_MEMBER);
    }
    return ignoresQuorumUnsafely(cib) && !ignoresQuorumUnsafely(active)
        ? Optional.of(IgnoredQuorum.PROBLEM + "; " + IgnoredQuorum.REMEDY)
        : Optional.empty();
  }

  private boolean ignoresQuorumUnsafely(Element cib) {
    Set<String> nodes = new HashSet<>(quorum.metadataOf(cib).members().names());
    // A connection resource defines an executor, which has no node entry until it joins.
    cib.child("configuration").childrenOf("resources").stream()
        .filter(ExecutorNodes::isConnection)
        .forEach(connection -> nodes.add(connection.id()));
    return IgnoredQuorum.isUnsafe(cib, nodes);
  }

  private static Optional<Reply> refused(Kind kind, String reason) {
    return Optional.of(new Reply.Refused(kind, reason));
  }

  private void writeConfiguration(ConfigurationChange change, CibVersion version) {
    Element former = change.cib().child("configuration");
    former.detach();
    // A configuration from another process shares nothing with the current one.
    Element configuration =
        change
            .cib()
            .insert(0, ElementPatch.update(former.copy(), requireNonNull(change.configuration)));
    ConfiguredPolicies.keep(former, configuration);
    change.warnings = IntegrationCredentials.discardRedirected(former, configuration);
    housekeeping.complete(configuration);
    CibVersion next =
        change.insteadOf == null
            ? version.afterConfigurationChange(change.adminEpoch)
            : change.insteadOf.afterStatusChange();
    if (next.adminEpoch() != version.adminEpoch()) {
      ConfigurationVersion.keepInitialAdminEpoch(change.cib());
    }
    next.writeTo(change.cib());
    if (change.undoAfterMs > 0) {
      new UnconfirmedChange(
              version.configuration(), next.configuration(), self.wallMs() + change.undoAfterMs)
          .writeTo(change.cib());
    }
    change
        .cib()
        .set(CibVersion.WRITTEN, Instant.ofEpochMilli(self.wallMs()).toString())
        .set("update-client", change.origin)
        .set("update-reason", change.what);
    change.purpose.writeTo(change.cib());
  }

  /**
   * The first commit adopts the settings of the members' files. Options that change who has quorum
   * need a joint change instead; see {@link VoterChanges}.
   */
  private Voters votersAfter(ConfigurationChange change, ClusterMetadata active) {
    Voters voters = change.voters == null ? active.voters() : change.voters;
    if (!voters.options().provisional() || voters.before() != null) {
      return voters;
    }
    return Voters.of(
        voters.members(),
        files.agreedOptions().filter(QuorumOptions::countsMajority).orElse(voters.options()));
  }

  private Members membersAfter(ConfigurationChange change, ClusterMetadata active) {
    Members members =
        active.hasStoredMembers()
            ? active.members()
            : active.members().withTwoNode(files.agreeOnTwoNode());
    return change.members == null ? members : change.members.apply(members);
  }
}
