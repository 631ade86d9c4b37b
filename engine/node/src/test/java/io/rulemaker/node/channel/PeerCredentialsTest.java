package io.rulemaker.node.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a client is identified by its user ID. */
class PeerCredentialsTest {
  @Test
  void readsTheUserIdAndLeavesNoMark(@TempDir Path directory) throws IOException {
    Path socket = directory.resolve("socket");
    try (ServerSocketChannel server = LocalSockets.listen(socket, null);
        SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        SocketChannel accepted = server.accept()) {
      assertTrue(client.isConnected());
      int own = (int) Files.getAttribute(socket, "unix:uid");
      assertEquals(own, PeerCredentials.userId(accepted));
      assertEquals(-1, accepted.getOption(StandardSocketOptions.SO_LINGER));
      assertEquals(
          System.getProperty("user.name"),
          LocalSockets.peerUser(accepted, LocalSockets.peerAccount(accepted)));
    }
  }
}
