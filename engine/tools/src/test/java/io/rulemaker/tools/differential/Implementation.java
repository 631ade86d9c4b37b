package io.rulemaker.tools.differential;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.tools.Tools;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.LiveCluster;
import io.rulemaker.tools.common.LocalProcess;
import io.rulemaker.tools.differential.Outcome.Result;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs a case with the installed Pacemaker tools, or with ours in this JVM. */
enum Implementation {
  PACEMAKER {
    @Override
    Result run(Step step, Path directory, Map<String, String> environment, byte[] input)
        throws IOException, InterruptedException {
      Path in = Files.write(directory.resolveSibling("in"), input);
      Path out = directory.resolveSibling("out");
      Path err = directory.resolveSibling("err");
      List<String> command = new ArrayList<>(step.words());
      command.add(0, "/usr/bin/env"); // XML results repeat the name by which a tool was called.
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectInput(in.toFile())
              .redirectOutput(out.toFile())
              .redirectError(err.toFile());
      builder.environment().clear();
      builder.environment().putAll(environment);
      Process process = builder.start();
      if (!process.waitFor(1, TimeUnit.MINUTES)) {
        process.destroyForcibly();
        throw new AssertionError("Did not exit: " + command);
      }
      return new Result(process.exitValue(), text(out), text(err));
    }
  },

  RULEMAKER {
    @Override
    Result run(Step step, Path directory, Map<String, String> environment, byte[] input) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      ByteArrayOutputStream err = new ByteArrayOutputStream();
      LocalProcess process =
          new LocalProcess(
              directory,
              environment,
              new ByteArrayInputStream(input),
              new PrintStream(out),
              new PrintStream(err));
      int code = Tools.run(new Invocation(step.tool(), step.arguments(), process, new NoCluster()));
      return new Result(code, out.toString(UTF_8), err.toString(UTF_8));
    }
  };

  abstract Result run(Step step, Path directory, Map<String, String> environment, byte[] input)
      throws IOException, InterruptedException;

  static Path program(String tool) {
    return Path.of("/usr/sbin", tool);
  }

  /** Runs a case in a new subdirectory of the given directory. */
  Outcome run(Case test, Path scratch) throws IOException, InterruptedException {
    Path directory = Files.createDirectories(scratch.resolve(name()).resolve("work"));
    for (Path file : test.files()) {
      boolean isCib = file == test.files().get(0);
      Files.copy(file, directory.resolve(isCib ? "cib.xml" : file.getFileName().toString()));
    }
    List<Result> results = new ArrayList<>();
    for (Step step : test.steps()) {
      byte[] input =
          step.input() == null ? new byte[0] : Files.readAllBytes(directory.resolve(step.input()));
      Result result = run(step, directory, environment(step), input);
      if (step.output() != null) {
        Files.writeString(directory.resolve(step.output()), result.out());
      }
      results.add(result);
    }
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> list = Files.list(directory)) {
      for (Path file : list.toList()) {
        files.put(file.getFileName().toString(), text(file));
      }
    }
    return new Outcome(results, files);
  }

  private static Map<String, String> environment(Step step) {
    Map<String, String> environment = new HashMap<>();
    environment.put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    environment.put("LC_ALL", "C.UTF-8");
    environment.put("CIB_file", "cib.xml");
    environment.put("CIB_shadow_dir", ".");
    environment.putAll(step.environment());
    environment.values().removeIf(String::isEmpty);
    return environment;
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), UTF_8);
  }

  private static final class NoCluster implements LiveCluster {
    @Override
    public Admin admin() {
      throw AdminException.Kind.UNREACHABLE.exception("The node service is not running.");
    }

    @Override
    public String localNode() {
      try {
        return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }
  }
}
