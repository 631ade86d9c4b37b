package io.rulemaker.cli;

import io.rulemaker.cli.KnownWords.NoSuchCommand;
import io.rulemaker.cli.console.ToolOptions;
import io.rulemaker.cli.live.FileCluster;
import io.rulemaker.cli.live.LiveSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A command line as it was typed, made one of this program: without the name of the program that it
 * is for ({@code crm}, {@code pcs} …), and without the options that those take before the command.
 *
 * @param words of this program
 * @param file the CIB that they are for in place of the running cluster; null if none was named
 * @param script a file of commands to carry out one after the other; null if none was named
 * @param crm whether it was typed for {@code crm}, which without a command reads commands
 */
record CommandWords(List<String> words, Path file, Path script, boolean crm) {
  private static final Set<String> SHELLS = Set.of("crm", "pcs");

  private static final Set<String> IGNORED =
      Set.of("-d", "--debug", "-R", "--regression-tests", "-F", "--display=plain");

  /**
   * Options of crm_mon as {@link ToolOptions} takes them. Options for a part show all; those for
   * what is always shown, or for the layout, are ignored.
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

  /** Options after a command of pcs that always apply here, or concern the layout. */
  private static final Set<String> PCS_IDLE =
      Set.of(
          "--strict",
          "--no-strict",
          "--autodelete",
          "--agent-validation",
          "--no-check-expired",
          "--no-expire-check",
          "--nodesc",
          "--hide-inactive",
          "--monitor",
          "--brief",
          "--debug",
          "--output-format=text");

  /**
   * Reads a command line.
   *
   * @throws NoSuchCommand if there is no such command here
   */
  static CommandWords of(String... args) throws NoSuchCommand {
    List<String> words = new ArrayList<>(List.of(args));
    String program = words.isEmpty() ? "" : words.get(0);
    boolean shell = SHELLS.contains(program);
    if (program.equals("crm_mon")) {
      return new CommandWords(monitor(words.subList(1, words.size())), null, null, false);
    }
    if (shell) {
      words.remove(0);
    }
    Path file = null;
    Path script = null;
    List<String> behind = new ArrayList<>();
    while (!words.isEmpty() && words.get(0).startsWith("-")) {
      String option = words.get(0);
      boolean crmFile = program.equals("crm") && (option.equals("-f") || option.equals("--file"));
      if (crmFile && words.size() > 1) {
        // "-" is standard input, as without the option
        script = words.get(1).equals("-") ? null : Path.of(words.get(1));
        words.subList(0, 2).clear();
      } else if (Set.of("-f", "-c", "--cib").contains(option) && words.size() > 1) {
        file = Path.of(words.get(1));
        words.subList(0, 2).clear();
      } else if (option.equals("-w") || option.equals("--wait") || option.equals("--force")) {
        behind.add(option.equals("-w") ? "--wait" : option);
        words.remove(0);
      } else if (shell && (option.equals("-D") || option.equals("--display"))) {
        words.subList(0, Math.min(2, words.size())).clear();
      } else if (shell && IGNORED.contains(option)) {
        words.remove(0);
      } else {
        break; // an option of this program
      }
    }
    words.addAll(behind);
    if (program.equals("pcs")) {
      if (words.stream().anyMatch(word -> word.matches("--output-format=(cmd|json)"))) {
        throw new NoSuchCommand(
            "'rulemaker configure save crmsh FILE' writes commands that 'rulemaker configure load"
                + " FILE' carries out elsewhere; 'rulemaker configure show --output-as json' is for"
                + " programs");
      }
      boolean details =
          Set.of("status", "resource", "stonith").contains(words.isEmpty() ? "" : words.get(0))
                  && Set.of("--full", "show").contains(words.size() < 2 ? "" : words.get(1))
                  && words.size() < 4
              || words.contains("constraint")
              || words.toString().contains("debug-");
      words.removeIf(word -> word.startsWith("--request-timeout="));
      words.removeIf(word -> PCS_IDLE.contains(word) || word.equals("--full") && !details);
    } else if (program.equals("crm") && words.size() > 2) {
      int last = words.size() - 1;
      words = words.subList(0, words.get(last).equals("force") ? last : last + 1);
    }
    boolean crm = program.equals("crm");
    words = crm ? CrmNames.complete("", words) : words;
    if (!crm || !CrmShell.isLevel(words)) {
      words = KnownWords.translate(withTimeout(words), shell ? program : "");
    }
    return new CommandWords(words, file, script, crm);
  }

  /** {@code --wait=30} is {@code --wait --timeout=30} here. */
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
   * Returns the options of {@code crm_mon}; without {@code -1} it runs until interrupted, on a
   * terminal.
   */
  private static List<String> monitor(List<String> typed) throws NoSuchCommand {
    ToolOptions options;
    try {
      options = ToolOptions.parse(typed, MONITOR_OPTIONS);
    } catch (ToolOptions.UsageException e) {
      throw new NoSuchCommand("crm_mon: " + e.getMessage() + "; see 'rulemaker status --help'");
    }
    if (options.has("xml-file")) {
      throw new NoSuchCommand("'rulemaker -f FILE status' shows what a file holds");
    }
    if (options.has("simple-status")) {
      return List.of("status", "--simple");
    }
    if (options.has("elsewhere")) {
      throw new NoSuchCommand(
          "'http:' in node.yaml makes a console, 'rulemaker configure alert' runs an agent for"
              + " each event (docs/reference/alerts.md)");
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
      throw new NoSuchCommand(
          "'http:' in node.yaml makes a page of the cluster (docs/reference/https.md);"
              + " 'rulemaker status --output-as xml' is for programs");
    }
    if (!format.equals("console")) {
      words.addAll(List.of("--output-as", format));
    } else if (!options.has("one-shot") && System.console() != null) {
      words.add("--watch=" + options.get("interval", "5").replaceAll("s(ec)?$", ""));
    }
    return words;
  }

  /** Where commands find the cluster: the file, if one was named. */
  LiveSource source(LiveSource running) {
    return file == null ? running : whom -> new FileCluster(file);
  }
}
