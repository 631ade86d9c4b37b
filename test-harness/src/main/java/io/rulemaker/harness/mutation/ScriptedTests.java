package io.rulemaker.harness.mutation;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.fixtures.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the JUnit test that a mutant names in a child JVM, from the classes of the last build. */
public final class ScriptedTests {
  /** The exit code of a failed test. It differs from that of a JVM that cannot run the test. */
  static final int TEST_FAILED = 10;

  /** The main class. It is a test class, because only tests depend on JUnit. */
  private static final String MAIN = "io.rulemaker.harness.mutation.JUnitMain";

  private static final String TEST_CLASSES = "target/test-classes";

  /** The file in which the build lists all test dependencies of the harness. */
  private static final String TEST_DEPENDENCIES = "target/broker-classpath";

  private static final long TIMEOUT_MINUTES = 5;

  private final Checkout checkout;

  public ScriptedTests(Checkout checkout) {
    this.checkout = checkout;
  }

  /** Fails unless the mutant's test exists and has been compiled. */
  public void requireCompiled(Mutant mutant) throws CommandFailure, IOException {
    for (Path file :
        List.of(
            classFile(checkout.testModule(mutant), mutant.testClass()),
            classFile(checkout.harnessModule(), MAIN),
            checkout.harnessModule().resolve(TEST_DEPENDENCIES))) {
      if (!Files.exists(file)) {
        throw new CommandFailure(
            ExitCodes.UNAVAILABLE,
            "The tests are not compiled: '%s' is missing. Run 'mvn -q -DskipTests package'."
                .formatted(file));
      }
    }
  }

  private static Path classFile(Path module, String className) {
    return module.resolve(TEST_CLASSES).resolve(className.replace('.', '/') + ".class");
  }

  /** Returns whether the test fails with the mutated classes. It must pass without them. */
  public boolean notices(Mutant mutant, Path classes)
      throws CommandFailure, IOException, InterruptedException {
    Path log = classes.resolve("test.log");
    if (!passes(mutant, List.of(), log)) {
      throw failure(mutant, "fails without the mutant", log);
    }
    return !passes(mutant, List.of(classes), log);
  }

  private boolean passes(Mutant mutant, List<Path> overrides, Path log)
      throws CommandFailure, IOException, InterruptedException {
    Path module = checkout.testModule(mutant);
    Process process =
        new ProcessBuilder(
                ChildJvm.command("-ea", "-cp", classPath(module, overrides), MAIN, mutant.test()))
            .directory(module.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
        throw failure(mutant, "timed out", log);
      }
    } finally {
      process.destroyForcibly();
    }
    return switch (process.exitValue()) {
      case ExitCodes.OK -> true;
      case TEST_FAILED -> false;
      default -> throw failure(mutant, "did not run; try 'mvn -q -DskipTests package'", log);
    };
  }

  private String classPath(Path module, List<Path> overrides) throws IOException {
    List<Path> entries = new ArrayList<>(overrides);
    entries.add(module.resolve(TEST_CLASSES));
    entries.addAll(MutantClassLoader.classPath());
    entries.add(checkout.harnessModule().resolve(TEST_CLASSES));
    String libraries = Files.readString(checkout.harnessModule().resolve(TEST_DEPENDENCIES));
    return Stream.concat(entries.stream().map(Path::toString), Stream.of(libraries.strip()))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static CommandFailure failure(Mutant mutant, String problem, Path log)
      throws IOException {
    return new CommandFailure(
        ExitCodes.UNAVAILABLE,
        "Cannot check mutant '%s': test %s %s.%n%s"
            .formatted(mutant.name(), mutant.test(), problem, Files.readString(log).strip()));
  }
}
