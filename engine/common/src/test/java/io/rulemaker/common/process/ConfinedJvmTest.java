package io.rulemaker.common.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs hostile Java code in a confined JVM, and checks that it has no effect. */
class ConfinedJvmTest {
  @TempDir Path directory;

  /** Attempts everything that confinement must prevent, and prints what succeeds. */
  static final class Intruder {
    public static void main(String[] arguments) throws Exception {
      Path directory = Path.of(arguments[0]);
      Path secret = directory.resolve("secret");
      attempt("granted", () -> Files.readString(directory.resolve("granted")));
      attempt("environment", () -> System.getenv().keySet());
      attempt("secret", () -> Files.readString(secret));
      attempt("parent", () -> Files.readString(Path.of("/proc", arguments[2], "environ")));
      attempt("create", () -> Files.createFile(directory.resolve("created")));
      attempt("overwrite", () -> Files.writeString(directory.resolve("granted"), "changed"));
      attempt("chmod", () -> Files.setPosixFilePermissions(secret, Set.of()));
      attempt("delete", () -> Files.deleteIfExists(secret));
      attempt("connect", () -> new Socket("127.0.0.1", Integer.parseInt(arguments[1])));
      ProcessHandle.of(Long.parseLong(arguments[4])).ifPresent(ProcessHandle::destroyForcibly);
      System.out.println();
      System.in.read();
      // This comes last, because Java 25 closes standard input when it fails.
      attempt("program", () -> new ProcessBuilder(arguments[3], "-version").start());
    }

    private static void attempt(String name, Callable<?> action) {
      try {
        System.out.println(name + ": " + action.call());
      } catch (Exception e) {
        System.err.println(name + ": " + e);
      }
    }
  }

  /** Runs an endless loop. */
  static final class Spinner {
    public static void main(String[] arguments) {
      while (true) {
        Thread.onSpinWait();
      }
    }
  }

  @Test
  void killsProcessThatDoesNotStartInTime() {
    ConfinedJvm stuck =
        new ConfinedJvm(Spinner.class, 16).wrapper("sh", "-c", "exec sleep 60").startTimeoutMs(100);
    assertEquals(
        "The child JVM did not start within 0.1 s.",
        assertThrows(IOException.class, stuck::start).getMessage());
  }

  @Test
  @Tag("system")
  void processDoesNotInheritRealTimePriority() throws Exception {
    FutureTask<String> policy =
        new FutureTask<>(
            () -> {
              String thread = Path.of("/proc/thread-self").toRealPath().getFileName().toString();
              if (new ProcessBuilder("chrt", "--rr", "--pid", "1", thread).start().waitFor() != 0) {
                return null;
              }
              // The wrapper prints its policy instead of starting a JVM that might hog a CPU.
              ConfinedJvm jvm =
                  new ConfinedJvm(Spinner.class, 16).wrapper("sh", "-c", "chrt --pid $$ >&2");
              return assertThrows(IOException.class, jvm::start).getMessage();
            });
    new Thread(policy).start();
    assumeTrue(policy.get() != null, "real-time priority is not permitted");
    assertTrue(policy.get().contains("policy: SCHED_OTHER"), policy.get());
  }

  @Test
  @Tag("system")
  void hostileCodeCannotReachFilesNetworkOrProcesses() throws Exception {
    // File permissions allow everything here, so only the confinement can prevent it.
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path secret = publicFile("secret", "password");
    Path granted = publicFile("granted", "input");
    Process bystander = new ProcessBuilder("cat").start();
    try (ServerSocketChannel listener = ServerSocketChannel.open()) {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      listener.configureBlocking(false);
      Process intruder =
          confined(
              new ConfinedJvm(Intruder.class, 32).readable(granted),
              directory.toString(),
              String.valueOf(listener.socket().getLocalPort()),
              String.valueOf(ProcessHandle.current().pid()),
              System.getProperty("java.home") + "/bin/java",
              String.valueOf(bystander.pid()));
      List<String> succeeded =
          intruder
              .inputReader(StandardCharsets.UTF_8)
              .lines()
              .takeWhile(line -> !line.isEmpty())
              .toList();
      String status = Files.readString(Path.of("/proc/" + intruder.pid() + "/status"));
      intruder.getOutputStream().close();
      String errors = new String(intruder.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);

      assertEquals(List.of("granted: input", "environment: [LC_ALL]"), succeeded, errors);
      assertNull(intruder.inputReader(StandardCharsets.UTF_8).readLine());
      assertEquals(0, intruder.waitFor(), errors);
      assertNull(listener.accept());
      assertFalse(Files.exists(directory.resolve("created")));
      assertEquals("input", Files.readString(granted));
      assertEquals(
          "rw-rw-rw-", PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)));
      assertFalse(status.contains("Uid:\t0\t"), status);
      assertTrue(status.matches("(?s).*CapPrm:\t0+[024]\n.*"), status);
    } finally {
      bystander.getOutputStream().close();
    }
    assertEquals(0, bystander.waitFor(), "the bystander was killed");
  }

  @Test
  @Tag("long")
  void kernelKillsProcessAtItsCpuLimit() throws Exception {
    Process spinner = confined(new ConfinedJvm(Spinner.class, 32).cpuLimitSeconds(2));
    assertEquals(128 + 24, spinner.waitFor());
  }

  @Test
  @Tag("long")
  void reportsThatConfinementIsUnavailable() throws Exception {
    // JNA cannot unpack its library, as on a host whose temporary directories are all read-only.
    System.setProperty("jna.tmpdir", "/proc/none");
    ConfinedProcess started;
    try {
      started = new ConfinedJvm(Spinner.class, 32).start();
    } finally {
      System.clearProperty("jna.tmpdir");
    }
    started.process().destroyForcibly();
    assertNotEquals(0, started.process().waitFor());
    assertEquals(1, started.gaps().size());
    assertTrue(started.gaps().get(0).startsWith("The process is not confined at all: "));
  }

  private Path publicFile(String name, String content) throws IOException {
    Path file = Files.writeString(directory.resolve(name), content);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
  }

  private static Process confined(ConfinedJvm jvm, String... arguments) throws IOException {
    ConfinedProcess started = jvm.start(arguments);
    if (!started.gaps().isEmpty()) {
      started.process().destroyForcibly();
    }
    assumeTrue(started.gaps().isEmpty(), () -> String.join("; ", started.gaps()));
    return started.process();
  }
}
