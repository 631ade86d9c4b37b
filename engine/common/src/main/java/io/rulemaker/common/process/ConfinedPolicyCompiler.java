package io.rulemaker.common.process;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.rules.check.Messages;
import io.rulemaker.rules.compiler.DiskCache;
import io.rulemaker.rules.compiler.PolicyArtifact;
import io.rulemaker.rules.compiler.PolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Compiles policies in a {@link ConfinedJvm}, because compiling DRL can run code. The results are
 * as untrusted as the policies; their classes are verified again when they are loaded. Only one
 * compiler process runs at a time, and by default it ends with the call that uses it.
 */
public final class ConfinedPolicyCompiler implements PolicyCompiler, AutoCloseable {
  private static final int HEAP_MB = 384;
  private static final int CPU_LIMIT_SECONDS = 30;

  /** The wall-clock limit, which terminates a process that is blocked or gets no CPU time. */
  private static final int TIMEOUT_SECONDS = 300;

  private static final int EXIT_OUT_OF_MEMORY = 3;
  private static final int EXIT_CPU_LIMIT = 128 + 24;

  private final Class<?> main;
  private final int cpuLimitSeconds;
  private final Consumer<String> warnings;
  private final Set<String> reportedGaps = new HashSet<>();
  private final boolean reusesProcess;

  /** The compiler process, or null if there is none. */
  private Process process;

  /** Whether the process has compiled a text. */
  private boolean used;

  /**
   * Creates a compiler. No process starts until there is something to compile.
   *
   * @param warnings receives each protection that is unavailable on this host, once
   */
  public ConfinedPolicyCompiler(Consumer<String> warnings) {
    this(CompilerProcess.class, CPU_LIMIT_SECONDS, false, warnings);
  }

  ConfinedPolicyCompiler(
      Class<?> main, int cpuLimitSeconds, boolean reusesProcess, Consumer<String> warnings) {
    this.main = main;
    this.cpuLimitSeconds = cpuLimitSeconds;
    this.reusesProcess = reusesProcess;
    this.warnings = warnings;
  }

  /**
   * Creates a compiler that keeps its process until it is closed, or until all texts together have
   * reached a limit. Code that ran for one text could falsify the results of later ones, so they
   * must not be stored where another process can use them.
   */
  public static ConfinedPolicyCompiler reusingProcess(Consumer<String> warnings) {
    return new ConfinedPolicyCompiler(CompilerProcess.class, CPU_LIMIT_SECONDS, true, warnings);
  }

  /**
   * Makes this process compile all policies in confinement, and cache the results on disk. Returns
   * the compiler behind the cache.
   */
  public static ConfinedPolicyCompiler install(Consumer<String> warnings) {
    ConfinedPolicyCompiler compiler = new ConfinedPolicyCompiler(warnings);
    Path cache = cacheDirectory().resolve("policies");
    // A user without a home directory has no cache.
    PolicyCompilers.use(cache.isAbsolute() ? new DiskCache(cache, compiler) : compiler);
    return compiler;
  }

  private static Path cacheDirectory() {
    Path installed = Path.of("/var/cache/rulemaker");
    String ofUser = System.getenv("XDG_CACHE_HOME");
    if (ofUser != null && !ofUser.isEmpty()) {
      return Path.of(ofUser, "rulemaker");
    }
    return Files.isWritable(installed)
        ? installed
        : Path.of(System.getProperty("user.home"), ".cache/rulemaker");
  }

  /** Starts the process for the next compilation in the background, to shorten its wait. */
  public void startEarly() {
    DaemonThread.begin(this::tryToStart, "compiler-starter");
  }

  private synchronized void tryToStart() {
    try {
      start();
    } catch (IOException e) {
      // Ignored: a compilation tries again, and reports the error.
    }
  }

  private void start() throws IOException {
    if (process == null) {
      ConfinedProcess started =
          new ConfinedJvm(main, HEAP_MB)
              .cpuLimitSeconds(cpuLimitSeconds)
              .options("-XX:TieredStopAtLevel=1", "-XX:CICompilerCount=1", "-Xms64m")
              .start();
      process = started.process();
      used = false;
      started.gaps().stream()
          .filter(reportedGaps::add)
          .forEach(gap -> warnings.accept("The policy compiler is not fully confined. " + gap));
    }
  }

  /** Terminates the process, if there is one. A later compilation starts another. */
  @Override
  public synchronized void close() {
    if (process != null) {
      process.destroyForcibly();
      process = null;
    }
  }

  @Override
  public synchronized List<PolicyArtifact> compile(List<String> texts) {
    List<PolicyArtifact> artifacts = new ArrayList<>();
    try {
      for (String text : texts) {
        artifacts.add(compile(text));
      }
      return artifacts;
    } catch (IOException e) {
      throw new Unavailable(
          "the policy compiler failed (%s); check the free memory and try again"
              .formatted(e.getMessage()),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Unavailable("the policy compiler was interrupted; try again", e);
    } finally {
      if (!reusesProcess) {
        close();
      }
    }
  }

  private PolicyArtifact compile(String text) throws IOException, InterruptedException {
    start();
    if (used) {
      try {
        return exchange(text);
      } catch (IOException e) {
        // Earlier texts may have used up the CPU or memory limit, so retry in a new process.
        close();
        start();
      }
    }
    used = true;
    try {
      return exchange(text);
    } catch (IOException e) {
      try {
        return explainFailure(process, e);
      } finally {
        close();
      }
    }
  }

  private PolicyArtifact exchange(String text) throws IOException {
    CompletableFuture<Void> deadline = new CompletableFuture<>();
    deadline.thenRun(process.toHandle()::destroyForcibly);
    deadline.completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS);
    try {
      CompilerProcess.write(
          text.getBytes(StandardCharsets.UTF_8), new DataOutputStream(process.getOutputStream()));
      return PolicyArtifact.fromBytes(
          CompilerProcess.read(new DataInputStream(process.getInputStream())));
    } finally {
      deadline.cancel(false);
    }
  }

  /** Returns the rejection of a policy that exceeded a limit, or throws for any other failure. */
  private static PolicyArtifact explainFailure(Process process, IOException cause)
      throws IOException, InterruptedException {
    if (!(cause instanceof EOFException)) {
      throw cause;
    }
    int status = process.waitFor();
    if (status == EXIT_OUT_OF_MEMORY || status == EXIT_CPU_LIMIT) {
      return PolicyArtifact.rejected(
          1,
          "compiling this policy exceeds the compiler's '%s' limit; split it into smaller files and rules"
              .formatted(status == EXIT_CPU_LIMIT ? "CPU time" : "memory"));
    }
    String errors = new String(process.getErrorStream().readNBytes(300), StandardCharsets.UTF_8);
    String reason = Messages.printable(errors.lines().findFirst().orElse(""));
    throw new IOException(("exit status " + status + " " + reason).strip(), cause);
  }
}
