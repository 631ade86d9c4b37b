package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.Script;
import io.rulemaker.cib.crmsh.Statement;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.cib.value.Utf8;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.process.ConfinedProgram;
import io.rulemaker.fencing.FenceAgents;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Imports a script of pcs commands by running the installed {@code pcs -f} on a temporary CIB. No
 * shell is involved, and only commands that edit the CIB are run, in confinement, so that importing
 * a script never changes this host or a running cluster.
 *
 * @param pcs the name or path of the pcs program
 */
record PcsScript(Path script, String pcs) {
  /** The oldest schema that has the current role names. pcs upgrades the CIB if necessary. */
  private static final String SCHEMA = "pacemaker-3.7";

  /** Without a feature set, pcs creates patches in an obsolete format that may fail to apply. */
  private static final String FEATURE_SET = "3.0.14";

  private static final Pattern EDITS_CIB =
      Pattern.compile(
          "(crm_attribute|pcs (property|constraint|tag|acl|alert"
              + "|node (attribute|utilization|(un)?standby|(un)?maintenance)"
              + "|(resource|stonith) (create|update|delete|remove|meta|op|defaults|level|group"
              + "|ungroup|(un)?clone|promotable|bundle|enable|disable|(un)?manage|utilization"
              + "|ban|clear|move-with-constraint)))( .*)?",
          Pattern.DOTALL);

  /** Matches the commands that only prepare hosts or show the status, and do not change the CIB. */
  private static final Pattern SKIPPED =
      Pattern.compile("pcs (status|host auth|cluster (auth|start|enable))( .*)?");

  /** The options of pcs that neither name a file nor run an agent with the script's values. */
  private static final Pattern PCS_OPTION =
      Pattern.compile(
          "--(force|disabled|no-default-ops|promoted|master|all|expired|autodelete|monitor|future"
              + "|no-expire-check|(group|before|after)(=.*)?)");

  private static final Pattern CRM_ATTRIBUTE_OPTION =
      Pattern.compile(
          "-[DGqz]*([dilnNPstv].*)?|--(delete|query|quiet|utilization"
              + "|(default|id|lifetime|name|node|pattern|set-name|type|update)(=.*)?)");

  /** Matches a word that is not an option: it has no leading hyphen, or it is a negative score. */
  private static final Pattern ARGUMENT = Pattern.compile("(?is)(?!-).*|-([\\d.]+|inf(inity)?)");

  private static final long TIMEOUT_MS = 120_000;
  private static final long KILL_GRACE_MS = 1_000;

  /** The keywords that end the node list of {@code pcs cluster setup}. */
  private static final Set<String> COROSYNC_SECTIONS = Set.of("transport", "totem", "quorum");

  /** Runs the script and returns the resulting CIB. */
  Element run(Status defaultStatus, Consumer<String> warnings) throws CibException {
    List<String> nodes = new ArrayList<>();
    List<Statement> edits = new ArrayList<>();
    Script parsed = parse();
    parsed.warnings().forEach(warning -> warnings.accept(script + ": " + warning));
    if (parsed.statements().isEmpty()) {
      throw INVALID_INPUT.exception("Cannot read '%s': the script has no commands.", script);
    }
    for (Statement statement : parsed.statements()) {
      List<String> words = statement.words();
      String command = String.join(" ", words);
      if (command.startsWith("pcs cluster setup ") && words.size() > 3) {
        nodes.addAll(nodesOfSetup(words.subList(3, words.size())));
      } else if (EDITS_CIB.matcher(command).matches() && !statement.verb().contains(" ")) {
        checkArguments(statement);
        edits.add(statement);
      } else if (!SKIPPED.matcher(command).matches()) {
        throw invalid(statement, "expected a pcs command that only edits the CIB");
      }
    }
    List<Path> programs = edits.stream().map(this::program).distinct().toList();
    try (ConfinedProgram confinement = new ConfinedProgram(programs);
        ProcessRunner processes = new ProcessRunner(KILL_GRACE_MS, confinement.wrapper())) {
      Path cib = confinement.file("cib.xml");
      byte[] empty = CibWriter.write(emptyCib(nodes)).getBytes(StandardCharsets.UTF_8);
      DurableFile.write(cib, empty, DurableFile.Access.PRIVATE);
      edits.forEach(edit -> execute(edit, cib, processes));
      confinement.gaps().forEach(gap -> warnings.accept("pcs is not fully confined. " + gap));
      return ClusterReader.read(cib, defaultStatus);
    } catch (IOException e) {
      throw AdminException.cannotWrite("a temporary CIB", e);
    }
  }

