package io.rulemaker.node.channel;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import jdk.net.ExtendedSocketOptions;

/** The permissions and connection limits that the Unix sockets of the node service share. */
public final class LocalSockets {
  /**
   * The maximum number of connections for root. All other users share a second limit of the same
   * size.
   */
  static final int MAX_CLIENTS = 64;

  /** The connection limit for each user other than root. */
  static final int MAX_CLIENTS_PER_USER = 16;

  public static final String ROOT = "root";

  private LocalSockets() {}

  /** Opens a socket for root and the given group, which may be null. */
  public static ServerSocketChannel listen(Path path, String group) throws IOException {
    try {
      removeStaleSocket(path);
      Files.createDirectories(path.toAbsolutePath().getParent());
      ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
      server.bind(UnixDomainSocketAddress.of(path));
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw----"));
      if (group != null) {
        GroupPrincipal principal =
            path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(group);
        Files.getFileAttributeView(path, PosixFileAttributeView.class).setGroup(principal);
      }
      return server;
    } catch (IOException | RuntimeException e) { // an overlong path throws a RuntimeException
      throw new IOException("cannot open socket '" + path + "': " + e.getMessage(), e);
    }
  }

  /** Removes the socket file of a killed service; fails if a service is still listening. */
  private static void removeStaleSocket(Path path) throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      probe.connect(UnixDomainSocketAddress.of(path));
    } catch (IOException e) {
      Files.delete(path);
      return;
    }
    throw new IOException("a node service is already running; stop it first");
  }

  /**
   * Returns the account to which the connection limits of a client apply: {@link #ROOT}, or a user
   * ID. It looks up no name, unless the C library cannot be called.
   */
  public static String peerAccount(SocketChannel channel) throws IOException {
    try {
      long id = PeerCredentials.userId(channel);
      return id == 0 ? ROOT : "#" + id;
    } catch (LinkageError e) {
      return lookUpPeer(channel);
    }
  }

  /**
   * Returns the system user at the other end of a connection, given its {@link #peerAccount}.
   * Except for root, this waits for the name service, so call it on the client's own thread.
   */
  public static String peerUser(SocketChannel channel, String account) throws IOException {
    return account.equals(ROOT) ? ROOT : lookUpPeer(channel);
  }

  private static String lookUpPeer(SocketChannel channel) throws IOException {
    return channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
  }

  /**
   * Returns whether a user may open another connection, given the owners of the existing
   * connections.
   */
  public static boolean canAcceptClient(String user, List<String> connected) {
    long own = connected.stream().filter(user::equals).count();
    if (user.equals(ROOT)) {
      return own < MAX_CLIENTS;
    }
    long others = connected.stream().filter(each -> !each.equals(ROOT)).count();
    return own < MAX_CLIENTS_PER_USER && others < MAX_CLIENTS;
  }
}
