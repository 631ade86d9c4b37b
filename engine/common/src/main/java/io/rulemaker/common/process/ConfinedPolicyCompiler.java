package io.rulemaker.common.process;

import io.rulemaker.rules.check.Messages;
import io.rulemaker.rules.compiler.DiskCache;
import io.rulemaker.rules.compiler.PolicyArtifact;
import io.rulemaker.rules.compiler.PolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import java.io.BufferedOutputStream;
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
 * Compiles policies in a short-lived {@link ConfinedJvm}, because compiling DRL can run code. The
 * results are as untrusted as the policies; their classes are verified again when they are loaded.
 * Only one compiler process runs at a time.
 */
public final class ConfinedPolicyCompiler implements PolicyCompiler {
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

  /**
   * Creates a compiler. No process starts until there is something to compile.
   *
   * @param warnings receives each protection that is unavailable on this host, once
   */
  public ConfinedPolicyCompiler(Consumer<String> warnings) {
    this(CompilerProcess.class, CPU_LIMIT_SECONDS, warnings);
  }

  ConfinedPolicyCompiler(Class<?> main, int cpuLimitSeconds, Consumer<String> warnings) {
    this.main = main;
    this.cpuLimitSeconds = cpuLimitSeconds;
    this.warnings = warnings;
  }

  /** Makes this process compile all policies in confinement, and cache the results on disk. */
  public static void install(Consumer<String> warnings) {
    PolicyCompiler compiler = new ConfinedPolicyCompiler(warnings);
    Path cache = cacheDirectory().resolve("policies");
    // A user without a home directory has no cache.
    PolicyCompilers.use(cache.isAbsolute() ? new DiskCache(cache, compiler) : compiler);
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

  @Override
  public synchronized List<PolicyArtifact> compile(List<String> texts) {
    List<PolicyArtifact> artifacts = new ArrayList<>();
    try {
      while (artifacts.size() < texts.size()) {
        artifacts.addAll(compileSome(texts.subList(artifacts.size(), texts.size())));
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
    }
  }

  /** Compiles texts in one process until it fails. Returns at least the first text's artifact. */
  private List<PolicyArtifact> compileSome(List<String> texts)
      throws IOException, InterruptedException {
    ConfinedProcess started =
        new ConfinedJvm(main, HEAP_MB)
            .cpuLimitSeconds(cpuLimitSeconds)
            .options("-XX:TieredStopAtLevel=1", "-Xms64m")
            .start();
    Process process = started.process();
    started.gaps().stream()
        .filter(reportedGaps::add)
        .forEach(gap -> warnings.accept("The policy compiler is not fully confined. " + gap));
    CompletableFuture<Void> deadline =
        CompletableFuture.runAsync(
            process.toHandle()::destroyForcibly,
            CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    List<PolicyArtifact> artifacts = new ArrayList<>();
    try {
      exchange(process, texts, artifacts);
    } catch (IOException e) {
      // Reject a text only if it was the first in this process. Otherwise earlier texts may have
      // used up the CPU or memory limit, so the caller retries it in a new process.
      if (artifacts.isEmpty()) {
        artifacts.add(explainFailure(process, e));
      }
    } finally {
      deadline.cancel(false);
      process.destroyForcibly();
    }
    return artifacts;
  }

  private static void exchange(Process process, List<String> texts, List<PolicyArtifact> artifacts)
      throws IOException {
    DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(process.getOutputStream()));
    DataInputStream in = new DataInputStream(process.getInputStream());
    for (String text : texts) {
      CompilerProcess.write(text.getBytes(StandardCharsets.UTF_8), out);
      artifacts.add(PolicyArtifact.fromBytes(CompilerProcess.read(in)));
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
