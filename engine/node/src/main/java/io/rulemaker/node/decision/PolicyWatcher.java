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
 * after each change. If new policies are rejected, the last valid ones stay active. They are stored
 * on disk, so this also holds after a restart.
 */
public final class PolicyWatcher {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyWatcher.class);

  /** Interval between checks of the policy files, in ms. */
  private static final long LOOK_MS = 5_000;

  private final List<Path> paths;
  private final PolicyStore store;
  private Map<Path, String> seen;
  private List<PolicySource> read;
  private volatile List<PolicySource> configured;
  private volatile Runnable look = () -> {};

  /** A one-line reason why the newest policies were rejected, or null if they are active. */
  private volatile String problem;

  /**
   * Loads the policies.
   *
   * @param paths this node's policy files and directories
   * @param directory the directory in which valid policies are stored
   * @param configured the policies in the configuration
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
    changed();
  }

  /** Returns the member input that lists the stored policy sets and any rejection reason. */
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

  /**
   * Returns a policy set by name.
   *
   * @param name the name of the set; null for the built-in policies only
   * @throws PolicyException if the set is no longer valid
   */
  public PolicySet get(String name) throws PolicyException {
    return name == null || name.isEmpty() ? PolicySet.builtIn() : store.get(name);
  }

  /**
   * Returns the last policy set that a leader used successfully, or the built-in policies if there
   * is none.
   */
  public PolicySet proven(PolicyRecord known) {
    try {
      boolean usable = known.good() != null && known.setAside(known.good()) == null;
      return get(usable && store.names().contains(known.good()) ? known.good() : null);
    } catch (PolicyException e) {
      return PolicySet.builtIn();
    }
  }

  /**
   * Starts watching for policy changes.
   *
   * @param changed receives the resulting member input, initially and after each change
   */
  public void start(NodeTimers timers, Consumer<MemberInput> changed) {
    changed.accept(policiesLoaded());
    Runnable again =
        () -> {
          if (changed()) {
            LOG.info("Reloaded the policies");
            changed.accept(policiesLoaded());
          }
        };
    look = () -> timers.after(0, again);
    if (!paths.isEmpty()) {
      timers.every(LOOK_MS, again);
    }
  }

  /** Updates the policies from the configuration and schedules a reload if they changed. */
  public void configured(List<PolicySource> policies) {
    if (!policies.equals(configured)) {
      configured = policies;
      look.run();
    }
  }

  /** Reloads the policies if their sources changed, and returns whether they did. */
  private synchronized boolean changed() {
    Map<Path, String> now = fileStamps();
    List<PolicySource> replicated = configured;
    if (now.equals(seen) && replicated.equals(read)) {
      return false;
    }
    seen = now;
    read = replicated;
    try {
      List<String> open = findInsecureFiles(now.keySet());
      if (!open.isEmpty()) {
        refuse(open);
        return true;
      }
      List<PolicySource> all = new ArrayList<>(replicated);
      all.addAll(PolicySource.read(paths));
      if (!all.isEmpty()
          || !store.names().isEmpty()) { // skip if there have never been any user policies
        store.put(all);
      }
      problem = null;
    } catch (PolicyException e) {
      refuse(e.problems());
    } catch (IOException e) {
      refuse(List.of("cannot persist the policies: " + e));
    }
    return true;
  }

  private void refuse(List<String> problems) {
    problem = formatOneLine(problems);
    LOG.error("Rejected the new policies; the last valid policies stay active:");
    problems.forEach(problem -> LOG.error("  {}", problem));
  }

  /**
   * Checks whether this node can use the given policies together with those in its own files.
   *
   * @param section the policies section of a configuration
   * @return a one-line reason why it cannot, or null if it can
   */
  public String problem(Element section) {
    List<PolicySource> own;
    try {
      own = PolicySource.read(paths);
    } catch (PolicyException e) {
      own = List.of(); // already reported, and not an error in the configured policies
    }
    return ConfiguredPolicies.problem(section, own)
        .map(why -> formatOneLine(List.of(why)))
        .orElse(null);
  }

  /**
   * Joins the problems into one line and appends this node's version, because other versions may
   * support what this one rejects.
   */
  private static String formatOneLine(List<String> problems) {
    return String.join("; ", problems) + " (Rulemaker " + Version.number() + ")";
  }

  /**
   * Returns a problem, in the form {@code what; remedy}, for each file that untrusted users can
   * write to.
   */
  private List<String> findInsecureFiles(Set<Path> files) throws IOException {
    Set<Path> all = new LinkedHashSet<>(paths);
    all.addAll(files);
    List<String> problems = new ArrayList<>();
    for (Path path : all) {
      if (Files.exists(path)) {
        FileOwnershipCheck.problem(path)
            .ifPresent(
                why ->
                    problems.add(why + "; make it writable only by root: chown root, chmod go-w"));
      }
    }
    return problems;
  }

  /**
   * Returns the size and ctime of each policy file, by path. The ctime also reflects permission
   * changes.
   */
  private Map<Path, String> fileStamps() {
    Map<Path, String> fileStamps = new TreeMap<>();
    for (Path path : paths) {
      if (Files.isDirectory(path)) {
        try (Stream<Path> files = Files.list(path)) {
          files.filter(file -> file.toString().endsWith(".drl")).forEach(f -> stamp(f, fileStamps));
        } catch (IOException e) {
          LOG.warn("Cannot read policy directory [{}]: {}", path, e.toString());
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
