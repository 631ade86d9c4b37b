package io.rulemaker.harness.mutation;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles edited copies of source files against the class path of this JVM. */
public final class MutantCompiler implements AutoCloseable {
  private final Checkout checkout;
  private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
  private final StandardJavaFileManager fileManager;

  public MutantCompiler(Checkout checkout) throws CommandFailure {
    if (compiler == null) {
      throw new CommandFailure(
          ExitCodes.UNAVAILABLE, "This Java runtime has no compiler: set JAVA_HOME to a JDK.");
    }
    this.checkout = checkout;
    this.fileManager = compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);
  }

  /** Writes the classes that a mutant changes to a new directory. */
  public void compile(Mutant mutant, Path classes) throws CommandFailure, IOException {
    List<Path> files = new ArrayList<>();
    for (Map.Entry<String, String> source : checkout.apply(mutant).entrySet()) {
      Path file = classes.resolve(Checkout.sourceFile("main", source.getKey()));
      Files.createDirectories(file.getParent());
      files.add(Files.writeString(file, source.getValue()));
    }
    StringWriter errors = new StringWriter();
    List<String> options =
        List.of("-proc:none", "-nowarn", "-parameters", "-d", classes.toString());
    var units = fileManager.getJavaFileObjectsFromPaths(files);
    if (!compiler.getTask(errors, fileManager, null, options, null, units).call()) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT,
          "Mutant '%s' does not compile. Rebuild, or update it in test-harness/mutants.%n%s"
              .formatted(mutant.name(), errors.toString().strip()));
    }
  }

  @Override
  public void close() throws IOException {
    fileManager.close();
  }
}
