package io.rulemaker.fencing.watchdog;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A watchdog of the Linux kernel, controlled through the ioctls of {@code linux/watchdog.h}.
 *
 * <p>An emulated watchdog, such as the named pipe of a lab host, has no ioctls. Its timeout, in
 * seconds, is read from the file {@code PATH.timeout}, and the driver that it imitates, if any,
 * from {@code PATH.identity}. It cannot detect a close, so {@link #release} feeds it explicitly.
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
  private static final long WDIOC_SETPRETIMEOUT = 3L << 30 | 0x45708;
  private static final long WDIOC_GETPRETIMEOUT = IOR | 0x45709;

  /** The size of {@code struct watchdog_info}. It begins with the option flags. */
  private static final int INFO_BYTES = 40;

  private static final int IDENTITY_OFFSET = 8;

  /**
   * The option flag of drivers that keep counting down when the process dies. Other drivers disarm
   * the watchdog on close.
   */
  private static final int WDIOF_MAGICCLOSE = 0x100;

  private static final int WDIOS_DISABLECARD = 1;

  private static final byte KEEPALIVE = 0;
  private static final byte MAGIC_CLOSE = 'V';

  private final Path path;
  private final WatchdogFiles files;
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
    this.files = new WatchdogFiles(path, Path.of("/sys"));
  }

  LinuxWatchdog(Path path, WatchdogFiles files, LibC libc) {
    this.path = path;
    this.files = files;
    this.libc = libc;
  }

  /** Returns whether the device exists, under its usual name or reserved. */
  public boolean exists() {
    return Files.exists(files.locate());
  }

  /** Returns whether the driver reports that the device cannot be stopped once it is armed. */
  public boolean hasNowayout() {
    return files.hasNowayout();
  }

  /** Returns whether other programs could open the device although it is armed. */
  public boolean isExposed() {
    return files.isKernelDevice() && !files.isReservable();
  }

  /** Returns whether a path names this device. */
  public boolean hasPath(Path other) {
    return files.reservation().equals(new WatchdogFiles(other, Path.of("/sys")).reservation());
  }

  /**
   * Checks that the device can be used, without opening it. The first call is slow, because it
   * loads the C library.
   *
   * @throws IOException with a message for the operator
   */
  public void check() throws IOException {
    if (!Files.isWritable(files.locate())) {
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
  public WatchdogTiming open(long requestedMs) throws IOException {
    check();
    try {
      descriptor = libc.open(files.locate().toString(), O_WRONLY | O_CLOEXEC);
    } catch (LastErrorException e) {
      throw new IOException(e.getMessage() + "; stop any other program that uses the device", e);
    }
    try {
      WatchdogTiming timing = configure((int) ((requestedMs + 999) / 1000));
      feed(); // ipmi_watchdog starts only now.
      if (files.isReservable()) {
        files.reservation().acquire();
      }
      return timing;
    } catch (LastErrorException e) {
      emulated = e.getErrorCode() == ENOTTY && !files.isKernelDevice();
      return emulated ? declaredTiming() : WatchdogTiming.UNKNOWN;
    } catch (IOException e) {
      return WatchdogTiming.UNKNOWN; // The device is open, so the caller must still feed it.
    }
  }

  /** Makes the device tolerate the given time without a feed; 0 keeps its timeout. */
  private WatchdogTiming configure(int seconds) {
    byte[] info = new byte[INFO_BYTES];
    libc.ioctl(descriptor, new NativeLong(WDIOC_GETSUPPORT, true), (Object) info);
    int options = ByteBuffer.wrap(info).order(ByteOrder.nativeOrder()).getInt();
    WatchdogDriver driver =
        WatchdogDriver.of(
            Native.toString(Arrays.copyOfRange(info, IDENTITY_OFFSET, INFO_BYTES), "US-ASCII"));

    boolean accepted = seconds == 0 || trySet(WDIOC_SETTIMEOUT, seconds);
    if (pretimeoutSeconds() > 0) {
      accepted &= trySet(WDIOC_SETPRETIMEOUT, 0);
    }
    if (pretimeoutSeconds() > 0 && seconds > 0) {
      accepted &= trySet(WDIOC_SETTIMEOUT, seconds + pretimeoutSeconds());
    }
    // ipmi_watchdog reports the requested values even if its controller has not accepted them.
    boolean reliable =
        driver == WatchdogDriver.IPMI
            ? accepted && files.ipmiStopsHost()
            : (options & WDIOF_MAGICCLOSE) != 0;
    return reliable
        ? driver.timing(ioctl(WDIOC_GETTIMEOUT, new int[1]), pretimeoutSeconds())
        : WatchdogTiming.UNKNOWN;
  }

  /** Returns false if the device has a fixed value, or does not support this one. */
  private boolean trySet(long request, int seconds) {
    try {
      ioctl(request, new int[] {seconds});
      return true;
    } catch (LastErrorException e) {
      return false;
    }
  }

  private int pretimeoutSeconds() {
    try {
      return ioctl(WDIOC_GETPRETIMEOUT, new int[1]);
    } catch (LastErrorException e) {
      return 0; // The driver has no pretimeouts.
    }
  }

  private int ioctl(long request, int[] data) {
    libc.ioctl(descriptor, new NativeLong(request, true), (Object) data);
    return data[0];
  }

  private WatchdogTiming declaredTiming() {
    try {
      return WatchdogDriver.of(files.declared("identity").orElse(""))
          .timing(Integer.parseUnsignedInt(files.declared("timeout").orElse("0")), 0);
    } catch (NumberFormatException e) {
      return WatchdogTiming.UNKNOWN;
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
    files.reservation().release();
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
