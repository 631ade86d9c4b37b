package io.rulemaker.node.decision;

import io.rulemaker.cib.Element;
import io.rulemaker.common.Version;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads this node's policy files, at startup and after each change. Compiles them together with the
 * replicated policies, so that a decision finds them in the cache, and reports those that this node
 * cannot use.
 */
public final class PolicyWatcher {
  private static final Integer ROOT = 0;
  private static final Logger LOG = LoggerFactory.getLogger(PolicyWatcher.class);

  private static final long POLL_INTERVAL_MS = 5_000;
  private static final long RETRY_INTERVAL_MS = 30_000;

  private final List<Path> paths;
  private List<PolicySource> compiled;
  private boolean compilerUnavailable;
  private volatile List<PolicySource> configured;
  private volatile MemberInput.PoliciesLoaded loaded;
  private volatile Runnable scheduleReload = () -> {};

  /** The replicated and local policies that compile on this node. */
  private volatile List<PolicySource> valid;

  /** Loads the replicated policies and those in the given files and directories. */
  public PolicyWatcher(List<Path> paths, List<PolicySource> configured) {
    this.paths = paths;
    this.configured = configured;
    reloadIfChanged();
  }

  /** Returns the policies that this node can use and that the cluster has not disabled. */
  public List<PolicySource> active(PolicyRecord record) {
    return record.enabled(valid);
  }

  /** Reports the loaded policies to the member, now and after each change. */
  public void start(NodeTimers timers, Consumer<MemberInput> member) {
    member.accept(loaded);
    Runnable reload = () -> reload(member);
    scheduleReload = () -> timers.after(0, reload);
    if (!paths.isEmpty()) {
      timers.every(POLL_INTERVAL_MS, reload);
    }
    timers.every(RETRY_INTERVAL_MS, () -> retry(member));
  }

  /**
   * Recompiles the policies if the compiler was unavailable at the previous attempt, and notifies
   * the member if the result has changed.
   */
  synchronized void retry(Consumer<MemberInput> member) {
    if (compilerUnavailable) {
      MemberInput.PoliciesLoaded before = loaded;
      compiled = null;
      reloadIfChanged();
      if (!loaded.equals(before)) {
        member.accept(loaded);
      }
    }
  }

  private synchronized void reload(Consumer<MemberInput> member) {
    if (reloadIfChanged()) {
      LOG.info("Reloaded the custom policies after a change: {} file(s) are usable", valid.size());
      member.accept(loaded);
    }
  }

  /**
   * Sets the policies that come from the cluster configuration, and schedules a reload if they
   * changed.
   */
  public void setConfigured(List<PolicySource> policies) {
    if (!policies.equals(configured)) {
      configured = policies;
      scheduleReload.run();
    }
  }

  /** Reloads the policies if their sources changed. Returns true if the sources changed. */
  private synchronized boolean reloadIfChanged() {
    List<PolicySource> local = new ArrayList<>();
    SortedMap<String, String> unreadable = new TreeMap<>();
    paths.forEach(path -> read(path, local, unreadable));
    List<PolicySource> all = Stream.concat(configured.stream(), local.stream()).toList();
    if (all.equals(compiled) && unreadable.equals(loaded.unreadable())) {
      return false;
    }
    compiled = all;
    compilerUnavailable = false;
    List<String> problems = new ArrayList<>(unreadable.values());
    int rules = compile(all, problems);
    problems.forEach(problem -> LOG.error("Cannot use a custom policy on this node: {}", problem));
    String problem = problems.isEmpty() ? null : formatOneLine(problems);
    loaded = new MemberInput.PoliciesLoaded(local, unreadable, rules, problem);
    return true;
  }

  /** Compiles policies, dropping one invalid file at a time. Returns the number of valid rules. */
  private int compile(List<PolicySource> sources, List<String> problems) {
    try {
      int rules = sources.isEmpty() ? 0 : UserPolicies.compile(sources).size();
      valid = sources;
      return rules;
    } catch (PolicyException e) {
      problems.add(e.problems().get(0));
      compilerUnavailable |= e.isCompilerUnavailable();
      String invalid = e.fileAmong(sources);
      return compile(
          sources.stream().filter(each -> invalid != null && !each.file().equals(invalid)).toList(),
          problems);
    }
  }

  /**
   * Reads a policy file, or the {@code .drl} files in a directory. A path that cannot be read, or
   * that untrusted users can modify, is added to {@code unreadable} with the reason.
   */
  private static void read(
      Path path, List<PolicySource> sources, SortedMap<String, String> unreadable) {
    try {
      Optional<String> insecure = Files.exists(path) ? ownershipProblem(path) : Optional.empty();
      if (insecure.isPresent()) {
        String remedy = "; make it writable only by root: chown root, chmod go-w";
        unreadable.put(path.toString(), insecure.get() + remedy);
      } else if (Files.isDirectory(path)) {
        try (Stream<Path> entries = Files.list(path)) {
          entries
              .filter(file -> PolicySource.isPolicyFile(file) && !Files.isDirectory(file))
              .sorted()
              .forEach(file -> read(file, sources, unreadable));
        }
      } else {
        sources.addAll(PolicySource.read(List.of(path)));
      }
    } catch (PolicyException e) {
      unreadable.put(path.toString(), e.problems().get(0));
    } catch (IOException e) {
      unreadable.put(path.toString(), path + ": cannot be read (" + e + ")");
    }
  }

  /**
   * Validates the policies section of a configuration together with this node's valid policy files.
   * Returns the error message, or null if the policies are valid.
   */
  public String problem(Element section) {
    List<PolicySource> local = loaded.files().stream().filter(PolicyWatcher::compiles).toList();
    return ConfiguredPolicies.problem(section, local)
        .map(why -> formatOneLine(List.of(why)))
        .orElse(null);
  }

  private static boolean compiles(PolicySource source) {
    try {
      UserPolicies.compile(List.of(source));
      return true;
    } catch (PolicyException e) {
      return false;
    }
  }

  /**
   * Joins the problems into one line and appends this node's Rulemaker version, because other
   * versions may accept the policies.
   */
  private static String formatOneLine(List<String> problems) {
    return String.join("; ", problems) + " (Rulemaker " + Version.number() + ")";
  }

  /**
   * Describes why it is unsafe to run the contents of a path as root; empty if only root and the
   * current user can write to it.
   */
  private static Optional<String> ownershipProblem(Path path) throws IOException {
    PosixFileAttributes file = Files.readAttributes(path, PosixFileAttributes.class);
    Object owner = Files.getAttribute(path, "unix:uid");
    Set<PosixFilePermission> permissions = file.permissions();
    boolean trustedOwner =
        owner.equals(ROOT) || owner.equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
    if (trustedOwner
        && !permissions.contains(PosixFilePermission.OTHERS_WRITE)
        && !(permissions.contains(PosixFilePermission.GROUP_WRITE) && hasSharedGroup(path, file))) {
      return Optional.empty();
    }
    return Optional.of(
        "'" + path + "' is owned by user ID " + owner + ", or is writable by other users");
  }

  /** Looks up names, which can block, only if neither the owner nor the group is root. */
  private static boolean hasSharedGroup(Path path, PosixFileAttributes file) throws IOException {
    return !Files.getAttribute(path, "unix:gid").equals(ROOT)
        && (Files.getAttribute(path, "unix:uid").equals(ROOT)
            || !file.group().getName().equals(file.owner().getName()));
  }
}
