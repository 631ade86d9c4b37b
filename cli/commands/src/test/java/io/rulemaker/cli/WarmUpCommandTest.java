package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.rules.compiler.PolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher ignores a failed warm-up, which would only show as a slower start. */
@Tag("system")
class WarmUpCommandTest {
  @Test
  void offlineSamplesPassAndTheJarLosesItsSignature(@TempDir Path directory) throws IOException {
    Path jar = directory.resolve("signed.jar");
    try (JarOutputStream content = new JarOutputStream(Files.newOutputStream(jar))) {
      for (String name : new String[] {"META-INF/A.SF", "META-INF/A.RSA", "A.class"}) {
        content.putNextEntry(new JarEntry(name));
      }
    }
    StringWriter out = new StringWriter();
    Console console = new Console(new PrintWriter(out), new PrintWriter(out));
    PolicyCompiler compiler = PolicyCompilers.current();
    try {
      String[] arguments = {"warm-up", "--offline", "--unsign", jar.toString()};
      assertEquals(ExitCodes.OK, Main.run(arguments, console), out::toString);
    } finally {
      PolicyCompilers.use(compiler);
    }
    try (JarFile content = new JarFile(jar.toFile())) {
      assertEquals(
          Set.of("A.class", JarFile.MANIFEST_NAME),
          content.stream().map(JarEntry::getName).collect(Collectors.toSet()));
    }
  }
}
