package io.rulemaker.node.https;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A user's permissions over HTTPS. An operator also has the permissions of a viewer. */
public enum UserRole {
  /** May only send messages to the cluster's integrations. */
  SENDER,
  /** May read the status, excluding resource parameters, which can contain passwords. */
  VIEWER,
  /** May do everything that root may do over the local socket. */
  OPERATOR;

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<UserRole> of(String text) {
    return Stream.of(values()).filter(role -> role.text().equals(text)).findFirst();
  }
}
