package io.rulemaker.agents;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the command line of an OCF agent. Some shell scripts, such as {@code storage-mon}, call a
 * tool in {@code /usr/sbin} and ignore its failure. If that tool is missing or is Pacemaker's, the
 * script runs with the path of the service's tool in its place.
 */
final class AgentCommand {
  private static final Logger LOG = LoggerFactory.getLogger(AgentCommand.class);
  private static final String SBIN = "/usr/sbin/";
  private static final Pattern CALL = Pattern.compile(SBIN + "([\\w-]+)");
  private static final Pattern SHELL =
      Pattern.compile("#! ?((?:/usr)?/bin/(?:env )?(?:ba|da)?sh(?: -[a-z]+)?) *\\n");
  private static final int HEAD_BYTES = 64;

  /** The shell reads the script itself, so that {@code $0} stays the same. */
  private static final String REDIRECT =
      "rulemaker_agent=$(sed -E 's#(^|[^[:alnum:]_/.])%s(%s)([^[:alnum:]_.-]|$)#\\1%s/\\2\\3#g' \"$0\")"
          + " || exit 1; eval \"$rulemaker_agent\"";

  private AgentCommand() {}

  /** Returns the command for a task. {@code tools} is the directory of the tools, or empty. */
  static List<String> of(Path script, String task, String tools) {
    List<String> command = new ArrayList<>();
    try {
      if (tools.matches("/[\\w./+-]+")) {
        command.addAll(redirection(script, Path.of(tools)));
      }
    } catch (IOException e) {
      LOG.debug("Cannot read '{}'; running it unchanged: {}", script, e.toString());
    }
    command.addAll(List.of(script.toString(), task));
    return command;
  }

  private static List<String> redirection(Path script, Path tools) throws IOException {
    try (InputStream in = Files.newInputStream(script)) {
      String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
      Matcher shell = SHELL.matcher(head);
      if (!shell.lookingAt()) {
        return List.of();
      }
      String text = head + new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
      List<String> names = new ArrayList<>();
      for (String name :
          CALL.matcher(text).results().map(call -> call.group(1)).distinct().toList()) {
        if (Files.exists(tools.resolve(name)) && !InstalledTools.includes(name)) {
          names.add(name);
        }
      }
      // BASH_SOURCE is not set in evaluated text.
      if (names.isEmpty() || text.contains("BASH_SOURCE")) {
        return List.of();
      }
      List<String> words = new ArrayList<>(List.of(shell.group(1).split(" ")));
      words.addAll(List.of("-c", REDIRECT.formatted(SBIN, String.join("|", names), tools)));
      return words;
    }
  }
}
