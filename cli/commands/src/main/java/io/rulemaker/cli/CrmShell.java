package io.rulemaker.cli;

import io.rulemaker.admin.Draft;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cli.compat.CommandTranslator;
import io.rulemaker.cli.compat.CommandTranslator.UnsupportedCommandException;
import io.rulemaker.cli.compat.CrmCommandNames;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.cli.live.MemberOptions;
import io.rulemaker.common.command.ExitCodes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command shell with nested levels like those of {@code crm}: {@code configure} enters a level
 * and {@code up} leaves it. Edits made at the {@code configure} level are submitted as a single
 * change by {@code commit}.
 */
final class CrmShell {
  private static final Set<String> LEVELS =
      Set.of(
          "configure",
          "resource",
          "node",
          "ra",
          "cluster",
          "property",
          "ticket",
          "fence",
          "site",
          "maintenance",
          "corosync",
          "script",
          "options",
          "history");

  /** The name that the {@code cib} commands use for the running cluster. */
  private static final String LIVE = "live";

  private static final List<String> SHADOW_COMMANDS =
      List.of("new", "use", "diff", "commit", "reset", "delete");

  private static final Pattern WORD =
      Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"|'([^']*)'|([^\\s\"']+)");

  private final Console console;
  private final LiveConnector running;
  private final boolean interactive;
  private final boolean alwaysForce;
  private String level = "";
  private Draft draft;

  /** The shadow CIB, a named copy of the configuration for experiments; null if there is none. */
  private Draft shadow;

  private String shadowName;

  /** The cluster that commands operate on: the running cluster or the shadow CIB. */
  private LiveConnector live;

  CrmShell(Console console, LiveConnector live, boolean interactive, boolean alwaysForce) {
    this.console = console;
    this.running = live;
    this.live = live;
    this.interactive = interactive;
    this.alwaysForce = alwaysForce;
  }

  /**
   * Returns whether a command line starts the shell: it names a script, consists only of a level
   * name such as {@code configure}, or is {@code crm} without arguments.
   */
  static boolean isFor(TranslatedCommandLine typed) {
    List<String> words = typed.words();
    return typed.script() != null
        || words.equals(List.of("configure"))
        || typed.crm() && (words.isEmpty() || isLevel(words));
  }

  /** Returns whether the command is only a level name, such as {@code configure}. */
  static boolean isLevel(List<String> words) {
    return words.size() == 1 && LEVELS.contains(words.get(0));
  }

  static int run(TranslatedCommandLine typed, Console console, LiveConnector live) {
    boolean interactive = typed.script() == null && System.console() != null;
    String level = typed.words().isEmpty() ? "" : typed.words().get(0);
    try (BufferedReader input =
        typed.script() == null
            ? new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
            : Files.newBufferedReader(typed.script())) {
      return new CrmShell(console, live, interactive, typed.force()).run(level, input);
    } catch (IOException e) {
      console.warn("Cannot read '" + typed.script() + "': " + e.getMessage());
      return ExitCodes.BAD_INPUT;
    }
  }

  /**
   * Executes commands until the end of the input.
   *
   * @param begin the initial level; empty for the top level
   * @return for a script, the exit code of the first failed command, which stops the script; an
   *     interactive session continues after a failed command and returns 0
   */
  int run(String begin, BufferedReader input) {
    int firstFailure = enter(begin);
    StringBuilder line = new StringBuilder();
    try {
      while (firstFailure == ExitCodes.OK || interactive) {
        prompt();
        String next = input.readLine();
        if (next == null) {
          break;
        }
        boolean continues = next.endsWith("\\");
        line.append(continues ? next.substring(0, next.length() - 1) : next).append(' ');
        if (continues) {
          continue;
        }
        List<String> words = words(line.toString());
        line.setLength(0);
        if (!words.isEmpty() && Set.of("quit", "exit", "bye").contains(words.get(0))) {
          break;
        }
        int code = words.isEmpty() ? ExitCodes.OK : executeLine(words);
        firstFailure = firstFailure == ExitCodes.OK ? code : firstFailure;
      }
    } catch (IOException e) {
      console.warn("cannot read the commands: " + e.getMessage());
      return ExitCodes.BAD_INPUT;
    }
    // At the end of the input, a script commits pending changes; an interactive user is warned.
    if (draft != null && draft.changed()) {
      if (!interactive && firstFailure == ExitCodes.OK) {
        return executeLine(List.of("commit"));
      }
      console.warn("uncommitted changes were discarded");
    }
    return interactive ? ExitCodes.OK : firstFailure;
  }

  private void prompt() {
    if (interactive) {
      console.out().print("crm(" + activeName() + ")" + level + "# ");
      console.flush();
    }
  }

  /** Splits a line into words. Quotes group words, and a leading {@code #} starts a comment. */
  static List<String> words(String line) {
    List<String> words = new ArrayList<>();
    if (line.strip().startsWith("#")) {
      return words;
    }
    Matcher matcher = WORD.matcher(line);
    int end = -1;
    while (matcher.find()) {
      String text =
          matcher.group(1) != null
              ? matcher.group(1).replaceAll("\\\\(.)", "$1")
              : matcher.group(2) != null ? matcher.group(2) : matcher.group(3);
      if (matcher.start() == end) { // Join adjacent parts, as in ip="10.0.0.1".
        words.set(words.size() - 1, words.get(words.size() - 1) + text);
      } else {
        words.add(text);
      }
      end = matcher.end();
    }
    return words;
  }

  private int enter(String wanted) {
    level = wanted;
    if (!wanted.equals("configure")) {
      draft = null;
      return ExitCodes.OK;
    }
    return attempt(() -> draft = new Draft(live.admin(new MemberOptions())));
  }

  private int commit(Draft changes, boolean force) {
    return attempt(
        () -> changes.commit(force || alwaysForce, ChangeListener.warnings(console::warn)));
  }

  private int attempt(Runnable attempt) {
    try {
      attempt.run();
      return ExitCodes.OK;
    } catch (AdminException e) {
      console.warn(e.getMessage());
      return e.kind().exitCode();
    }
  }

  private int executeLine(List<String> typed) {
    List<String> words = CrmCommandNames.complete(level, typed);
    String first = words.get(0);
    if (Set.of("up", "back", "end", "cd", "..").contains(first)) {
      if (draft != null && draft.changed()) {
        if (interactive) {
          console.warn(
              "there are uncommitted changes: apply them with 'commit', or discard"
                  + " them with 'refresh'");
          return ExitCodes.USAGE;
        }
        int code = commit(draft, false); // A script commits its changes when it leaves the level.
        if (code != ExitCodes.OK) {
          return code;
        }
      }
      return enter(words.size() > 1 && LEVELS.contains(words.get(1)) ? words.get(1) : "");
    }
    boolean withinLevel = !level.isEmpty() && !CrmCommandNames.leaves(level, first);
    if (!withinLevel && words.size() == 1 && LEVELS.contains(first) && draft == null) {
      return enter(first);
    }
    if (first.equals("cib") && words.size() > 1) {
      return manageShadow(words.get(1), words.subList(2, words.size()));
    }
    if (Set.of("help", "ls", "?").contains(first)) {
      List<String> topic = new ArrayList<>(level.isEmpty() ? List.of() : List.of(level));
      topic.addAll(words.subList(1, words.size()));
      topic.add("--help");
      return run(topic, live);
    }
    if (draft != null && first.equals("commit")) {
      return commit(draft, words.contains("force") || words.contains("--force"));
    }
    if (draft != null && first.equals("refresh")) {
      return attempt(draft::begin);
    }
    if (draft != null && words.equals(List.of("show", "changed"))) {
      draft.changes().forEach(console::line);
      return ExitCodes.OK;
    }
    List<String> all = new ArrayList<>(withinLevel ? List.of(level) : List.of());
    all.addAll(words);
    Draft changes = draft;
    return run(all, changes == null ? live : member -> changes);
  }

  private String activeName() {
    return live == running ? LIVE : shadowName;
  }

  /**
   * Handles {@code cib COMMAND [NAME]}. The name defaults to the CIB in use. There is at most one
   * shadow CIB, so {@code new} replaces the previous one.
   */
  private int manageShadow(String command, List<String> arguments) {
    if (!SHADOW_COMMANDS.contains(command)) {
      console.warn("Unknown command 'cib " + command + "': expected one of " + SHADOW_COMMANDS);
      return ExitCodes.USAGE;
    }
    if (arguments.size() > 1) {
      console.warn("Unexpected argument '" + arguments.get(1) + "': expected only a name.");
      return ExitCodes.USAGE;
    }
    String name = arguments.isEmpty() ? activeName() : arguments.get(0);
    if (command.equals("new")) {
      return createShadow(name.equals(LIVE) ? "copy" : name);
    }
    if (command.equals("use") && name.equals(LIVE)) {
      return use(running);
    }
    if (!name.equals(shadowName)) {
      console.warn("Shadow CIB '" + name + "' not found. Create one with 'cib new NAME'.");
      return ExitCodes.NO_SUCH_THING;
    }
    return switch (command) {
      case "use" -> use(member -> shadow);
      case "commit" -> commit(shadow, false);
      case "reset" -> attempt(shadow::begin);
      case "delete" -> deleteShadow();
      default -> attempt(() -> shadow.changes().forEach(console::line));
    };
  }

  private int createShadow(String name) {
    int code = attempt(() -> shadow = new Draft(running.admin(new MemberOptions())));
    if (code != ExitCodes.OK) {
      return code;
    }
    shadowName = name;
    return use(member -> shadow);
  }

  private int deleteShadow() {
    shadow = null;
    shadowName = null;
    return use(running);
  }

  private int use(LiveConnector cluster) {
    live = cluster;
    return enter(level);
  }

  private int run(List<String> words, LiveConnector source) {
    try {
      List<String> command = CommandTranslator.translate(words, "crm");
      return Main.execute(
          alwaysForce ? Main.forced(command, console) : command, console, source, Map.of());
    } catch (UnsupportedCommandException e) {
      console.warn(e.getMessage());
      return ExitCodes.USAGE;
    }
  }
}
