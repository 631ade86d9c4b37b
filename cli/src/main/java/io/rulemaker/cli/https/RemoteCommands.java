package io.rulemaker.cli.https;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.change.Preview;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.admin.recipe.Recipe;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.cli.live.LiveCommands;
import io.rulemaker.engine.survive.ChangeSimulation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.jetty.http.HttpStatus;

/** Runs CLI commands on behalf of the web console and other HTTPS clients. */
final class RemoteCommands implements Router.Endpoint {
  /**
   * The allowed commands. They access no files on this host and communicate only with the member.
   */
  static final Map<String, Set<String>> ALLOWED =
      Map.of(
          "resource",
          Set.of(
              "move",
              "ban",
              "clear",
              "start",
              "stop",
              "promote",
              "demote",
              "manage",
              "unmanage",
              "restart",
              "cleanup",
              "refresh",
              "param",
              "meta",
              "utilization"),
          "node",
          Set.of(
              "standby",
              "online",
              "maintenance",
              "ready",
              "attribute",
              "utilization",
              "delete",
              "fence"),
          "property",
          Set.of("list", "set", "unset"),
          "fence",
          Set.of("node", "confirm"),
          "ticket",
          Set.of("grant", "revoke", "standby", "activate"),
          "configure",
          Set.of("show", "history", "diff", "undo", "delete", "confirm"),
          "policy",
          Set.of("list", "show", "remove", "history", "rollback", "shadow", "promote"),
          "recipe",
          Set.of("apply"));

  /** Allowed commands that read files, which must be included in the request. */
  static final Map<String, Set<String>> FILE_READING_COMMANDS =
      Map.of("policy", Set.of("load", "try", "diff"));

  /** The only options accepted by commands that read files. */
  private static final Set<String> FILE_OPTIONS = Set.of("--force", "--dry-run", "--shadow");

  /** The command timeout; the response must be ready before the server closes the connection. */
  private static final String COMMAND_TIMEOUT_SECONDS = "60";

  private static final int MAX_ARGUMENTS = 100;

  private final MemberCommandSubmitter asking;

  private final ObjectMapper json = new ObjectMapper();

  /**
   * A client's request to run a command.
   *
   * @param command the command's arguments
   * @param preview whether to only show the effect instead of applying it
   * @param files file contents by file name, for commands that read files
   */
  record Wish(List<String> command, boolean preview, Map<String, String> files) {}

  /**
   * The result of a command.
   *
   * @param exitCode the command's exit code
   * @param output the lines of standard output
   * @param errors the lines of standard error
   * @param effects for a preview, the expected effects on services
   * @param fenced for a preview, the nodes that would be fenced
   * @param undo the command that reverts this one; empty if there is none
   */
  record Outcome(
      int exitCode,
      List<String> output,
      List<String> errors,
      List<ChangeSimulation.Effect> effects,
      List<String> fenced,
      List<String> undo) {}

  RemoteCommands(MemberCommandSubmitter asking) {
    this.asking = asking;
  }

  /** Handles a request from an operator. */
  @Override
  public void handle(Exchange exchange) throws HttpError, IOException {
    Wish wish = exchange.readBody(this::wish);
    try (UploadedFiles files = new UploadedFiles(wish.files())) {
      List<String> words = new ArrayList<>(wish.command());
      words.addAll(files.paths());
      exchange.sendJson(run(words, wish, exchange.user()));
    }
  }

  private Outcome run(List<String> words, Wish wish, User user) {
    UserCommandSubmitter actor = new UserCommandSubmitter(asking, user);
    Preview preview = new Preview(actor);
    LiveConnection live = wish.preview() ? preview : actor;
    StringWriter output = new StringWriter();
    StringWriter errors = new StringWriter();
    Console console = new Console(new PrintWriter(output), new PrintWriter(errors));
    int exitCode = LiveCommands.run(words, console, live);

    return new Outcome(
        exitCode,
        output.toString().lines().toList(),
        errors.toString().lines().toList(),
        preview.prediction().effects(),
        preview.prediction().fenced(),
        exitCode == ExitCodes.OK ? actor.undo() : List.of());
  }

  private Wish wish(byte[] body) throws HttpError {
    Wish wish;
    try {
      wish = json.readValue(body, Wish.class);
    } catch (JsonProcessingException e) {
      throw new HttpError(HttpStatus.BAD_REQUEST_400, "no command: " + e.getOriginalMessage(), e);
    } catch (IOException e) {
      throw new HttpError(HttpStatus.BAD_REQUEST_400, "no command: " + e.getMessage(), e);
    }
    List<String> words = wish == null || wish.command() == null ? List.of() : wish.command();
    Map<String, String> files = wish == null || wish.files() == null ? Map.of() : wish.files();
    if (words.size() < 2
        || words.size() > MAX_ARGUMENTS
        || words.contains(null)
        || !(files.isEmpty() ? ALLOWED : FILE_READING_COMMANDS)
            .getOrDefault(words.get(0), Set.of())
            .contains(words.get(1))) {
      throw new HttpError(
          HttpStatus.BAD_REQUEST_400,
          "command " + words + " is none that is carried out here; /openapi.json lists them");
    }
    if (!files.isEmpty() && !FILE_OPTIONS.containsAll(words.subList(2, words.size()))) {
      throw new HttpError(
          HttpStatus.BAD_REQUEST_400,
          "command " + words + " has more than " + FILE_OPTIONS + "; send texts in [files]");
    }
    if (words.get(0).equals("recipe")
        && (words.size() < 3 || !Recipe.NAMES.contains(words.get(2)))) {
      throw new HttpError(
          HttpStatus.BAD_REQUEST_400, "command " + words + " names no recipe; /recipes lists them");
    }
    if (words.contains("--wait")) {
      throw new HttpError(HttpStatus.BAD_REQUEST_400, "--wait is not taken here; look at /status");
    }
    List<String> all = new ArrayList<>(words);
    if (words.get(1).equals("restart")) {
      all.addAll(2, List.of("--timeout", COMMAND_TIMEOUT_SECONDS));
    }
    return new Wish(all, wish.preview(), files);
  }
}
