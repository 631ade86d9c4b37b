package io.rulemaker.cib.integration;

import io.rulemaker.cib.Element;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The cluster-wide settings of the web console and the HTTPS API, stored in the {@code console}
 * section of the configuration. The section contains token hashes, so no ACL grants access to it.
 *
 * @param port the port on which all members listen, or {@link #DISABLED}
 * @param users the accounts by user name
 */
public record ConsoleSettings(int port, Map<String, Account> users) {
  public static final String SECTION = "console";
  public static final int DISABLED = 0;
  public static final int MAX_PORT = 65_535;

  /** The name of the nvpair that holds the token hash. Reports redact pairs with this name. */
  private static final String TOKEN_HASH = "token-hash";

  /** The role of a user, and the hash of the user's token. */
  public record Account(String role, String tokenHash) {}

  public ConsoleSettings {
    users = Collections.unmodifiableMap(new TreeMap<>(users));
  }

  /**
   * Reads the settings from a configuration, which may be null. An invalid port disables the
   * console.
   */
  public static ConsoleSettings of(Element configuration) {
    Element section = configuration == null ? null : configuration.child(SECTION);
    if (section == null) {
      return new ConsoleSettings(DISABLED, Map.of());
    }
    Map<String, Account> users = new TreeMap<>();
    for (Element user : section.children("user")) {
      Element hash = user.child("nvpair", "name", TOKEN_HASH);
      users.put(
          user.get("name", ""),
          new Account(user.get("role", ""), hash == null ? "" : hash.get("value", "")));
    }
    String text = section.get("port", "");
    int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : DISABLED;
    return new ConsoleSettings(port <= MAX_PORT ? port : DISABLED, users);
  }

  public ConsoleSettings withPort(int other) {
    return new ConsoleSettings(other, users);
  }

  /** Returns a copy with a user added or replaced, or removed if the account is null. */
  public ConsoleSettings withUser(String name, Account account) {
    Map<String, Account> changed = new TreeMap<>(users);
    changed.compute(name, (key, old) -> account);
    return new ConsoleSettings(port, changed);
  }

  /** Replaces the settings in a configuration. */
  public void writeTo(Element configuration) {
    Element section = configuration.getOrCreateChild(SECTION);
    section.set("port", port == DISABLED ? null : Integer.toString(port));
    section.removeChildren(any -> true);
    users.forEach(
        (name, account) ->
            section
                .add("user", "console-user-" + name)
                .set("name", name)
                .set("role", account.role())
                .addPair("console-token-" + name, TOKEN_HASH, account.tokenHash()));
  }

  /** Replaces the console section of a configuration with the current one, keeping its position. */
  public static void keep(Element current, Element configuration) {
    removeFrom(configuration);
    Element section = current == null ? null : current.child(SECTION);
    if (section != null) {
      int position = Math.min(current.children().indexOf(section), configuration.children().size());
      configuration.insert(position, section.copy());
    }
  }

  /** Removes the section from a configuration, which may be null. */
  public static void removeFrom(Element configuration) {
    if (configuration != null) {
      configuration.removeChildren(section -> section.is(SECTION));
    }
  }
}
