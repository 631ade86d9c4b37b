package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rulemaker.admin.ConsoleChanges;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.SecretInput;
import io.rulemaker.node.https.User;
import io.rulemaker.node.https.UserRole;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the cluster's HTTPS users. */
@Command(
    name = "user",
    description = "Manage the users of the web console and the HTTPS API on all members.")
public final class ClusterUserCommand extends ClusterChangeCommand {
  private ClusterUserCommand() {}

  /** A user as shown in command output. */
  private record Entry(String name, String role) {}

  /** The result of adding a user. It has a token only if one was generated. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Added(boolean changed, String name, String role, String token) {}

  @Command(
      name = "add",
      description =
          "Add an HTTPS user and print the user's token. The token cannot be shown again. A user that already has the role keeps its token.")
  static void add(
      @Mixin LiveSession session,
      @Parameters(paramLabel = "NAME", description = "Name of the new user.") String name,
      @Option(
              names = "--role",
              paramLabel = "ROLE",
              defaultValue = "viewer",
              description =
                  "Role of the user. viewer (default): can view the console, status, explanations"
                      + " and metrics, but not resource parameters. operator: can do everything"
                      + " that root can do on the node itself. sender: can only send input to the"
                      + " cluster through an integration.")
          String role,
      @Option(
              names = "--new-token-file",
              paramLabel = "FILE",
              description =
                  "Read the token from this file instead of generating one; - means standard"
                      + " input. It must be random, and have at least 32 characters.")
          String tokenFile) {
    session.output.rejectXml();
    UserRole granted = UserRole.of(role).orElse(null);
    if (granted == null) {
      throw INVALID_ARGUMENT.exception(
          "Invalid --role '%s': expected viewer, operator or sender.", role);
    }
    if (!name.matches(User.NAME)) {
      throw INVALID_ARGUMENT.exception(
          "Invalid user name '%s': expected letters, digits, '.', '_' or '-'.", name);
    }
    boolean generated = tokenFile == null;
    String token = generated ? User.newToken() : SecretInput.read("token", tokenFile);
    User user = User.make(name, granted, token);
    if (user.evadesAcls()) {
      throw INVALID_ARGUMENT.exception(
          "Invalid user name '%s': ACLs do not apply to it. Choose another name.", name);
    }
    Change change =
        generated
            ? ConsoleChanges.addUser(name, user.account(), it -> it.role().equals(granted.text()))
            : ConsoleChanges.addUser(name, user.account());
    boolean changed = session.admin().apply(change, ChangeOptions.DEFAULT).changed();
    Added result = new Added(changed, name, granted.text(), changed && generated ? token : null);
    session.output.show(result, () -> print(result, session.output.console));
  }

  /** Prints nothing but a token to standard output, because scripts store that output. */
  private static void print(Added result, Console console) {
    if (result.token() != null) {
      console.line(result.token());
    } else if (!result.changed()) {
      console.warn(
          "Nothing to change: user '%s' exists, and keeps its token.".formatted(result.name()));
    }
  }

  @Command(name = "list", description = "List the HTTPS users and their roles.")
  static void list(@Mixin LiveSession session) {
    session.output.rejectXml();
    List<Entry> users = new ArrayList<>();
    session
        .admin()
        .configuration()
        .consoleUsers()
        .forEach((name, role) -> users.add(new Entry(name, role)));
    session.output.list(users, user -> user.name() + " " + user.role());
  }

  @Command(name = "remove", description = "Remove an HTTPS user and end the user's sessions.")
  static void remove(
      @Mixin MutatingSession session,
      @Parameters(paramLabel = "NAME", description = "Name of the user to remove.") String name) {
    session.apply(ConsoleChanges.removeUser(name));
  }
}
