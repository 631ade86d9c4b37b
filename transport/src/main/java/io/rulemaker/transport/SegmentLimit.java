package io.rulemaker.transport;

import com.sun.jna.Library;
import com.sun.jna.Native;
import java.io.File;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the TCP segments of a server's connections, so that a path that silently drops large
 * packets never stalls them.
 *
 * <p>The kernel's MTU probing would affect every program on the host, and is not enough. An
 * accepted connection begins with full segments and adapts only after 3 s, which is longer than the
 * cluster waits for a stalled connection.
 */
public final class SegmentLimit {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentLimit.class);

  /** The default segment size of RFC 9293, which results in IPv4 packets of 576 bytes. */
  private static final int SEGMENT_BYTES = 536;

  private static final int IPPROTO_TCP = 6;
  private static final int TCP_MAXSEG = 2;

  /** The size of {@code struct sockaddr_in6}. The port has the same offset for IPv4. */
  private static final int ADDRESS_BYTES = 28;

  private static final int PORT_OFFSET = 2;

  interface LibC extends Library {
    int getsockname(int socket, byte[] address, int[] length);

    int setsockopt(int socket, int level, int option, int[] value, int length);
  }

  private SegmentLimit() {}

  /**
   * Applies the limit to both directions of all future connections of a bound server socket, or
   * logs why it cannot. Does nothing on a loopback address.
   */
  public static void apply(ServerSocket server) {
    if (server.getInetAddress().isLoopbackAddress()) {
      return;
    }
    String problem;
    try {
      problem = applyToPort(server.getLocalPort()) ? null : "its socket was not found in /proc";
    } catch (LinkageError e) {
      problem = e.toString();
    }
    if (problem != null) {
      LOG.warn(
          "Cannot limit the TCP segments on port {} ({}); ensure that the network carries packets"
              + " of the interface's MTU",
          server.getLocalPort(),
          problem);
    }
  }

  /** Java exposes neither this socket option nor the file descriptor of a socket. */
  private static boolean applyToPort(int port) {
    LibC libc = Native.load("c", LibC.class);
    int[] limit = {SEGMENT_BYTES};
    boolean applied = false;
    for (String name :
        Objects.requireNonNullElse(new File("/proc/self/fd").list(), new String[0])) {
      int socket = Integer.parseInt(name);
      byte[] address = new byte[ADDRESS_BYTES];
      if (libc.getsockname(socket, address, new int[] {address.length}) == 0
          && ByteBuffer.wrap(address).getChar(PORT_OFFSET) == port) {
        applied |= libc.setsockopt(socket, IPPROTO_TCP, TCP_MAXSEG, limit, Integer.BYTES) == 0;
      }
    }
    return applied;
  }
}
