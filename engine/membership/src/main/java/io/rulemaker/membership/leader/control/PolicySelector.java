package io.rulemaker.membership.leader.control;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.policy.PolicyReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Selects the policy files for a leader's decisions, and disables each file that fails until an
 * operator changes or enables it.
 *
 * <p>After a crash or a timeout, the file at fault is unknown. The selector then repeats the
 * decision without any file, adds one file per attempt, and disables the file whose addition makes
 * the failure recur. If the failure does not recur, nothing is disabled. Only a decision with all
 * enabled files is executed. Successful attempts are fast, so the search takes at most one more
 * timeout.
 *
 * <p>A file that cannot be used because the compiler is unavailable is disabled only until the
 * compiler works again.
 */
public final class PolicySelector {
  private final String self;
  private final LocalPolicies localPolicies;
  private final BiConsumer<String, BooleanSupplier> notes;
  private PolicyRecord known;

  /** The files that the current decision must use. */
  private List<PolicySource> enabled = List.of();

  /** The number of enabled files in the current attempt. */
  private int attempted;

  /** The files that are left out until the compiler works again. */
  private final List<PolicySource> uncompiled = new ArrayList<>();

  private boolean searching;

  /**
   * Whether the current decision has already been retried after failing without any custom policy.
   */
  private boolean repeated;

  /** The local files of the current decision; null before the first decision. */
  private MemberInput.@Nullable PoliciesLoaded local;

  /**
   * Creates a selector from the policy record in a CIB.
   *
   * @param notes receives messages for the operator
   */
  public PolicySelector(
      MemberContext member, Element cib, BiConsumer<String, BooleanSupplier> notes) {
    this.self = member.self().name();
    this.localPolicies = member.localPolicies();
    this.notes = notes;
    this.known = PolicyRecord.of(cib);
  }

  /** Returns the policy record, for replication. */
  public PolicyRecord known() {
    return known;
  }

  /**
   * Selects the policy files for a new decision, and drops the records of files that no longer
   * exist.
   */
  void begin(Element cib) {
    List<PolicySource> all = new ArrayList<>(ConfiguredPolicies.of(cib));
    MemberInput.PoliciesLoaded loaded = localPolicies.loaded();
    if (loaded.problem() == null || !loaded.equals(local)) {
      uncompiled.clear();
    }
    local = loaded;
    all.addAll(local.files());
    Set<String> existing = new TreeSet<>(names(all));
    local.unreadable().forEach((path, why) -> disableUnder(path, why, existing));
    known = known.retain(existing::contains);
    repeated = false;
    select(all);
  }

  /**
   * Disables an unreadable local policy path. If it is a directory, also disables the policy files
   * under it that have retained bans.
   */
  private void disableUnder(String path, String reason, Set<String> existing) {
    Set<String> files = new TreeSet<>(known.report().bans().keySet());
    files.removeIf(file -> !file.startsWith(path + "/"));
    files.add(path);
    for (String file : files) {
      existing.add(file);
      disable(new DisabledPolicy(file, "", true, reason));
    }
  }

  private void select(List<PolicySource> sources) {
    enabled = known.enabled(sources).stream().filter(each -> !uncompiled.contains(each)).toList();
    attempted = enabled.size();
    searching = false;
  }

  /**
   * Returns whether the local files or the compiler's state have changed since the last decision
   * began.
   */
  public boolean isOutdated() {
    MemberInput.PoliciesLoaded loaded = localPolicies.loaded();
    return local != null
        && !(uncompiled.isEmpty() ? local.hasSameFiles(loaded) : local.equals(loaded));
  }

  /** Returns the files for the current attempt. */
  List<PolicySource> attempt() {
    return enabled.subList(0, attempted);
  }

  /** Records that an attempt succeeded. Returns false if another attempt is needed. */
  boolean succeeded(PolicyReport report) {
    if (attempted < enabled.size()) {
      attempted++;
      return false;
    }
    known = known.decided(names(enabled), report);
    return true;
  }

  /** Records that an attempt failed. Returns whether another attempt can succeed. */
  boolean failed(MemberInput.DecisionFailed failure) {
    String reason = failure.reason();
    Optional<PolicySource> named =
        attempt().stream().filter(source -> source.file().equals(failure.file())).findFirst();
    if (enabled.isEmpty() && !repeated && known.undecided() == null) {
      repeated = true; // A single crash of the worker process must not delay a failover.
      return true;
    }
    if (attempted == 0) {
      PolicyRecord before = known;
      known = known.undecided(reason);
      if (!known.equals(before)) {
        notes.accept(
            "Cannot compute a decision; no actions run until one succeeds: " + reason,
            () -> reason.equals(known.undecided()));
      }
      return false;
    }
    if (named.isPresent() && attempted < enabled.size()) {
      attempted++; // A rule can fail merely because the later files are missing.
    } else if (named.isPresent() || searching) {
      PolicySource source = named.orElse(enabled.get(attempted - 1));
      boolean isLocal = requireNonNull(local).files().contains(source);
      String digest = failure.compilerUnavailable() ? "" : source.digest();
      disable(new DisabledPolicy(source.file(), digest, isLocal, reason));
      if (failure.compilerUnavailable()) {
        uncompiled.add(source);
      }
      select(enabled);
    } else {
      searching = true;
      attempted = 0;
    }
    return true;
  }

  private void disable(DisabledPolicy policy) {
    if (!known.disabled().contains(policy)) {
      known = known.with(policy);
      notes.accept(policy.summary(), () -> known.disabled().contains(policy));
    }
  }

  /**
   * Re-enables a disabled file for the next decision. The file's retained bans are kept, in case it
   * fails again. Returns false if the file is not disabled.
   */
  public boolean enable(String file) {
    uncompiled.removeIf(source -> source.file().equals(file));
    Optional<DisabledPolicy> found = known.disabled(file);
    found.ifPresent(
        policy ->
            known = known.with(new DisabledPolicy(file, "", policy.local(), policy.reason())));
    return found.isPresent();
  }

  /** Records why a member cannot use a policy. A null problem clears the entry. */
  public void usableBy(String node, @Nullable String problem) {
    known = known.usableBy(node, problem);
  }

  /**
   * Records this node's own policy problem, and drops the problems of nodes that are no longer
   * followers.
   */
  public void refreshProblems(Collection<String> followers) {
    usableBy(self, localPolicies.loaded().problem());
    for (String node : known.unusableBy().keySet()) {
      if (!followers.contains(node)) {
        known = known.usableBy(node, null);
      }
    }
  }

  private static List<String> names(List<PolicySource> sources) {
    return sources.stream().map(PolicySource::file).toList();
  }
}
