package io.rulemaker.node.decision;

import io.rulemaker.cib.Element;
import io.rulemaker.common.Version;
import io.rulemaker.controller.PolicyRecord;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.node.config.FileOwnershipCheck;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.PolicyStore;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads user policies from the replicated configuration and from this node's files, at startup and
 * after each change. If new policies are rejected, the last valid policies stay active. Valid
 * policies are stored on disk, so they remain available after a restart.
 */
public final class PolicyWatcher {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyWatcher.class);

  private static final long POLL_INTERVAL_MS = 5_000;

  private final List<Path> paths;
  private final PolicyStore store;
  private Map<Path, String> loadedStamps;
  private List<PolicySource> loaded;
  private volatile List<PolicySource> configured;
  private volatile Runnable scheduleReload = () -> {};

  /** A one-line reason why the newest policies were rejected, or null if they are active. */
  private volatile String problem;

  /**
   * Loads the policies from the configuration and from {@code paths}. Valid policy sets are stored
   * in {@code directory}.
   */
  public PolicyWatcher(List<Path> paths, Path directory, List<PolicySource> configured) {
    this.paths = paths;
    this.store = new PolicyStore(directory);
    this.configured = configured;
    try {
      store.open();
    } catch (IOException e) {
      LOG.error("Cannot read the stored policies: {}", e.toString());
    }
    reloadIfChanged();
  }

  /**
   * Creates the input that informs the member of the stored policy sets and, if the newest policies
   * were rejected, of the reason.
   */
  MemberInput.PoliciesLoaded policiesLoaded() {
    List<String> sets = store.names();
    int rules = 0;
    try {
      rules = sets.isEmpty() ? 0 : get(sets.get(0)).user().map(UserPolicies::size).orElse(0);
    } catch (PolicyException e) {
      LOG.error("The stored policies are no longer valid: {}", e.getMessage());
    }
    return new MemberInput.PoliciesLoaded(sets, rules, problem);
  }

  /** Returns a stored policy set, or the built-in policies if the name is null or empty. */
  public PolicySet get(String name) throws PolicyException {
    return name == null || name.isEmpty() ? PolicySet.builtIn() : store.get(name);
  }

  /** Returns the last policy set that a leader used successfully, or the built-in policies. */
  public PolicySet lastGood(PolicyRecord known) {
    try {
      boolean usable = known.good() != null && known.setAside(known.good()) == null;
      return get(usable && store.names().contains(known.good()) ? known.good() : null);
    } catch (PolicyException e) {
      return PolicySet.builtIn();
    }
  }

  /** Reports the loaded policies to the member, now and after each change. */
  public void start(NodeTimers timers, Consumer<MemberInput> member) {
    member.accept(policiesLoaded());
    Runnable reload =
        () -> {
          if (reloadIfChanged()) {
            LOG.info("Reloaded the policies");
            member.accept(policiesLoaded());
          }
        };
    scheduleReload = () -> timers.after(0, reload);
    if (!paths.isEmpty()) {
      timers.every(POLL_INTERVAL_MS, reload);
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
    Map<Path, String> now = fileStamps();
    List<PolicySource> replicated = configured;
    if (now.equals(loadedStamps) && replicated.equals(loaded)) {
      return false;
    }
    loadedStamps = now;
    loaded = replicated;
    try {
      List<String> insecure = findInsecureFiles(now.keySet());
      if (!insecure.isEmpty()) {
        reject(insecure);
        return true;
      }
      List<PolicySource> all = new ArrayList<>(replicated);
      all.addAll(PolicySource.read(paths));
      // A cluster that has never had user policies needs no stored set.
      if (!all.isEmpty() || !store.names().isEmpty()) {
        store.put(all);
      }
      problem = null;
    } catch (PolicyException e) {
      reject(e.problems());
    } catch (IOException e) {
      reject(List.of("cannot persist the policies: " + e));
    }
    return true;
  }

  private void reject(List<String> problems) {
    problem = formatOneLine(problems);
    LOG.error("Rejected the new policies; the last valid policies stay active:");
    problems.forEach(problem -> LOG.error("  {}", problem));
  }

  /**
   * Validates the policies section of a configuration together with this node's policy files.
   * Returns the error message, or null if the policies are valid.
   */
  public String problem(Element section) {
    List<PolicySource> local;
    try {
      local = PolicySource.read(paths);
    } catch (PolicyException e) {
      local = List.of(); // Errors in local files are reported when they are loaded.
    }
    return ConfiguredPolicies.problem(section, local)
        .map(why -> formatOneLine(List.of(why)))
        .orElse(null);
  }

  /**
   * Joins the problems into one line and appends this node's Rulemaker version, because other
   * versions may accept the policies.
   */
  private static String formatOneLine(List<String> problems) {
    return String.join("; ", problems) + " (Rulemaker " + Version.number() + ")";
  }

  /** Returns a problem and its remedy for each file that untrusted users can write to. */
  private List<String> findInsecureFiles(Set<Path> files) throws IOException {
    Set<Path> all = new LinkedHashSet<>(paths);
    all.addAll(files);
    List<String> problems = new ArrayList<>();
    for (Path path : all) {
      if (Files.exists(path)) {
        FileOwnershipCheck.problem(path)
            .map(why -> why + "; make it writable only by root: chown root, chmod go-w")
            .ifPresent(problems::add);
      }
    }
    return problems;
  }

  /** Returns the size and ctime of each policy file. The ctime also reflects permission changes. */
  private Map<Path, String> fileStamps() {
    Map<Path, String> fileStamps = new TreeMap<>();
    for (Path path : paths) {
      if (Files.isDirectory(path)) {
        try (Stream<Path> files = Files.list(path)) {
          files.filter(file -> file.toString().endsWith(".drl")).forEach(f -> stamp(f, fileStamps));
        } catch (IOException e) {
          LOG.warn("Cannot read policy directory '{}': {}", path, e.toString());
        }
      } else {
        stamp(path, fileStamps);
      }
    }
    return fileStamps;
  }

  private static void stamp(Path file, Map<Path, String> fileStamps) {
    try {
      fileStamps.put(file, Files.size(file) + " " + Files.getAttribute(file, "unix:ctime"));
    } catch (IOException e) {
      fileStamps.put(file, "unreadable");
    }
  }
}
