package io.rulemaker.cli.cluster;

import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.https.HttpsSettings;
import io.rulemaker.node.https.User;
import io.rulemaker.node.https.UserRole;
import io.rulemaker.node.https.UsersFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;

/** Manages this node's HTTPS users. The service picks up changes automatically. */
@Command(
    name = "user",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Manage this node's HTTPS users (see http: in node.yaml). The service picks up"
          + " changes automatically.",
      "Each node has its own users file; copy it to the other nodes with mode 0600."
    })
public final class UserCommand {
  private final Console console;

  @ParentCommand private ClusterCommand cluster;

  public UserCommand(Console console) {
    this.console = console;
  }

  @Command(name = "add", description = "Add a user and print its token, which is not stored.")
  void add(
      @Mixin Output output,
      @Parameters(paramLabel = "NAME", description = "Name of the new user.") String name,
      @Option(
              names = "--role",
              paramLabel = "ROLE",
              defaultValue = "viewer",
              description = {
                "Role of the user. viewer (default): can view the console, status, explanations"
                    + " and metrics, but not resource parameters. operator: can do everything that"
                    + " root can do on the node itself. sender: can only send input to the cluster"
                    + " through an integration."
              })
          String role)
      throws CommandFailure {
    output.rejectXml();
    UserRole granted =
        UserRole.of(role)
            .orElseThrow(
                () ->
                    new CommandFailure(
                        ExitCodes.USAGE,
                        "invalid --role [" + role + "]; expected viewer, operator or sender"));
    if (!name.matches(User.NAME)) {
      throw new CommandFailure(
          ExitCodes.USAGE, "invalid user name [" + name + "]; use letters, digits, '.', '_', '-'");
    }
    Map<String, User> users = read();
    if (users.containsKey(name)) {
      throw new CommandFailure(
          ExitCodes.EXISTS,
          "user [" + name + "] already exists; to issue a new token, remove the user first");
    }
    String token = User.newToken();
    users.put(name, User.make(name, granted, token));
    write(users.values());
    output.show(
        Map.of("name", name, "role", granted.text(), "token", token), () -> console.line(token));
  }

  @Command(name = "list", description = "List the users and their roles.")
  void list(@Mixin Output output) throws CommandFailure {
    output.rejectXml();
    output.list(
        read().values().stream().map(Entry::new).toList(), user -> user.name() + " " + user.role());
  }

  @Command(name = "remove", description = "Remove a user.")
  void remove(
      @Mixin Output output,
      @Parameters(paramLabel = "NAME", description = "Name of the user to remove.") String name)
      throws CommandFailure {
    output.rejectXml();
    Map<String, User> users = read();
    User removed = users.remove(name);
    if (removed == null) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING, "user [" + name + "] not found in [" + file() + "]");
    }
    write(users.values());
    output.show(new Entry(removed));
  }

  /** A user without the hash of the token. */
  private record Entry(String name, String role) {
    Entry(User user) {
      this(user.name(), user.role().text());
    }
  }

  private Map<String, User> read() throws CommandFailure {
    try {
      return UsersFile.read(file());
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
  }

  private void write(Collection<User> users) throws CommandFailure {
    try {
      UsersFile.write(file(), users);
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.CANNOT_WRITE, e.getMessage(), e);
    }
  }

  /** Returns the users file, which may exist before node.yaml enables HTTPS. */
  private Path file() throws CommandFailure {
    HttpsSettings http = cluster.config().http();
    return http == null ? cluster.beside(HttpsSettings.USERS) : http.users();
  }
}
