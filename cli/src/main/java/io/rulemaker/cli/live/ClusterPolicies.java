package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.policy.ConfiguredPolicies;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/**
 * Manages the user policies of the running cluster, which are part of its replicated configuration.
 */
@Command(
    name = "policy",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    exitCodeList = {
      LiveExitCodes.DONE,
      LiveExitCodes.CONDITION_NOT_MET,
      LiveExitCodes.USAGE,
      LiveExitCodes.TEMPORARY,
      LiveExitCodes.DENIED,
      "78:a policy is refused",
      LiveExitCodes.NOT_CONNECTED,
      LiveExitCodes.NO_SUCH_THING,
      LiveExitCodes.NO_QUORUM
    })
final class ClusterPolicies {

  @Command(
      name = "load",
      description = {
        "Activate policies on all nodes at once. Replaces any policies with the same"
            + " file name.",
        "With --dry-run, show what the cluster would do with these policies.",
        "With --shadow, the policies are evaluated alongside the active ones but have"
            + " no effect until 'policy promote'. 'policy shadow' shows what they would have"
            + " done."
      })
  static int load(
      @Mixin ChangeSession session,
      @Option(
              names = "--shadow",
              description =
                  "Load in shadow mode: evaluate the policies without applying their decisions.")
          boolean shadow,
      @Parameters(arity = "1..*", paramLabel = "FILE|FOLDER") List<Path> files)
      throws CommandFailure {
    List<PolicySource> loaded = read(files);
    return session.change(
        (edit, state) -> {
          if (shadow) {
            loaded.forEach(policy -> ConfiguredPolicies.putShadow(edit.result(), policy));
            return names(loaded) + " in shadow mode: 'policy shadow' shows what would differ";
          }
          loaded.forEach(policy -> ConfiguredPolicies.put(edit.result(), policy));
          new PolicyAdvice(session.console())
              .tell(LiveSession.observe(state.cib(), EffectivePolicies.of(loaded, List.of())));
          return "loaded " + names(loaded);
        });
  }

  /**
   * Reads policy files and names each policy by its file name alone, because directories differ
   * between hosts.
   */
  private static List<PolicySource> read(List<Path> files) throws CommandFailure {
    try {
      List<PolicySource> sources =
          PolicySource.read(files).stream().map(ClusterPolicies::withoutDirectory).toList();
      if (sources.isEmpty()) {
        throw new CommandFailure(
            ExitCodes.NO_SUCH_THING, "there is no policy (.drl) in " + files + ": name a file");
      }
      Set<String> names = new HashSet<>();
      for (PolicySource source : sources) {
        if (!names.add(source.file())) {
          throw new CommandFailure(
              ExitCodes.BAD_CONFIGURATION,
              "two of these files are called ["
                  + source.file()
                  + "], by which the cluster knows a policy: rename one");
        }
      }
      return sources;
    } catch (PolicyException e) {
      throw new CommandFailure(ExitCodes.BAD_CONFIGURATION, String.join("\n", e.problems()), e);
    }
  }

  private static PolicySource withoutDirectory(PolicySource policy) {
    return new PolicySource(Path.of(policy.file()).getFileName().toString(), policy.text());
  }

  private static String names(List<PolicySource> policies) {
    return String.join(", ", policies.stream().map(PolicySource::file).toList());
  }

  @Command(
      name = "try",
      description = {
        "Compare decisions with and without the given policies. Evaluates the running"
            + " cluster and, optionally, past inputs. Changes nothing.",
        "Lines with - result from the active policies; lines with + would result from"
            + " the given ones."
      })
  static void tryOut(
      @Mixin LiveSession session,
      @Option(
              names = "--inputs",
              paramLabel = "FOLDER",
              description =
                  "Also evaluate the saved scheduler inputs in this directory, such as"
                      + " /var/lib/rulemaker/pengine on the node that was the leader.")
          Path inputs,
      @Parameters(arity = "1..*", paramLabel = "FILE|FOLDER") List<Path> files)
      throws CommandFailure {
    List<PolicySource> tried = read(files);
    Reply.State state = session.state();
    List<PolicySource> all = new ArrayList<>(tried);
    state.policies().stream()
        .filter(old -> tried.stream().noneMatch(each -> each.file().equals(old.file())))
        .forEach(all::add);
    PolicyComparison trial =
        new PolicyComparison(
            session,
            EffectivePolicies.of(state.policies(), List.of()),
            EffectivePolicies.of(all, List.of()));
    if (inputs != null) {
      trial.compareSavedInputs(inputs);
    }
    trial.decide("now", state.cib(), LiveSession.nowSeconds());
    trial.sum();
  }

