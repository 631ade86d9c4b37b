package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.DENIED;

import io.rulemaker.admin.common.AdminException;
import java.util.Optional;
import java.util.function.Function;

/**
 * The user of the admin API. The API checks the role. The cluster, which authenticates the
 * connection, enforces access control lists.
 *
 * @param name the name that is recorded as the author of changes
 * @param agent whether the caller is a resource agent, whose changes an undo keeps
 */
public record Caller(String name, Role role, boolean agent) {
  public Caller(String name, Role role) {
    this(name, role, false);
  }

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

  /**
   * Returns the caller of a low-level tool. The caller counts as an agent if the environment names
   * a resource, which is also true for the DRBD handlers that the kernel starts.
   *
   * @param environment looks up a variable of the calling process
   */
  public Caller orAgent(Function<String, Optional<String>> environment) {
    return environment
        .apply("OCF_RESOURCE_INSTANCE")
        .or(() -> environment.apply("DRBD_RESOURCE"))
        .map(resource -> new Caller("the agent of " + resource, role, true))
        .orElse(this);
  }

  /** Throws {@link AdminException} unless the caller is an operator. */
  public void requireOperator() {
    if (role != Role.OPERATOR) {
      throw DENIED.exception(
          "Permission denied for '%s': this operation requires the operator role.", name);
    }
  }
}
