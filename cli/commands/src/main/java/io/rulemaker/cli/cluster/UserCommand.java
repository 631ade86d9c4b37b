package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.node.https.User;
import io.rulemaker.node.https.UserRole;
import io.rulemaker.node.https.UsersFile;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Manages this node's HTTPS users. The service picks up changes automatically. */
@Command(
    name = "user",
    description = {
      "Manage this node's HTTPS users (see http: in node.yaml). The service picks up changes"
          + " automatically.",
      "Each node has its own users file; copy it to the other nodes with mode 0600."
    })
public final class UserCommand {

  @ParentCommand private ClusterCommand cluster;

  @Command(
      name = "add",
      description =
          "Add an HTTPS user and print the user's token. The token cannot be shown again.")
  void add(
      @Mixin Output output,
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
          String role)
      throws CommandFailure, IOException {
    output.rejectXml();
    UserRole granted = UserRole.of(role).orElse(null);
    if (granted == null) {
      throw INVALID_ARGUMENT.exception(
          "Invalid --role '%s': expected viewer, operator or sender.", role);
    }
    if (!name.matches(User.NAME)) {
      throw INVALID_ARGUMENT.exception(
          "Invalid user name '%s': expected letters, digits, '.', '_' or '-'.", name);
    }
    Map<String, User> users = read();
    if (users.containsKey(name)) {
      throw ALREADY_EXISTS.exception(
          "User '%s' already exists. To issue a new token, remove the user first.", name);
    }
    String token = User.newToken();
    users.put(name, User.make(name, granted, token));
    UsersFile.write(cluster.usersFile(), users.values());
    output.show(Map.of("name", name, "role", granted.text(), "token", token), token);
  }

  @Command(name = "list", description = "List this node's HTTPS users and their roles.")
  void list(@Mixin Output output) throws CommandFailure {
    output.rejectXml();
    output.list(
        read().values().stream().map(Entry::new).toList(), user -> user.name() + " " + user.role());
  }

  @Command(name = "remove", description = "Remove an HTTPS user from this node.")
  void remove(
      @Mixin Output output,
      @Parameters(paramLabel = "NAME", description = "Name of the user to remove.") String name)
      throws CommandFailure, IOException {
    output.rejectXml();
    Map<String, User> users = read();
    User removed = users.remove(name);
    if (removed == null) {
      throw NOT_FOUND.exception("User '%s' not found in '%s'.", name, cluster.usersFile());
    }
    UsersFile.write(cluster.usersFile(), users.values());
    output.show(new Entry(removed));
  }

  /** A user as shown in command output, without the token hash. */
  private record Entry(String name, String role) {
    Entry(User user) {
      this(user.name(), user.role().text());
    }
  }

  private Map<String, User> read() throws CommandFailure {
    try {
      return UsersFile.read(cluster.usersFile());
    } catch (IOException e) {
      throw INVALID_INPUT.exception(e);
    }
  }
}