  @Command(
      name = "list",
      description = "List the cluster's policies and the built-in rules they override.")
  static void list(@Mixin LiveSession session, @Mixin Output output) throws CommandFailure {
    Reply.State state = session.state();
    List<PolicySource> policies = ConfiguredPolicies.of(state.cib());
    List<Map<String, Object>> rows = new ArrayList<>();
    for (PolicySource policy : policies) {
      List<String> changes =
          compiled(policy).stream()
              .flatMap(user -> user.changes().stream())
              .map(each -> "built-in rule \"" + each.change().rule() + "\" is " + each)
              .toList();
      int rules = compiled(policy).map(UserPolicies::size).orElse(0);
      rows.add(Map.of("name", policy.file(), "rules", rules, "changes", changes));
    }
    output.show(
        session.console(),
        () -> {
          if (policies.isEmpty()) {
            session.line("no policies but the built-in ones");
          }
          for (Map<String, Object> row : rows) {
            session.line(
                row.get("name")
                    + ": "
                    + row.get("rules")
                    + (row.get("rules").equals(1) ? " rule" : " rules"));
            ((List<?>) row.get("changes")).forEach(change -> session.line("  " + change));
          }
          ShadowText.formatOneLine(state)
              .ifPresent(text -> session.line("in shadow mode: " + text));
        },
        () -> rows,
        () -> ConfiguredPolicies.section(policies));
  }

  /**
   * Compiles a policy; returns empty if that fails, because the policy requires a newer version of
   * Rulemaker.
   */
  private static Optional<UserPolicies> compiled(PolicySource policy) {
    try {
      return Optional.of(UserPolicies.compile(List.of(policy)));
    } catch (PolicyException e) {
      return Optional.empty();
    }
  }

  @Command(name = "show", description = "Show the source of the named policies (default: all).")
  static void show(
      @Mixin LiveSession session,
      @Parameters(arity = "0..*", paramLabel = "NAME") List<String> names)
      throws CommandFailure {
    List<PolicySource> policies = ConfiguredPolicies.of(session.state().cib());
    for (String name : names == null ? policies.stream().map(PolicySource::file).toList() : names) {
      session.line(find(policies, name).text().stripTrailing());
    }
  }

  private static PolicySource find(List<PolicySource> policies, String name) throws CommandFailure {
    return policies.stream()
        .filter(policy -> policy.file().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new CommandFailure(
                    ExitCodes.NO_SUCH_THING,
                    "there is no policy [" + name + "]; there are [" + names(policies) + "]"));
  }

