package io.rulemaker.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests agents that call a tool by its absolute path. */
class AgentCommandTest {
  @TempDir Path directory;

  @BeforeEach
  void installTool() throws IOException {
    program("crm_example", "#!/bin/sh\necho \"tool $*\"\n");
  }

  private Path program(String name, String text) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(directory.resolve(name), text),
        PosixFilePermissions.fromString("rwx------"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"#!/bin/sh", "#!/bin/bash -u", "#!/usr/bin/env bash"})
  void redirectsOnlyTheToolAndKeepsArgumentsAndExitCode(String shell) throws Exception {
    Path agent =
        program(
            "Agent",
            shell
                + """

                TOOL=/usr/sbin/crm_example
                "$TOOL" "${0##*/}" $# "$1"
                echo /usr/sbin/crm_example.old /opt/usr/sbin/crm_example /usr/sbin/other
                exit 7
                """);

    Process process =
        new ProcessBuilder(AgentCommand.of(agent, "monitor", directory.toString())).start();

    assertEquals(
        "tool Agent 1 monitor\n/usr/sbin/crm_example.old /opt/usr/sbin/crm_example /usr/sbin/other\n",
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    assertEquals(7, process.waitFor());
  }

  @Test
  void runsOtherAgentsDirectly() throws IOException {
    for (String text :
        List.of("#!/bin/sh\n/usr/sbin/other\n", "#!/usr/bin/perl\n# /usr/sbin/crm_example\n")) {
      Path agent = program("Agent", text);
      assertEquals(
          List.of(agent.toString(), "stop"), AgentCommand.of(agent, "stop", directory.toString()));
    }
  }
}
