package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.change.Change;
import io.rulemaker.cib.integration.ConsoleSettings;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Changes to the cluster-wide settings and users of the web console and the HTTPS API. */
public final class ConsoleChanges {
  private ConsoleChanges() {}

  public static Change enable(int port) {
    if (port < 1 || port > ConsoleSettings.MAX_PORT) {
      throw INVALID_ARGUMENT.exception(
          "Invalid port '%s': expected 1 to %s.", port, ConsoleSettings.MAX_PORT);
    }
    return edit("Enabled the console on port " + port, settings -> settings.withPort(port));
  }

  public static Change disable() {
    return edit("Disabled the console", settings -> settings.withPort(ConsoleSettings.DISABLED));
  }

  /** Adds a user, unless it exists with the same role and token. */
  public static Change addUser(String name, ConsoleSettings.Account account) {
    return addUser(name, account, account::equals);
  }

  /** Adds a user, unless it exists. Fails if the existing account is not acceptable. */
  public static Change addUser(
      String name, ConsoleSettings.Account account, Predicate<ConsoleSettings.Account> acceptable) {
    return edit(
        "Added user " + name,
        settings -> {
          ConsoleSettings.Account existing = settings.users().get(name);
          if (existing != null && !acceptable.test(existing)) {
            throw ALREADY_EXISTS.exception(
                "User '%s' already exists with another %s. To change it, remove the user first.",
                name, existing.role().equals(account.role()) ? "token" : "role");
          }
          return existing == null ? settings.withUser(name, account) : settings;
        });
  }

  public static Change removeUser(String name) {
    return edit(
        "Removed user " + name,
        settings -> {
          if (!settings.users().containsKey(name)) {
            throw NOT_FOUND.exception("User '%s' not found.", name);
          }
          return settings.withUser(name, null);
        });
  }

  private static Change edit(String description, UnaryOperator<ConsoleSettings> change) {
    return Change.edit(
        (edit, state) -> {
          change.apply(ConsoleSettings.of(edit.result())).writeTo(edit.result());
          return description;
        });
  }
}
