package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses strace to verify that the program syncs the files it writes to disk. */
@Tag("system")
class DurableWritesTest {
  private static final String STRACE = "/usr/bin/strace";

  @TempDir Path directory;

  @Test
  void clusterInitSyncsEveryFileAndItsDirectory() throws IOException, InterruptedException {
    assumeTrue(Files.exists(Path.of(STRACE)), "strace is not installed");
    Path root = directory.toRealPath();
    String calls =
        trace("cluster init demo n1=127.0.0.1 --node n1 --config etc/node.yaml --data data");

    assertDurable(calls, root.resolve("etc/node.yaml"));
    assertDurable(calls, root.resolve("etc/node.key"));
    assertDurable(calls, root.resolve("data/cib/cib-1-0.xml"));
    assertTrue(calls.contains("<" + root.resolve("data") + ">"), calls);
  }

  private static void assertDurable(String calls, Path file) {
    String sequence =
        "fsync\\(\\d+<([^>]+)>.*\\n.*rename.*\"\\1\".*\"%s\".*\\n.*fsync\\(\\d+<%s>"
            .formatted(Pattern.quote(file.toString()), Pattern.quote(file.getParent().toString()));
    assertTrue(Pattern.compile(sequence).matcher(calls).find(), file + " in:\n" + calls);
  }

  private String trace(String arguments) throws IOException, InterruptedException {
    Path trace = directory.resolve("trace");
    Path log = directory.resolve("log");
    List<String> command = new ArrayList<>(List.of(STRACE, "-o", trace.toString()));
    command.addAll(List.of("-fyqq", "--seccomp-bpf", "--signal=none", "--trace=/fsync|rename"));
    command.addAll(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName()));
    command.addAll(List.of(arguments.split(" ")));
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    int exitCode = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();
    assertEquals(0, exitCode, Files.readString(log));
    return Files.readString(trace);
  }
}
