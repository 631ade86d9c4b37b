package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.node.channel.SocketConnection;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.https.RemoteMember;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import picocli.CommandLine.Option;

/** Options that select the member to connect to; by default, the local node service. */
public final class MemberOptions {
  @Option(
      names = "--socket",
      paramLabel = "PATH",
      description =
          "Socket of the node service (default: $RULEMAKER_SOCKET, or the local node's socket).")
  private Path socket;

  @Option(
      names = "--server",
      paramLabel = "URL",
      description = "HTTPS URL of a member, such as https://s1:7801 (default: $RULEMAKER_SERVER).")
  private String server;

  @Option(
      names = "--trust",
      paramLabel = "FILE",
      description =
          "PEM certificates to trust for --server (default: $RULEMAKER_TRUST, or the"
              + " system trust store).")
  private Path trust;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "User name with which to log in to --server (default: $RULEMAKER_USER).")
  private String user;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "File with the user's token for --server (default: $RULEMAKER_TOKEN_FILE).")
  private Path tokenFile;

  /**
   * Connects to the member specified by the options or, if there are none, by environment
   * variables. As in Pacemaker's tools, {@code CIB_file} names a CIB file to use instead of the
   * running cluster.
   */
  public LiveConnection connect() {
    if (socket != null && server != null) {
      throw INVALID_ARGUMENT.exception("Specify either --socket or --server, not both.");
    }
    if (cibFile() != null) {
      return new FileCluster(cibFile());
    }
    boolean noService =
        url() == null && socketPath().equals(LiveClient.SOCKET) && !Files.exists(LiveClient.SOCKET);
    return noService ? connectWithoutService() : connectToMember();
  }

  /** Falls back to a running Pacemaker, or else reports how to get a node service. */
  private LiveConnection connectWithoutService() {
    try {
      return PacemakerCluster.isInstalled() ? PacemakerCluster.read() : connectToMember();
    } catch (AdminException e) {
      throw e.kind() == UNREACHABLE ? UNREACHABLE.exception(e, noService(NodeConfig.FILE)) : e;
    }
  }

  /** Returns the error for a host without a node service, with the step that it needs next. */
  static String noService(Path nodeYaml) {
    String remedy =
        Files.notExists(nodeYaml)
            ? "This host has no '%s': run the command on a cluster node (a witness is not one), or"
                    .formatted(nodeYaml)
                + " set up this host with 'rulemaker cluster init' or 'rulemaker cluster join'."
            : "Check it with 'systemctl status rulemaker', and start it with 'systemctl enable"
                + " --now rulemaker'.";
    return "cannot connect to the node service at '%s': no such socket. %s"
        .formatted(LiveClient.SOCKET, remedy);
  }

  /** Like {@link #connect}, but never substitutes a CIB file or a Pacemaker cluster. */
  public LiveConnection connectToMember() {
    String url = url();
    if (url != null) {
      return new RemoteMember(
          url,
          orPathVariable(trust, "RULEMAKER_TRUST"),
          orVariable(user, "RULEMAKER_USER"),
          orPathVariable(tokenFile, "RULEMAKER_TOKEN_FILE"));
    }
    return new SocketConnection(socketPath());
  }

  /** Returns the file in {@code CIB_file}; null if that is not set or an option names a member. */
  Path cibFile() {
    return socket == null && server == null ? orPathVariable(null, "CIB_file") : null;
  }

  private String url() {
    return socket == null ? orVariable(server, "RULEMAKER_SERVER") : null;
  }

  Path socketPath() {
    return Objects.requireNonNullElse(
        orPathVariable(socket, "RULEMAKER_SOCKET"), LiveClient.SOCKET);
  }

  private static String orVariable(String option, String variable) {
    String value = System.getenv(variable);
    return option != null || value == null || value.isEmpty() ? option : value;
  }

  private static Path orPathVariable(Path option, String variable) {
    String value = orVariable(null, variable);
    return option != null || value == null ? option : Path.of(value);
  }
}
