package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cli.live.FileCluster;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.cli.live.PacemakerCluster;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.node.channel.SocketConnection;
import io.rulemaker.node.https.RemoteMember;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the running cluster for commands. */
final class ClusterLocator {
  /** Environment variable that selects a member's socket on hosts that run several members. */
  private static final String SOCKET_VARIABLE = "RULEMAKER_SOCKET";

  /**
   * Environment variable that selects a CIB file to use instead of the running cluster, as in
   * Pacemaker's tools.
   */
  private static final String FILE_VARIABLE = "CIB_file";

  private ClusterLocator() {}

  /**
   * Returns a source that connects to the member specified by options, then by environment
   * variables, and by default to the local node service.
   */
  static LiveConnector standard() {
    return whom -> {
      if (whom.socket() != null && whom.server() != null) {
        throw new AdminException(INVALID_ARGUMENT, "both --socket and --server: name one member");
      }
      String file = or(null, FILE_VARIABLE);
      if (file != null && whom.socket() == null && whom.server() == null) {
        return new FileCluster(Path.of(file));
      }
      String server = or(whom.server(), "RULEMAKER_SERVER");
      if (whom.socket() != null || server == null) {
        Path socket = or(whom.socket(), SOCKET_VARIABLE, LiveClient.SOCKET);
        return socket.equals(LiveClient.SOCKET)
                && !Files.exists(socket)
                && PacemakerCluster.possible()
            ? PacemakerCluster.read()
            : new SocketConnection(socket);
      }
      return new RemoteMember(
          server,
          or(whom.trust(), "RULEMAKER_TRUST", null),
          or(whom.user(), "RULEMAKER_USER"),
          or(whom.tokenFile(), "RULEMAKER_TOKEN_FILE", null));
    };
  }

  private static String or(String option, String variable) {
    String named = System.getenv(variable);
    return option != null || named == null || named.isEmpty() ? option : named;
  }

  private static Path or(Path option, String variable, Path absent) {
    String named = or(null, variable);
    return option != null ? option : named == null ? absent : Path.of(named);
  }
}
