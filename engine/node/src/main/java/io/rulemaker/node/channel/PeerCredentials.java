package io.rulemaker.node.channel;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/**
 * Reads the user ID at the other end of a Unix socket. The JDK's {@code SO_PEERCRED} also looks up
 * the names of the user and the group, and so blocks while a directory client hangs.
 */
final class PeerCredentials {
  private static final int SOL_SOCKET = 1;
  private static final int SO_LINGER = 13;
  private static final int SO_PEERCRED = Platform.isPPC() ? 21 : 17;
  private static final int MAX_DESCRIPTOR = 1 << 20;

  /** A linger time that no other socket has. It has no effect on a Unix socket. */
  private static final int MARK = 54_321;

  interface LibC extends Library {
    LibC INSTANCE = Native.load("c", LibC.class);

    int getsockopt(int socket, int level, int option, int[] value, int[] length);
  }

  private PeerCredentials() {}

  /**
   * Returns the peer's user ID. Java does not reveal the descriptor of a channel, so one channel at
   * a time is marked with an option, which only this process can set.
   *
   * @throws LinkageError if the C library cannot be called
   */
  static synchronized long userId(SocketChannel channel) throws IOException {
    channel.setOption(StandardSocketOptions.SO_LINGER, MARK);
    try {
      for (int descriptor = 0; descriptor < MAX_DESCRIPTOR; descriptor++) {
        int[] onAndSeconds = new int[2];
        int[] pidUidGid = new int[3];
        if (read(descriptor, SO_LINGER, onAndSeconds)
            && onAndSeconds[0] != 0
            && onAndSeconds[1] == MARK
            && read(descriptor, SO_PEERCRED, pidUidGid)) {
          return Integer.toUnsignedLong(pidUidGid[1]);
        }
      }
      throw new IOException("cannot read the credentials of the client");
    } finally {
      channel.setOption(StandardSocketOptions.SO_LINGER, -1);
    }
  }

  private static boolean read(int descriptor, int option, int[] value) {
    int[] length = {value.length * Integer.BYTES};
    return LibC.INSTANCE.getsockopt(descriptor, SOL_SOCKET, option, value, length) == 0;
  }
}
