package io.rulemaker.common.process;

import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import io.rulemaker.common.BundledFiles;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits the calling thread to the system calls in {@code system-calls.txt}, with a filter as
 * described in seccomp(2). No call in the list reaches the network, changes a file or affects
 * another process. Programs other than a JVM may also use those in {@code program-calls.txt}.
 */
final class SystemCallFilter {
  private static final List<String> ARCHITECTURES = List.of("x86-64", "aarch64");
  private static final List<Integer> AUDIT_ARCHITECTURES = List.of(0xC000003E, 0xC00000B7);

  private static final int PR_SET_SECCOMP = 22;
  private static final long SECCOMP_MODE_FILTER = 2;

  // The instructions of classic BPF.
  private static final int LOAD = 0x20;
  private static final int AND = 0x54;
  private static final int JUMP_IF_EQUAL = 0x15;
  private static final int RETURN = 0x06;

  // The offsets in struct seccomp_data.
  private static final int NUMBER = 0;
  private static final int ARCHITECTURE = 4;
  private static final int ARGUMENTS = 16;

  private static final long ALLOW = instruction(RETURN, 0, 0, 0x7FFF0000);
  private static final long FAIL_WITH_EPERM = instruction(RETURN, 0, 0, 0x50000 | 1);

  /** Fails a call with ENOSYS, so that the C library falls back from, say, clone3 to clone. */
  private static final long FAIL_WITH_ENOSYS = instruction(RETURN, 0, 0, 0x50000 | 38);

  /** O_WRONLY, O_RDWR, O_CREAT and O_TRUNC. */
  private static final int WRITE_FLAGS = 0x1 | 0x2 | 0x40 | 0x200;

  private static final int CLONE_THREAD = 0x10000;
  private static final int CLONE_NAMESPACES = 0x7E020000;
  private static final int O_ACCMODE = 0x3;
  private static final int O_TRUNC = 0x200;
  private static final int F_DUPFD_CLOEXEC = 1030;
  private static final int TCGETS = 0x5401;
  private static final int FIONREAD = 0x541B;
  private static final int FIONCLEX = 0x5450;
  private static final int FIOCLEX = 0x5451;
  private static final int ALL_BITS = -1;

  private final LibC libc;
  private final int architecture = ARCHITECTURES.indexOf(Platform.ARCH);
  private final List<String> calls =
      new ArrayList<>(BundledFiles.rows(SystemCallFilter.class, "system-calls.txt"));
  private final boolean forPrograms;

  SystemCallFilter(LibC libc, boolean forPrograms) {
    this.forPrograms = forPrograms;
    if (forPrograms) {
      calls.addAll(BundledFiles.rows(SystemCallFilter.class, "program-calls.txt"));
    }
    this.libc = libc;
  }

  /**
   * Installs the filter.
   *
   * @throws LastErrorException if the kernel does not offer seccomp filters
   * @throws UnsupportedOperationException if the list does not cover this architecture
   */
  void install() {
    if (architecture < 0) {
      throw new UnsupportedOperationException("there is no filter for " + Platform.ARCH);
    }
    long[] program = program().stream().mapToLong(Long::longValue).toArray();
    Memory memory = new Memory((long) Long.BYTES * program.length);
    memory.write(0, program, 0, program.length);
    long[] lengthAndAddress = {program.length, Pointer.nativeValue(memory)};
    libc.prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, lengthAndAddress, 0L, 0L);
    Reference.reachabilityFence(memory);
  }

  private List<Long> program() {
    List<Long> program = new ArrayList<>();
    program.add(instruction(LOAD, 0, 0, ARCHITECTURE));
    program.add(instruction(JUMP_IF_EQUAL, 1, 0, AUDIT_ARCHITECTURES.get(architecture)));
    program.add(FAIL_WITH_ENOSYS);
    program.add(instruction(LOAD, 0, 0, NUMBER));
    for (String call : calls) {
      String[] columns = call.split(" ");
      String number = columns[1 + architecture];
      if (!number.equals("-")) {
        List<Long> verdict = verdict(columns[0]);
        program.add(instruction(JUMP_IF_EQUAL, 0, verdict.size(), Integer.parseInt(number)));
        program.addAll(verdict);
      }
    }
    program.add(FAIL_WITH_ENOSYS);
    return program;
  }

  private List<Long> verdict(String call) {
    return switch (call) {
      case "open" -> allowOpen(1);
      case "openat" -> allowOpen(2);
      case "clone" ->
          forPrograms ? allowIf(0, CLONE_NAMESPACES, 0) : allowIf(0, CLONE_THREAD, CLONE_THREAD);
      case "tgkill" -> allowIf(0, ALL_BITS, libc.getpid());
      case "prlimit64" -> allowIf(0, ALL_BITS, 0);
      case "ioctl" ->
          forPrograms
              ? allowIf(1, ALL_BITS, FIONREAD, TCGETS, FIONCLEX, FIOCLEX)
              : allowIf(1, ALL_BITS, FIONREAD);
      // Allow only F_DUPFD and getting or setting flags. Other commands can lock or send signals.
      case "fcntl" -> allowIf(1, ALL_BITS, 0, 1, 2, 3, 4, F_DUPFD_CLOEXEC);
      default -> List.of(ALLOW);
    };
  }

  /** Landlock decides where a program writes, but would let it truncate a file that it can read. */
  private List<Long> allowOpen(int flags) {
    return forPrograms
        ? allowIf(flags, O_ACCMODE | O_TRUNC, 0, 1, 2, O_TRUNC | 1, O_TRUNC | 2)
        : allowIf(flags, WRITE_FLAGS, 0);
  }

  /** Allows a call only if the masked low 32 bits of an argument have one of the given values. */
  private static List<Long> allowIf(int argument, int mask, int... values) {
    List<Long> code = new ArrayList<>();
    code.add(instruction(LOAD, 0, 0, ARGUMENTS + Long.BYTES * argument));
    code.add(instruction(AND, 0, 0, mask));
    for (int value : values) {
      code.add(instruction(JUMP_IF_EQUAL, 0, 1, value));
      code.add(ALLOW);
    }
    code.add(FAIL_WITH_EPERM);
    return code;
  }

  /** Encodes a little-endian {@code struct sock_filter}. */
  private static long instruction(int code, long skipIfTrue, long skipIfFalse, long operand) {
    return code | skipIfTrue << 16 | skipIfFalse << 24 | operand << 32;
  }
}
