package io.rulemaker.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.fixtures.Signals;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs {@code rulemaker demo} on a pseudo-terminal, as an unprivileged user. */
public final class TestDemo implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(6);

  private final Path home = Files.createTempDirectory(Path.of("/tmp"), "demo");
  private final Process terminal;
  private int awaitedLength;

  /** Starts the demo without waiting for it. */
  public TestDemo(String options) throws IOException {
    Files.createDirectory(home.resolve("tmp"));
    List<String> command = new ArrayList<>(List.of("env", "--default-signal", "SHELL=/bin/sh"));
    command.addAll(List.of("TMPDIR=" + home.resolve("tmp"), "XDG_CACHE_HOME=" + home));
    // The demo must ignore the cluster that its user normally works with.
    command.add("RULEMAKER_SERVER=https://127.0.0.1:1");
    String start = "echo $$ > pid; exec " + install() + " demo " + options;
    if (System.getProperty("user.name").equals("root")) {
      run("chown", "-R", "65534", home.toString());
      command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
    }
    command.addAll(List.of("script", "--quiet", "--return", "--command", start, "/dev/null"));
    terminal =
        new ProcessBuilder(command)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("output").toFile())
            .start();
  }

  /** Copies the program, which another user may be unable to read, and returns its launcher. */
  private Path install() throws IOException {
    List<String> copies = new ArrayList<>();
    for (String entry : ChildJvm.testClassPath().split(File.pathSeparator)) {
      if (new File(entry).exists() && !entry.matches(".*(test-classes|-tests\\.jar)")) {
        copies.add(home.resolve("lib" + copies.size()).toString());
        run("cp", "-RL", entry, copies.get(copies.size() - 1));
      }
    }
    List<String> java =
        ChildJvm.command(
            "-XX:-UsePerfData", "$RULEMAKER_JAVA_OPTS", "-cp", String.join(":", copies));
    String script =
        "#!/bin/sh\nexport RULEMAKER_LAUNCHER=$0\nexec "
            + String.join(" ", java)
            + " io.rulemaker.cli.Main \"$@\"\n";
    return Files.setPosixFilePermissions(
        Files.writeString(home.resolve("launcher"), script),
        PosixFilePermissions.fromString("rwx------"));
  }

  /** Runs a program, which must succeed, and returns its output. */
  static String run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.onExit().join().exitValue(), output);
    return output;
  }

  /** Sends keys to the terminal. Later calls of {@link #await} see only the output after them. */
  public void type(String keys) throws IOException {
    awaitedLength = output().length();
    terminal.getOutputStream().write(keys.getBytes(UTF_8));
    terminal.getOutputStream().flush();
  }

  /** Waits for output that matches a pattern, and returns its last group. */
  public String await(String pattern) throws Exception {
    Matcher matcher = Pattern.compile(pattern).matcher("");
    awaitThat(
        pattern,
        () -> {
          boolean alive = terminal.isAlive();
          boolean found = matcher.reset(output()).find(awaitedLength);
          assertTrue(found || alive, output());
          return found;
        });
    return matcher.group(matcher.groupCount());
  }

  void awaitThat(String description, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      assertTrue(System.nanoTime() < deadline, "Timed out: " + description + "\n" + output());
      Thread.sleep(200);
    }
  }

  private String output() throws IOException {
    return new String(Files.readAllBytes(home.resolve("output")), UTF_8);
  }

  /** Returns the entries of the demo's {@code TMPDIR}. */
  List<Path> temporaryFiles() throws IOException {
    try (Stream<Path> entries = Files.list(home.resolve("tmp"))) {
      return entries.toList();
    }
  }

  /** Changes the policy file in one step. */
  public void editPolicy(String sedScript) throws IOException {
    run("sed", "-i", sedScript, temporaryFiles().get(0).resolve(DemoFiles.POLICY).toString());
  }

  /** Returns the demo's processes whose command line contains a text. */
  List<ProcessHandle> processes(String text) {
    return ProcessHandle.allProcesses()
        .filter(each -> commandLine(each).contains(home + "/") && commandLine(each).contains(text))
        .toList();
  }

  private static String commandLine(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
    } catch (IOException e) {
      return ""; // The process has exited.
    }
  }

  void kill() throws Exception {
    Signals.send("KILL", Long.parseLong(Files.readString(home.resolve("pid")).strip()));
  }

  int awaitExit() throws Exception {
    awaitThat("the demo exits", () -> !terminal.isAlive());
    return terminal.exitValue();
  }

  @Override
  public void close() throws IOException {
    while (!processes("").isEmpty()) {
      processes("").forEach(ProcessHandle::destroyForcibly);
    }
    PrivateFiles.delete(home);
  }
}
