package io.rulemaker.fencing.watchdog;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A watchdog of the Linux kernel, controlled through the ioctls of {@code linux/watchdog.h}.
 *
 * <p>An emulated watchdog, such as the named pipe of a lab host, has no ioctls. Its timeout, in
 * seconds, is read from the file {@code PATH.timeout}. It cannot detect a close, so {@link
 * #release} feeds it explicitly.
 */
public final class LinuxWatchdog implements WatchdogDevice {
  /** The first watchdog of the machine. */
  public static final Path DEFAULT_PATH = Path.of("/dev/watchdog");

  private static final int O_WRONLY = 1;
  private static final int O_CLOEXEC = 0x80000;
  private static final int EBUSY = 16;
  private static final int ENOTTY = 25;

  /** The direction bits of a read-only ioctl, which differ between architectures. */
  private static final long IOR = Platform.isPPC() || Platform.isMIPS() ? 1L << 30 : 2L << 30;

  private static final long WDIOC_GETSUPPORT = IOR | 0x285700;
  private static final long WDIOC_SETOPTIONS = IOR | 0x45704;
  private static final long WDIOC_SETTIMEOUT = 3L << 30 | 0x45706;
  private static final long WDIOC_GETTIMEOUT = IOR | 0x45707;

  /** The size of {@code struct watchdog_info}, in ints. The first int holds the option flags. */
  private static final int INFO_INTS = 10;

  /**
   * The option flag of drivers that keep counting down when the process dies. Other drivers disarm
   * the watchdog on close.
   */
  private static final int WDIOF_MAGICCLOSE = 0x100;

  private static final int WDIOS_DISABLECARD = 1;

  private static final byte KEEPALIVE = 0;
  private static final byte MAGIC_CLOSE = 'V';

  private final Path path;
  private volatile LibC libc;
  private int descriptor = -1;
  private boolean emulated;

  interface LibC extends Library {
    int open(String path, int flags, Object... mode) throws LastErrorException;

    int ioctl(int descriptor, NativeLong request, Object... argument) throws LastErrorException;

    NativeLong write(int descriptor, byte[] data, NativeLong length) throws LastErrorException;

    int close(int descriptor) throws LastErrorException;
  }

  /** Creates the watchdog without accessing the device. */
  public LinuxWatchdog(Path path) {
    this.path = path;
  }

  /**
   * Checks that the device can be used, without opening it. The first call is slow, because it
   * loads the C library.
   *
   * @throws IOException with a message for the operator
   */
  public void check() throws IOException {
    if (!Files.isWritable(path)) {
      throw new IOException(
          "watchdog '%s' does not exist or is not writable; load its driver, or correct"
                  .formatted(path)
              + " 'watchdog' in node.yaml");
    }
    try {
      libc = libc == null ? Native.load("c", LibC.class) : libc;
    } catch (LinkageError e) {
      throw new IOException("cannot load the C library for watchdog '" + path + "': " + e, e);
    }
  }

  /** Returns another process that has the device open, which prevents this one from using it. */
  public Optional<ProcessHandle> otherUser() {
    return ProcessHandle.allProcesses()
        .filter(process -> !process.equals(ProcessHandle.current()))
        .filter(process -> openFiles(process).stream().anyMatch(file -> isSameDevice(file, path)))
        .findFirst();
  }

  /** Returns the files that a process has open; empty if it has exited or cannot be inspected. */
  public static List<Path> openFiles(ProcessHandle process) {
    List<Path> files = new ArrayList<>();
    File directory = new File("/proc/" + process.pid() + "/fd");
    for (File descriptor : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
      try {
        files.add(Files.readSymbolicLink(descriptor.toPath()));
      } catch (IOException e) {
        // The process has closed the file meanwhile.
      }
    }
    return files;
  }

  /** Compares two paths; {@code /dev/watchdog} and {@code /dev/watchdog0} are the same device. */
  public static boolean isSameDevice(Path one, Path other) {
    return canonical(one).equals(canonical(other));
  }

  private static String canonical(Path device) {
    return device.equals(DEFAULT_PATH) ? device + "0" : device.toString();
  }

  @Override
  public long open(long requestedMs) throws IOException {
    check();
    try {
      descriptor = libc.open(path.toString(), O_WRONLY | O_CLOEXEC);
    } catch (LastErrorException e) {
      throw new IOException(e.getMessage() + "; stop any other program that uses the device", e);
    }
    try {
      int options = ioctl(WDIOC_GETSUPPORT, new int[INFO_INTS]);
      if (requestedMs > 0) {
        trySetTimeout((int) ((requestedMs + 999) / 1000));
      }
      return (options & WDIOF_MAGICCLOSE) == 0 ? 0 : 1000L * ioctl(WDIOC_GETTIMEOUT, new int[1]);
    } catch (LastErrorException e) {
      emulated = e.getErrorCode() == ENOTTY;
      return emulated ? declaredTimeoutMs() : 0;
    }
  }

  private void trySetTimeout(int seconds) {
    try {
      ioctl(WDIOC_SETTIMEOUT, new int[] {seconds});
    } catch (LastErrorException e) {
      // The device has a fixed timeout or does not support this value. The timeout that is read
      // back afterwards is authoritative.
    }
  }

  private int ioctl(long request, int[] data) {
    libc.ioctl(descriptor, new NativeLong(request, true), (Object) data);
    return data[0];
  }

  private long declaredTimeoutMs() {
    try {
      String seconds = Files.readString(Path.of(path + ".timeout")).strip();
      return 1000L * Integer.parseUnsignedInt(seconds);
    } catch (IOException | NumberFormatException e) {
      return 0;
    }
  }

  @Override
  public void feed() throws IOException {
    write(KEEPALIVE);
  }

  @Override
  public void disarm() throws IOException {
    try {
      ioctl(WDIOC_SETOPTIONS, new int[] {WDIOS_DISABLECARD});
    } catch (LastErrorException e) {
      // Only this error shows that the magic close would leave the device running.
      if (e.getErrorCode() == EBUSY) {
        throw new IOException("its driver was loaded with nowayout=1", e);
      }
    }
    write(MAGIC_CLOSE);
    close();
  }

  private void write(byte value) throws IOException {
    try {
      libc.write(descriptor, new byte[] {value}, new NativeLong(1));
    } catch (LastErrorException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void release() throws IOException {
    if (emulated) {
      feed();
    }
    close();
  }

  private void close() throws IOException {
    try {
      libc.close(descriptor);
    } catch (LastErrorException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      descriptor = -1;
    }
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