  @Command(
      name = "diff",
      description = "Compare policy files with the cluster's policies of the same name.",
      exitCodeList = {
        "0:they are the same",
        "1:they differ",
        LiveExitCodes.NOT_CONNECTED,
        "105:there is no such file"
      })
  static int diff(
      @Mixin LiveSession session,
      @Parameters(arity = "1..*", paramLabel = "FILE|FOLDER") List<Path> files)
      throws CommandFailure {
    List<PolicySource> policies = ConfiguredPolicies.of(session.state().cib());
    boolean same = true;
    for (PolicySource file : read(files)) {
      String before =
          policies.stream()
              .filter(policy -> policy.file().equals(file.file()))
              .findFirst()
              .map(PolicySource::text)
              .orElse("");
      String name = file.file();
      String difference =
          TextDifference.between(name + " (cluster)", before, name + " (file)", file.text());
      if (!difference.isEmpty()) {
        session.line(difference.stripTrailing());
        same = false;
      }
    }
    return same ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  @Command(
      name = "shadow",
      description = {
        "Show the decisions that the shadow policies would have changed.",
        "Lines with - resulted from the active policies; lines with + would have"
            + " resulted from the shadow policies."
      })
  static void shadow(@Mixin LiveSession session) throws CommandFailure {
    ShadowText.lines(session.state()).forEach(session::line);
  }

  @Command(name = "promote", description = "Activate the named shadow policies (default: all).")
  static int promote(
      @Mixin ChangeSession session,
      @Parameters(arity = "0..*", paramLabel = "NAME") List<String> names)
      throws CommandFailure {
    return session.change(
        (edit, state) -> {
          List<PolicySource> shadows = ConfiguredPolicies.shadows(state.cib());
          List<PolicySource> promoted = new ArrayList<>(names == null ? shadows : List.of());
          for (String name : names == null ? List.<String>of() : names) {
            promoted.add(find(shadows, name));
          }
          if (promoted.isEmpty()) {
            throw new CommandFailure(
                ExitCodes.NO_SUCH_THING,
                "no policy is in shadow mode; 'policy load --shadow FILE' loads one so");
          }
          for (PolicySource policy : promoted) {
            ConfiguredPolicies.removeShadow(edit.result(), policy.file());
            ConfiguredPolicies.put(edit.result(), policy);
          }
          return "in force: " + names(promoted);
        });
  }

  @Command(
      name = "remove",
      description = {
        "Remove policies from all nodes at once.",
        "If a policy also exists in shadow mode, only the shadow version is removed and"
            + " the active one remains."
      })
  static int remove(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "NAME") List<String> names)
      throws CommandFailure {
    return session.change(
        (edit, state) -> {
          List<String> removed = new ArrayList<>();
          for (String name : names) {
            if (ConfiguredPolicies.removeShadow(edit.result(), name)) {
              removed.add(name + " from shadow mode");
            } else {
              find(ConfiguredPolicies.of(state.cib()), name);
              ConfiguredPolicies.remove(edit.result(), name);
              removed.add(name);
            }
          }
          return "removed " + String.join(", ", removed);
        });
  }

  @Command(name = "history", description = "List policy changes with their versions, newest first.")
  static void history(@Mixin LiveSession session) throws CommandFailure {
    List<Reply.Past> versions = ConfigureHistory.versions(session);
    for (int i = 0; i < versions.size(); i++) {
      List<PolicySource> policies = versions.get(i).policies();
      boolean first = i == versions.size() - 1;
      if (first ? !policies.isEmpty() : !policies.equals(versions.get(i + 1).policies())) {
        session.line(ConfigureHistory.line(versions.get(i)) + ": [" + names(policies) + "]");
      }
    }
  }

  @Command(
      name = "rollback",
      description = {
        "Revert the last policy change, or restore the policies of an earlier version."
            + " The rest of the configuration is unchanged."
      })
  static int rollback(
      @Mixin ChangeSession session,
      @Parameters(arity = "0..1", paramLabel = "VERSION") String wanted)
      throws CommandFailure {
    List<PolicySource> now = ConfiguredPolicies.of(session.state().cib());
    String version = wanted == null ? lastDifferingVersion(session, now) : wanted;
    List<PolicySource> then = ConfiguredPolicies.in(ConfigureHistory.version(session, version));
    return session.change(
        (edit, state) -> {
          for (PolicySource policy : ConfiguredPolicies.of(state.cib())) {
            ConfiguredPolicies.remove(edit.result(), policy.file());
          }
          then.forEach(policy -> ConfiguredPolicies.put(edit.result(), policy));
          return "the policies are as in version " + version + ": [" + names(then) + "]";
        });
  }

  /** Returns the newest configuration version whose policies differ from the current ones. */
  private static String lastDifferingVersion(LiveSession session, List<PolicySource> now)
      throws CommandFailure {
    for (Reply.Past version : ConfigureHistory.versions(session)) {
      if (!version.policies().equals(now)) {
        return version.version();
      }
    }
    throw new CommandFailure(
        ExitCodes.NO_SUCH_THING, "this member knows no other policies than those of now");
  }
}
