package io.rulemaker.tools.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.common.TerminalText;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The caller of a tool that runs in the caller's own process.
 *
 * @param directory the working directory
 */
public record LocalProcess(
    Path directory,
    Map<String, String> environment,
    InputStream in,
    PrintStream out,
    PrintStream err)
    implements CallingProcess {

  /** Returns the process of this JVM. */
  public static LocalProcess current() {
    return new LocalProcess(
        Path.of("").toAbsolutePath(), System.getenv(), System.in, System.out, System.err);
  }

  @Override
  public Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }

  @Override
  public byte[] readFile(String path) throws IOException {
    try (InputStream file = Files.newInputStream(directory.resolve(path))) {
      return file.readAllBytes();
    }
  }

  @Override
  public byte[] readStandardInput() throws IOException {
    return in.readAllBytes();
  }

  @Override
  public void writeFile(String path, byte[] content) throws IOException {
    Files.write(directory.resolve(path), content);
  }

  @Override
  public void print(String text) {
    out.writeBytes(text.getBytes(UTF_8));
    out.flush();
  }

  @Override
  public void printError(String text) {
    err.writeBytes(TerminalText.printable(text).getBytes(UTF_8));
    err.flush();
  }

  @Override
  public Path requireOwnProcess() {
    return directory;
  }
}
