package io.rulemaker.fencing.watchdog;

import com.sun.jna.LastErrorException;
import com.sun.jna.NativeLong;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Answers the system calls of {@link LinuxWatchdog} like a kernel driver. */
final class FakeDriver implements LinuxWatchdog.LibC {
  static final int MAGIC_CLOSE = 0x100;

  private static final int ENOENT = 2;
  private static final int EINVAL = 22;

  private final String identity;
  private final int options;

  int timeout = 30;
  int pretimeout;
  boolean fixedTimeout;
  boolean fixedPretimeout;

  FakeDriver(String identity, int options) {
    this.identity = identity;
    this.options = options;
  }

  @Override
  public int open(String path, int flags, Object... mode) {
    failIf(Files.notExists(Path.of(path)), ENOENT);
    return 3;
  }

  @Override
  public int ioctl(int descriptor, NativeLong request, Object... argument) {
    if (argument[0] instanceof byte[] info) {
      ByteBuffer.wrap(info)
          .order(ByteOrder.nativeOrder())
          .putInt(options)
          .putInt(0)
          .put(identity.getBytes(StandardCharsets.US_ASCII));
      return 0;
    }
    int[] value = (int[]) argument[0];
    switch (request.intValue() & 0xFF) {
      case 6 -> {
        failIf(fixedTimeout, EINVAL);
        timeout = value[0];
      }
      case 7 -> value[0] = timeout;
      case 8 -> {
        failIf(fixedPretimeout, EINVAL);
        pretimeout = value[0];
      }
      case 9 -> value[0] = pretimeout;
      default -> failIf((request.intValue() & 0xFF) != 4, EINVAL);
    }
    return 0;
  }

  private static void failIf(boolean condition, int errno) {
    if (condition) {
      throw new LastErrorException(errno);
    }
  }

  @Override
  public NativeLong write(int descriptor, byte[] data, NativeLong length) {
    return length;
  }

  @Override
  public int close(int descriptor) {
    return 0;
  }
}
