package io.rulemaker.cli.live;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/**
 * Options that select the member to connect to. The default is the local member, over its socket.
 */
public final class MemberOptions {
  @Option(
      names = "--socket",
      paramLabel = "PATH",
      description = {
        "Connect to the member at this socket (default: RULEMAKER_SOCKET, or else the"
            + " socket of the local node service)."
      })
  private Path socket;

  @Option(
      names = "--server",
      paramLabel = "URL",
      description = {
        "Connect to a member over HTTPS, such as https://s1:7801 (default:"
            + " RULEMAKER_SERVER, if set)."
      })
  private String server;

  @Option(
      names = "--trust",
      paramLabel = "FILE",
      description = {
        "Trust these PEM certificates for --server (default: RULEMAKER_TRUST, or else"
            + " the certificates that this machine trusts)."
      })
  private Path trust;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "User name for --server (default: RULEMAKER_USER).")
  private String user;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = {
        "File containing the token printed by 'rulemaker cluster user add' (default:"
            + " RULEMAKER_TOKEN_FILE)."
      })
  private Path tokenFile;

  /** Returns the socket path, or null if not specified. */
  public Path socket() {
    return socket;
  }

  /** Returns the server URL, or null if not specified. */
  public String server() {
    return server;
  }

  /** Returns the file of trusted certificates, or null if not specified. */
  public Path trust() {
    return trust;
  }

  /** Returns the user name, or null if not specified. */
  public String user() {
    return user;
  }

  /** Returns the token file, or null if not specified. */
  public Path tokenFile() {
    return tokenFile;
  }
}
