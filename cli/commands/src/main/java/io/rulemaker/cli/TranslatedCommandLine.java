package io.rulemaker.cli;

import io.rulemaker.cli.compat.CommandTranslator;
import io.rulemaker.cli.compat.CommandTranslator.UnsupportedCommandException;
import io.rulemaker.cli.compat.CrmCommandNames;
import io.rulemaker.cli.live.FileCluster;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.common.command.ToolOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A user's command line, translated to Rulemaker's syntax. The name of the original program ({@code
 * crm}, {@code pcs} …) and the options that it accepts before the command are removed.
 *
 * @param words the Rulemaker arguments
 * @param file the CIB file to operate on instead of the running cluster; null if not specified
 * @param script a file of commands to execute in sequence; null if not specified
 * @param crm whether the line was written for {@code crm}, which reads commands from standard input
 *     if no command is given
 * @param force whether {@code crm -F} was given, which applies to every command that can be forced
 */
record TranslatedCommandLine(
    List<String> words, Path file, Path script, boolean crm, boolean force) {
  private static final Set<String> SHELLS = Set.of("crm", "pcs");

  private static final Set<String> IGNORED =
      Set.of("-d", "--debug", "-R", "--regression-tests", "--display=plain");

  /**
   * The {@code crm resource} commands that accept a final {@code force}. It has no equivalent,
   * because Rulemaker executes these commands without confirmation.
   */
  private static final Set<String> WITH_FORCE_KEYWORD =
      Set.of("move", "migrate", "ban", "cleanup", "refresh", "reprobe");

  /**
   * The crm_mon options in {@link ToolOptions} syntax. Filter and layout options are accepted but
   * ignored, as are options for sections that Rulemaker always shows.
   */
  private static final String MONITOR_OPTIONS =
      "1/one-shot A/show-node-attributes f/failcounts X/as-xml !/output-as: i/interval: x/xml-file:"
          + " s/simple-status h/elsewhere,as-html: d/elsewhere,daemonize"
          + " E/elsewhere,external-agent: w/elsewhere,web-cgi ?/help !/help,help-all $/version"
          + " I/-,include: U/-,exclude: !/-,node: !/-,resource: n/group-by-node r/-,inactive"
          + " o/operations t/operations,timing-details c/-,tickets m/-,fence-history?"
          + " L/-,neg-locations? D/-,hide-headers R/-,show-detail b/-,brief j/-,pending"
          + " N/-,disable-ncurses V/-,verbose Q/-,quiet W/-,watch-fencing p/-,pid-file:"
          + " e/-,external-recipient: !/-,output-to: !/-,text-fancy";

  /**
   * The pcs options to ignore, because they describe Rulemaker's default behavior or affect only
   * the layout.
   */
  private static final Set<String> IGNORED_PCS_OPTIONS =
      Set.of(
          "--strict",
          "--no-strict",
          "--autodelete",
          "--agent-validation",
          "--no-check-expired",
          "--no-expire-check",
          "--nodesc",
          "--hide-inactive",
          "--brief",
          "--debug",
          "--output-format=text");

  /**
   * Parses and translates a command line.
   *
   * @throws UnsupportedCommandException if Rulemaker has no equivalent command
   */
  static TranslatedCommandLine of(String... args) throws UnsupportedCommandException {
    List<String> words = new ArrayList<>(List.of(args));
    String program = words.isEmpty() ? "" : words.get(0);
    boolean shell = SHELLS.contains(program);
    boolean crm = program.equals("crm");
    if (program.equals("crm_mon")) {
      return new TranslatedCommandLine(
          monitor(words.subList(1, words.size())), null, null, false, false);
    }
    if (shell) {
      words.remove(0);
    }
    Path file = null;
    Path script = null;
    boolean force = false;
    List<String> trailingOptions = new ArrayList<>();
    while (!words.isEmpty() && words.get(0).startsWith("-")) {
      String option = words.get(0);
      boolean crmFile = crm && (option.equals("-f") || option.equals("--file"));
      if (crmFile && words.size() > 1) {
        // "-" means standard input, which is also the default.
        script = words.get(1).equals("-") ? null : Path.of(words.get(1));
        words.subList(0, 2).clear();
      } else if (Set.of("-f", "-c", "--cib").contains(option) && words.size() > 1) {
        file = Path.of(words.get(1));
        words.subList(0, 2).clear();
      } else if (crm && (option.equals("-F") || option.equals("--force"))) {
        force = true;
        words.remove(0);
      } else if (option.equals("-w") || option.equals("--wait") || option.equals("--force")) {
        trailingOptions.add(option.equals("-w") ? "--wait" : option);
        words.remove(0);
      } else if (shell && (option.equals("-D") || option.equals("--display"))) {
        words.subList(0, Math.min(2, words.size())).clear();
      } else if (shell && IGNORED.contains(option)) {
        words.remove(0);
      } else {
        break; // Stop at the first option that Rulemaker itself handles.
      }
    }
    if (crm) {
      words = withoutForceKeyword(CrmCommandNames.complete("", words));
    }
    words.addAll(trailingOptions);
    if (program.equals("pcs")) {
      if (words.stream().anyMatch(word -> word.matches("--output-format=(cmd|json)"))) {
        throw new UnsupportedCommandException(
            "export commands with 'rulemaker configure save crmsh FILE' and import"
                + " them with 'rulemaker configure load FILE', or use 'rulemaker configure"
                + " show --output-as json' in scripts");
      }
      boolean details =
          Set.of("status", "resource", "stonith").contains(words.isEmpty() ? "" : words.get(0))
                  && Set.of("--full", "show").contains(words.size() < 2 ? "" : words.get(1))
                  && words.size() < 4
              || words.contains("constraint")
              || words.toString().contains("debug-");
      words.removeIf(word -> word.startsWith("--request-timeout="));
      words.removeIf(
          word -> IGNORED_PCS_OPTIONS.contains(word) || word.equals("--full") && !details);
    }
    if (!crm || !CrmShell.isLevel(words)) {
      words = CommandTranslator.translate(withTimeout(words), shell ? program : "");
    }
    return new TranslatedCommandLine(words, file, script, crm, force);
  }

  private static List<String> withoutForceKeyword(List<String> words) {
    int last = words.size() - 1;
    boolean keyword =
        last > 1
            && words.get(0).equals("resource")
            && WITH_FORCE_KEYWORD.contains(words.get(1))
            && words.get(last).equals("force");
    return new ArrayList<>(keyword ? words.subList(0, last) : words);
  }

  /** Translates {@code --wait=30} to {@code --wait --timeout=30}. */
  private static List<String> withTimeout(List<String> words) {
    List<String> result = new ArrayList<>();
    for (String word : words) {
      boolean limited = word.matches("--wait=\\d+");
      result.add(limited ? "--wait" : word);
      if (limited) {
        result.add("--timeout=" + word.substring("--wait=".length()));
      }
    }
    return result;
  }

  /**
   * Translates {@code crm_mon} options to a {@code status} command. On a terminal, the command
   * refreshes the status until interrupted unless {@code -1} is given.
   */
  private static List<String> monitor(List<String> typed) throws UnsupportedCommandException {
    ToolOptions options;
    try {
      options = ToolOptions.parse(typed, MONITOR_OPTIONS);
    } catch (ToolOptions.UsageException e) {
      throw new UnsupportedCommandException(
          "crm_mon: " + e.getMessage() + "; see 'rulemaker status --help'");
    }
    if (options.has("xml-file")) {
      throw new UnsupportedCommandException(
          "use 'rulemaker -f FILE status' to show the status stored in a file");
    }
    if (options.has("simple-status")) {
      return List.of("status", "--simple");
    }
    if (options.has("elsewhere")) {
      throw new UnsupportedCommandException(
          "enable the web console with 'http:' in node.yaml, or run an agent for each"
              + " event with 'rulemaker configure alert' (docs/reference/alerts.md)");
    }
    List<String> words = new ArrayList<>(List.of("status"));
    for (String asked : List.of("help", "version")) {
      if (options.has(asked)) {
        words.add("--" + asked);
        return words;
      }
    }
    if (options.has("show-node-attributes")) {
      words.add("-A");
    }
    if (options.has("operations")) {
      words.add("-o");
    }
    if (options.has("failcounts")) {
      words.add("-f");
    }
    if (options.has("group-by-node")) {
      words.add("--by-node");
    }
    String format = options.get("output-as", options.has("as-xml") ? "xml" : "console");
    if (format.equals("html")) {
      throw new UnsupportedCommandException(
          "enable the web console with 'http:' in node.yaml (docs/reference/https.md),"
              + " or use 'rulemaker status --output-as xml' in scripts");
    }
    if (!format.equals("console")) {
      words.addAll(List.of("--output-as", format));
    } else if (!options.has("one-shot") && System.console() != null) {
      words.add("--watch=" + options.get("interval", "5").replaceAll("s(ec)?$", ""));
    }
    return words;
  }

  /** Returns a connector to the CIB file, or to the running cluster if no file was specified. */
  LiveConnector source(LiveConnector running) {
    return file == null ? running : member -> new FileCluster(file);
  }
}
