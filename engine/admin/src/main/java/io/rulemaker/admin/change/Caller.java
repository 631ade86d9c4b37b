package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.DENIED;

import io.rulemaker.admin.common.AdminException;

/**
 * The user of the admin API. The API checks the role. The cluster, which authenticates the
 * connection, enforces access control lists.
 *
 * @param name the name that is recorded as the author of changes
 */
public record Caller(String name, Role role) {

  /** What a caller may do. */
  public enum Role {
    /** May read the status, but not the configuration, which can contain passwords. */
    VIEWER,
    /** May read and change everything. */
    OPERATOR
  }

  /** Creates a caller for the user who runs this process. */
  public static Caller local() {
    return new Caller(System.getProperty("user.name"), Role.OPERATOR);
  }

  /** Throws {@link AdminException} unless the caller is an operator. */
  public void requireOperator() {
    if (role != Role.OPERATOR) {
      throw DENIED.exception(
          "Permission denied for '%s': this operation requires the operator role.", name);
    }
  }
}
