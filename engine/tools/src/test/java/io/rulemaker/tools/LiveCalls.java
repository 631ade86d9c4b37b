package io.rulemaker.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.membership.Command;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.LiveCluster;
import io.rulemaker.tools.common.LocalProcess;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs tools against a fake cluster, as the agent of resource {@code st} on node n1. */
public final class LiveCalls implements LiveCluster {
  public final FakeCluster cluster = new FakeCluster();

  /** The exit code, and standard output followed by standard error. */
  public record Result(int code, String text) {}

  /** Runs a command line whose words are separated by spaces. */
  public Result run(String line) {
    List<String> words = List.of(line.split(" "));
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(text);
    LocalProcess process =
        new LocalProcess(
            Path.of("."),
            Map.of("OCF_RESOURCE_INSTANCE", "st"),
            InputStream.nullInputStream(),
            stream,
            stream);
    int code =
        Tools.run(new Invocation(words.get(0), words.subList(1, words.size()), process, this));
    return new Result(code, text.toString(StandardCharsets.UTF_8));
  }

  /** Runs a command line that must succeed, and returns its output. */
  public String output(String line) {
    Result result = run(line);
    assertEquals(0, result.code(), result.text());
    return result.text();
  }

  /** Runs a command line that must succeed, and returns the commands that it sent. */
  public List<Command> commands(String line) {
    cluster.receivedCommands.clear();
    output(line);
    return List.copyOf(cluster.receivedCommands);
  }

  @Override
  public Admin admin() {
    return new Admin(cluster, Caller.local());
  }

  @Override
  public String localNode() {
    return "n1";
  }
}
