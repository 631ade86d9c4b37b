package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.Lexer;
import io.rulemaker.cib.crmsh.Statement;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.TemporaryDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Imports a script of pcs commands by running the installed {@code pcs -f} on a temporary CIB. No
 * shell is involved, and only commands that edit the CIB are run, so that importing a script never
 * changes this host or a running cluster.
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

  /** The keywords that end the node list of {@code pcs cluster setup}. */
  private static final Set<String> COROSYNC_SECTIONS = Set.of("transport", "totem", "quorum");

  /** Runs the script and returns the resulting CIB. */
  Element run(Status defaultStatus) throws CibException {
    List<String> nodes = new ArrayList<>();
    List<Statement> edits = new ArrayList<>();
    for (Statement statement : statements()) {
      List<String> words = statement.words();
      String command = String.join(" ", words);
      if (command.startsWith("pcs cluster setup ")) {
        nodes.addAll(nodesOfSetup(words.subList(3, words.size())));
      } else if (EDITS_CIB.matcher(command).matches() && !namesFile(words)) {
        edits.add(statement);
      } else if (!SKIPPED.matcher(command).matches()) {
        throw invalid(statement, "expected a pcs command that only edits the CIB, without -f");
      }
    }
    try (TemporaryDirectory directory = new TemporaryDirectory()) {
      Path cib = directory.file("cib.xml");
      byte[] empty = CibWriter.write(emptyCib(nodes)).getBytes(StandardCharsets.UTF_8);
      DurableFile.write(cib, empty, DurableFile.Access.PRIVATE);
      edits.forEach(edit -> execute(edit, cib));
      return ClusterReader.read(cib, defaultStatus);
    } catch (IOException e) {
      throw AdminException.cannotWrite("a temporary CIB", e);
    }
  }

  private List<Statement> statements() {
    try {
      return Lexer.statements(Files.readString(script));
    } catch (IOException e) {
      throw AdminException.cannotRead(script, e);
    } catch (EditException e) {
      throw INVALID_INPUT.exception(e, "%s: %s", script, e.getMessage());
    }
  }

  private static boolean namesFile(List<String> words) {
    return words.stream().anyMatch(word -> word.startsWith("-f"));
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

  private void execute(Statement statement, Path cib) {
    List<String> words = new ArrayList<>(statement.words());
    ProcessBuilder builder = new ProcessBuilder().redirectErrorStream(true);
    builder.environment().keySet().removeAll(List.of("CIB_file", "CIB_shadow"));
    if (statement.verb().equals("pcs")) {
      words.set(0, pcs);
      words.addAll(1, List.of("-f", cib.toString()));
    } else {
      builder.environment().put("CIB_file", cib.toString());
    }
    try {
      Process process = builder.command(words).start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw invalid(statement, statement.verb() + " failed: " + output.strip());
      }
    } catch (IOException e) {
      throw UNAVAILABLE.exception(
          e,
          "Cannot import '%s': cannot run %s. Install it and add it to the PATH, or use a CIB or"
              + " a crmsh configuration.",
          script,
          statement.verb());
    }
  }

  private AdminException invalid(Statement statement, String problem) {
    return INVALID_INPUT.exception("%s: line %s: %s", script, statement.line(), problem);
  }
}
