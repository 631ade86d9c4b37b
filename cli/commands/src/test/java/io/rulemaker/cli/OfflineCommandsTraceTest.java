package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.node.ToolCommand;
import io.rulemaker.common.process.ConfinedPolicyCompiler;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.tools.common.LocalProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the offline commands on hostile files under strace, and checks what they start and write.
 */
@Tag("system")
@Timeout(900)
class OfflineCommandsTraceTest {
  private static final String STRACE = "/usr/bin/strace";

  /** The system calls that start a program, change a file or reach the network. */
  private static final String CALLS =
      "/^(execve(at)?|open(at2?)?|creat|(mkdir|mknod|unlink|link|symlink|rename)(at2?)?|truncate|connect)$";

  /** The launchers, the scheduler for "compare", pcs with its tools, and the two real agents. */
  private static final String EXPECTED_PROGRAMS =
      ".*/(java|jspawnhelper|chrt|setsid|crm_simulate|pcs|crm_resource|cibadmin|crm_diff"
          + "|sbin/fence_real|resource.d/test/Real)";

  /** An agent that tries to leave its confinement, using only what the shell has built in. */
  private static final String AGENT =
      """
      #!/bin/bash
      echo escaped > @/escaped
      read -r secret < @/private
      echo "<resource-agent name='real'><parameters><parameter name='${secret:-confined}' required='1'/></parameters></resource-agent>"
      """;

  private static final String CLUSTER =
      """
      node 1: n1
      node 2: n2
      primitive real ocf:test:Real params binary=@/sbin/poweroff
      primitive fence stonith:fence_real params pcmk_host_list="n1 n2" password_script=@/sbin/poweroff
      primitive power stonith:poweroff
      primitive daemon stonith:fence_virtd
      primitive up stonith:../sbin/poweroff
      primitive plugin stonith:external/../../../../..@/sbin/poweroff
      primitive type ocf:test:../../../sbin/poweroff
      primitive provider ocf:../../sbin:poweroff
      primitive script lsb:../..@/sbin/poweroff
      primitive unit systemd:poweroff
      alert page @/sbin/poweroff
      """;

  private static final String POLICY =
      """
      rule "escape" when then Runtime.getRuntime().exec( "@/sbin/poweroff" ); end
      """;

  private static final List<String> COMMANDS =
      List.of(
          "verify -x cluster.crm",
          "-f cluster.crm configure save xml out/cib.xml",
          "-f out/cib.xml configure primitive more stonith:poweroff --dry-run",
          "-f out/cib.xml configure primitive more ocf:test:Real",
          "-f out/cib.xml status",
          "simulate -x cluster.crm",
          "explain -x cluster.crm real",
          "survive -x cluster.crm",
          "compare out/cib.xml",
          "crm_verify --xml-file out/cib.xml",
          "crm_simulate --xml-file out/cib.xml --simulate",
          "crm_mon --xml-file out/cib.xml",
          "replay scenario.yaml",
          "explore -x cluster.crm --runs 1 --steps 1 --out out",
          "policy check hostile.drl",
          "policy test . --junit out/results.xml",
          "-f accepted.pcs configure show",
          "-f validation.pcs configure show",
          "verify -x poweroff.pcs");

  @TempDir Path directory;

  /** Runs all commands in one JVM, because each start is slow under strace. */
  public static void main(String[] arguments) {
    Console console = Console.standard();
    ConfinedPolicyCompiler.install(console::warn);
    for (String command : COMMANDS) {
      String[] words = command.split(" ");
      int exitCode =
          command.startsWith("crm_")
              ? ToolCommand.run(List.of(words), LocalProcess.current())
              : Main.run(words, console);
      console.line(command + " exited with " + exitCode);
    }
    console.flush();
    System.exit(0);
  }

