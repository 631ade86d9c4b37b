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

  private static final Pattern WORD =
      Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"|'([^']*)'|([^\\s\"']+)");

  private final Console console;
  private final LiveConnector running;
  private final boolean interactive;
  private String level = "";
  private Draft draft;

  /** The shadow CIB, a named copy of the configuration for experiments; null if there is none. */
  private Draft shadow;

  private String shadowName = "live";

  /** The cluster that commands operate on: the running cluster or the shadow CIB. */
  private LiveConnector live;

  CrmShell(Console console, LiveConnector live, boolean interactive) {
    this.console = console;
    this.running = live;
    this.live = live;
    this.interactive = interactive;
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
      return new CrmShell(console, live, interactive).run(level, input);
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
      console.out().print("crm(" + shadowName + ")" + level + "# ");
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

  private int commit(boolean force) {
    return attempt(() -> draft.commit(force, ChangeListener.warnings(console::warn)));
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
        int code = commit(false); // A script commits its changes when it leaves the level.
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
      return manageShadow(words.get(1), words.size() > 2 ? words.get(2) : shadowName);
    }
    if (Set.of("help", "ls", "?").contains(first)) {
      List<String> topic = new ArrayList<>(level.isEmpty() ? List.of() : List.of(level));
      topic.addAll(words.subList(1, words.size()));
      topic.add("--help");
      return run(topic, live);
    }
    if (draft != null && first.equals("commit")) {
      return commit(words.contains("force") || words.contains("--force"));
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

  /**
   * Handles {@code cib new|use|commit|reset|diff|delete [NAME]}. Switching away from a shadow CIB
   * deletes it.
   */
  private int manageShadow(String what, String name) {
    if (what.equals("new")) {
      shadowName = name.equals("live") ? "copy" : name;
      live = member -> shadow;
      int code = attempt(() -> shadow = new Draft(running.admin(new MemberOptions())));
      return code == ExitCodes.OK ? enter(level) : code;
    }
    if (what.equals("use") || what.equals("delete")) {
      if (what.equals("delete") || !name.equals(shadowName)) {
        shadow = null;
        shadowName = "live";
        live = running;
      }
      return enter(level);
    }
    if (shadow == null) {
      console.warn("no shadow CIB is active: create one with 'cib new NAME'");
      return ExitCodes.NO_SUCH_THING;
    }
    if (what.equals("commit")) {
      return attempt(() -> shadow.commit(false, ChangeListener.warnings(console::warn)));
    }
    if (what.equals("reset")) {
      return attempt(shadow::begin);
    }
    shadow.changes().forEach(console::line);
    return ExitCodes.OK;
  }

  private int run(List<String> words, LiveConnector source) {
    try {
      return Main.execute(CommandTranslator.translate(words, "crm"), console, source, Map.of());
    } catch (UnsupportedCommandException e) {
      console.warn(e.getMessage());
      return ExitCodes.USAGE;
    }
  }
}
