package io.rulemaker.node.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks the node service in memory. Otherwise a host that is short of memory evicts its code, and
 * each heartbeat waits for a busy disk. Unlike the protection of a control group, the lock works on
 * every host, and is neither shared with the workers nor inherited by the agents.
 */
public final class MemoryLock {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryLock.class);

  /** MCL_CURRENT, MCL_FUTURE and MCL_ONFAULT: a page that is never used takes no memory. */
  private static final int ALL_PAGES_ON_FIRST_USE = 1 | 2 | 4;

  /** A readable part of a shared library or of the class archive in {@code /proc/self/maps}. */
  private static final Pattern LIBRARY =
      Pattern.compile("(\\p{XDigit}+)-(\\p{XDigit}+) r.*\\.(so(\\.\\d+)*|jsa)");

  interface LibC extends Library {
    int mlockall(int flags) throws LastErrorException;

    int mlock(long address, long length) throws LastErrorException;
  }

  private MemoryLock() {}

  /** Locks this process, or logs why it cannot. */
  public static void lock() {
    try {
      LibC libc = Native.load("c", LibC.class);
      libc.mlockall(ALL_PAGES_ON_FIRST_USE);
      // Load the libraries entirely: a garbage collection stops all threads, and may run code for
      // the first time during the shortage.
      for (String mapping : Files.readAllLines(Path.of("/proc/self/maps"), ISO_8859_1)) {
        Matcher library = LIBRARY.matcher(mapping);
        if (library.matches()) {
          long start = Long.parseUnsignedLong(library.group(1), 16);
          libc.mlock(start, Long.parseUnsignedLong(library.group(2), 16) - start);
        }
      }
    } catch (IOException | LastErrorException | LinkageError e) {
      LOG.warn(
          "Cannot lock the service in memory, so this node may be considered lost under memory"
              + " pressure: {}; run the service as root with the CAP_IPC_LOCK capability",
          e.getMessage());
    }
  }
}
