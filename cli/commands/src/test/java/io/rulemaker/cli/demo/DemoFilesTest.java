package io.rulemaker.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.process.ConfinedProgram;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class DemoFilesTest {
  /** A preview runs them in confinement, which changes the user if the demo runs as root. */
  @Test
  void confinedAgentsPrintTheirMetadata() throws Exception {
    DemoFiles files = new DemoFiles();
    try {
      files.populate(null);
      for (String call :
          List.of(
              "fence_demo -o metadata",
              "ocf/resource.d/demo/web meta-data",
              "ocf/resource.d/demo/db meta-data")) {
        try (ConfinedProgram confinement = new ConfinedProgram(List.of(files.file("")))) {
          List<String> command = new ArrayList<>(confinement.wrapper());
          command.addAll(List.of(files.file(call).toString().split(" ", -1)));
          Process agent = new ProcessBuilder(command).redirectErrorStream(true).start();
          String output = new String(agent.getInputStream().readAllBytes(), UTF_8);
          assertTrue(output.contains("</resource-agent>"), output);
        }
      }
    } finally {
      PrivateFiles.delete(files.file(""));
    }
  }
}
