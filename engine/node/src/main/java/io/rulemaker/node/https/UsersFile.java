package io.rulemaker.node.https;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads and writes the HTTPS users file, which has one user per line and may have comments. */
public final class UsersFile {
  private static final String HEADER =
      "# HTTPS users of this node: name, role, and the hash of the token.\n"
          + "# Written by 'rulemaker cluster user add'; the node service reloads it"
          + " automatically.\n";

  private UsersFile() {}

  /** Returns the users by name. Fails if a line is invalid or other users can read the file. */
  public static Map<String, User> read(Path file) throws IOException {
    Map<String, User> users = new TreeMap<>();
    if (!Files.exists(file)) {
      return users;
    }
    int number = 0;
    for (String line : SecretFile.read(file).split("\n", -1)) {
      number++;
      if (line.isBlank() || line.strip().startsWith("#")) {
        continue;
      }
      User user = User.of(line).orElse(null);
      if (user == null) {
        throw new IOException(file + ":" + number + ": invalid user entry; remove the line");
      }
      if (users.put(user.name(), user) != null) {
        throw new IOException(
            file + ":" + number + ": duplicate user '" + user.name() + "'; remove one entry");
      }
    }
    return users;
  }

  public static void write(Path file, Collection<User> users) throws IOException {
    SecretFile.write(
        file,
        HEADER + users.stream().map(user -> user.line() + "\n").collect(Collectors.joining()));
  }
}