  private Script parse() {
    try {
      return Script.parsePcs(Utf8.read(script));
    } catch (IOException e) {
      throw AdminException.cannotRead(script, e);
    } catch (EditException e) {
      throw INVALID_INPUT.exception(e, "%s: %s", script, e.getMessage());
    }
  }

  private void checkArguments(Statement statement) {
    Pattern known = statement.verb().equals("pcs") ? PCS_OPTION : CRM_ATTRIBUTE_OPTION;
    List<String> arguments = new ArrayList<>();
    String previous = "";
    for (String word : statement.words()) {
      if (!ARGUMENT.matcher(word).matches() && !known.matcher(word).matches()) {
        throw invalid(
            statement,
            "expected a pcs command that only edits the CIB; remove the option '%s'"
                .formatted(word.split("=", 2)[0]));
      } else if (!word.startsWith("--") && !previous.matches("--(group|before|after)")) {
        arguments.add(word);
      }
      previous = word;
    }
    if (String.join(" ", arguments).matches("(?s)pcs (resource|stonith) create .*")) {
      // pcs runs whatever program the name leads to.
      String agent =
          arguments.size() > 4 && !arguments.get(3).startsWith("-") ? arguments.get(4) : "";
      boolean fences = arguments.get(1).equals("stonith") || agent.matches("(?i)stonith:.*");
      if (fences
          ? !FenceAgents.isName(agent.replaceFirst("^stonith:", ""))
          : !agent.matches("\\w[^/]*") || agent.contains(":.")) {
        throw invalid(
            statement,
            "invalid agent '" + agent + "'; list the agents with 'rulemaker agent list'");
      }
    }
  }

  /** Returns the node names that follow the cluster name in a {@code cluster setup} command. */
  private static List<String> nodesOfSetup(List<String> arguments) {
    return arguments.stream()
        .takeWhile(word -> !COROSYNC_SECTIONS.contains(word))
        .filter(word -> word.startsWith("--name=") || !word.matches("-.*|.*=.*"))
        .skip(1)
        .toList();
  }

  private static Element emptyCib(List<String> nodes) {
    Element cib =
        CibDocument.empty().set("crm_feature_set", FEATURE_SET).set("validate-with", SCHEMA);
    cib.set("admin_epoch", "0").set("epoch", "1").set("num_updates", "0");
    Element configuration = cib.child("configuration");
    for (int i = 0; i < nodes.size(); i++) {
      configuration.child("nodes").add("node", String.valueOf(i + 1)).set("uname", nodes.get(i));
    }

    return cib;
  }

  private Path program(Statement statement) {
    String name = statement.verb().equals("pcs") ? pcs : "crm_attribute";
    return Stream.of(searchPath().split(File.pathSeparator))
        .map(directory -> Path.of(directory).resolve(name).toAbsolutePath())
        .filter(AgentSettings::isProgram)
        .findFirst()
        .orElseThrow(
            () ->
                UNAVAILABLE.exception(
                    "Cannot import '%s': cannot run %s. Install it and add it to the PATH, or use a CIB or"
                        + " a crmsh configuration.",
                    script, statement.verb()));
  }

  private static String searchPath() {
    return System.getenv().getOrDefault("PATH", "/usr/sbin:/usr/bin");
  }

  private void execute(Statement statement, Path cib, ProcessRunner processes) {
    List<String> words = new ArrayList<>(statement.words());
    words.set(0, program(statement).toString());
    Map<String, String> environment =
        new HashMap<>(Map.of("PATH", searchPath(), "LC_ALL", "C.UTF-8"));
    if (statement.verb().equals("pcs")) {
      words.addAll(1, List.of("-f", cib.toString()));
    } else {
      environment.put("CIB_file", cib.toString());
    }
    CompletableFuture<ProcessOutcome> done = new CompletableFuture<>();
    processes.run(new ProcessSpec(words, environment, "", TIMEOUT_MS), done::complete);
    ProcessOutcome outcome = done.join();
    if (outcome.ending() == ProcessOutcome.Ending.TIMED_OUT) {
      throw invalid(statement, statement.verb() + " timed out after " + TIMEOUT_MS / 1000 + " s");
    } else if (!outcome.succeeded()) {
      throw invalid(
          statement,
          statement.verb() + " failed: " + (outcome.output() + outcome.errors()).strip());
    }
  }

  private AdminException invalid(Statement statement, String problem) {
    return INVALID_INPUT.exception("%s: line %s: %s", script, statement.line(), problem);
  }
}