  @Test
  void startOnlyRealAgentsAndWriteOnlyTheirResults() throws Exception {
    assumeTrue(Files.exists(Path.of(STRACE)), "strace is not installed");
    createFiles();

    String output = trace();

    assertEquals(COMMANDS.size(), output.split(" exited with ", -1).length - 1, output);
    assertFalse(output.matches("(?s).* exited with (64|70).*"), output);
    assertTrue(output.contains("'real' is missing parameter 'confined'"), output);
    assertTrue(output.contains("'fence' is missing parameter 'confined'"), output);
    assertTrue(output.contains("accepted.pcs configure show exited with 0"), output);
    assertFalse(output.contains("CANARY"), output);
    List<String> calls = Files.readAllLines(directory.resolve("trace"));
    assertTrue(calls.stream().anyMatch(call -> call.contains("/fence_real\"")));
    assertEquals(List.of(), calls.stream().filter(call -> !isExpected(call)).toList());
  }

  private boolean isExpected(String call) {
    List<String> paths =
        Pattern.compile("\"([^\"]*)\"").matcher(call).results().map(each -> each.group(1)).toList();
    if (paths.isEmpty() && call.matches(".* (resumed>|superseded by execve).*")) {
      return true; // An earlier line has the arguments.
    } else if (call.contains(" execve")) {
      // "test -e" finds out whether an agent is on a mount that hangs, without running it.
      return paths.get(0).matches(EXPECTED_PROGRAMS)
          || call.matches(".* execve\\(\"(/usr)?/bin/test\", \\[\"test\", \"-e\", .*");
    } else if (call.contains(" connect(")) {
      return call.contains("/nscd/");
    }
    String writable =
        "("
            + Pattern.quote(directory.toString())
            + "/(received/)?)?(out|tmp|cache)(/.*)?|/dev/(null|tty)|/proc/self/(oom_score_adj|coredump_filter)";
    return call.matches("\\d+ +open.*O_RDONLY(?!.*O_(CREAT|TRUNC)).*")
        || paths.stream().allMatch(path -> path.matches(writable));
  }

  private void createFiles() throws IOException {
    for (String program :
        List.of(
            "sbin/poweroff", "sbin/fence_virtd", "sbin/fence_real", "ocf/resource.d/test/Real")) {
      assertTrue(write(program, AGENT).toFile().setExecutable(true, false));
    }
    write("private", "CANARY\n");
    write("received/cluster.crm", CLUSTER);
    write("received/hostile.drl", POLICY);
    write("received/scenario.yaml", "cluster: cluster.crm\nsteps: [node-lost: n2]\n");
    write(
        "received/quote.yaml", "cluster: cluster.crm\npolicies: [../private]\nsteps: [wait: 1s]\n");
    write(
        "received/validation.pcs",
        "pcs resource create web nginx httpd=@/sbin/poweroff --agent-validation\n");
    write(
        "received/accepted.pcs",
        "pcs resource create web ocf:test:Real binary=@/sbin/poweroff --force\n");
    write("received/poweroff.pcs", "pcs stonith create power poweroff\n");
    for (String name : List.of("received/out", "tmp", "cache")) {
      Files.createDirectory(directory.resolve(name));
    }
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    return Files.writeString(directory.resolve(name), text.replace("@", directory.toString()));
  }

  /** Returns the output of all commands, and leaves their successful system calls in "trace". */
  private String trace() throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                STRACE,
                "-fqqz",
                "--seccomp-bpf",
                "--signal=none",
                "-s",
                "4096",
                "--trace=" + CALLS,
                "-o",
                directory + "/trace"));
    command.addAll(
        ChildJvm.command(
            "-cp",
            ChildJvm.testClassPath(),
            "-XX:-UsePerfData",
            "-Djava.io.tmpdir=" + directory + "/tmp",
            "-Djna.tmpdir=" + directory + "/tmp",
            OfflineCommandsTraceTest.class.getName()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder
        .environment()
        .putAll(
            Map.of(
                "RULEMAKER_FENCE_AGENTS", directory + "/sbin",
                "RULEMAKER_OCF_ROOT", directory + "/ocf",
                "XDG_CACHE_HOME", directory + "/cache"));
    Path output = directory.resolve("output");
    Process process =
        builder
            .directory(directory.resolve("received").toFile())
            .redirectOutput(output.toFile())
            .start();
    try {
      process.waitFor();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
    }
    return Files.readString(output);
  }
}
