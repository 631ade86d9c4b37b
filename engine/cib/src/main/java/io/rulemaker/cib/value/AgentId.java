package io.rulemaker.cib.value;

/**
 * The agent of a resource (L-23).
 *
 * @param standard {@code ocf}, {@code lsb}, {@code systemd}, {@code service} or {@code stonith}
 * @param provider the vendor directory of an OCF agent; null for the other standards
 * @param type the agent's own name
 */
public record AgentId(String standard, String provider, String type) {
  public AgentId {
    Require.present(standard, "class");
    Require.present(type, "type");
  }

  /**
   * Returns whether the ID is valid: its class is known and it has a provider if the class requires
   * one.
   */
  public boolean isPossible() {
    return switch (standard) {
      case "ocf" -> provider != null;
      case "stonith", "service", "systemd", "lsb" -> true;
      default -> false;
    };
  }

  /** Returns whether this is a fence agent. */
  public boolean isFenceDevice() {
    return standard.equals("stonith");
  }

  /** Returns whether this is the agent of the connection to a remote node. */
  public boolean isRemoteConnection() {
    return "ocf".equals(standard) && "pacemaker".equals(provider) && "remote".equals(type);
  }

  /**
   * Parses an agent ID such as {@code ocf:heartbeat:IPaddr2} or {@code lsb:nmb}.
   *
   * @throws IllegalArgumentException with a user-facing message if the text is malformed
   */
  public static AgentId parse(String text) {
    String[] parts = text.split(":", -1);
    boolean ocf = parts[0].equals("ocf");
    if (parts.length != (ocf ? 3 : 2) || parts[parts.length - 1].isEmpty()) {
      throw new IllegalArgumentException(
          "invalid agent '" + text + "'; expected ocf:PROVIDER:TYPE, lsb:NAME or systemd:UNIT");
    }
    return new AgentId(parts[0], ocf ? parts[1] : null, parts[parts.length - 1]);
  }

  @Override
  public String toString() {
    return provider == null ? standard + ":" + type : standard + ":" + provider + ":" + type;
  }
}
