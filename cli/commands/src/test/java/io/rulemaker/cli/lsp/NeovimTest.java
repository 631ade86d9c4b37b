package io.rulemaker.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.Main;
import io.rulemaker.fixtures.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Edits a policy in a real Neovim, which has the configuration from the guide. */
@Tag("system")
@Timeout(180)
class NeovimTest {
  @TempDir Path directory;

  @Test
  void showsErrorAppliesFixCompletesFieldAndShowsDocumentation() throws Exception {
    String guide = Files.readString(Path.of("../../docs/how-to/set-up-an-editor.md"));
    Files.writeString(directory.resolve("init.lua"), guide.split("```lua")[1].split("```")[0]);
    List<String> java = ChildJvm.command("-cp", ChildJvm.testClassPath(), Main.class.getName());
    Path launcher = directory.resolve("rulemaker");
    String wrapper = "#!/bin/sh\ncd '%s' && exec '%s' \"$@\"\n";
    Files.writeString(
        launcher, wrapper.formatted(Path.of("").toAbsolutePath(), String.join("' '", java)));
    assertTrue(launcher.toFile().setExecutable(true));
    String policy =
        """
        rule "avoid n1"
        when
            ClusterNode( $n : name, onlin )
        then
            insertLogical( new NodeBan( "db", $n, "" ) );
        end
        """;
    Path file = Files.writeString(directory.resolve("site.drl"), policy);
    Path script = Path.of("src/test/resources/io/rulemaker/cli/lsp/session.lua").toAbsolutePath();
    ProcessBuilder neovim =
        new ProcessBuilder(
                "nvim",
                "--headless",
                "-n",
                "-i",
                "NONE",
                "-u",
                "init.lua",
                "site.drl",
                "-S",
                script.toString())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile());
    neovim.environment().put("PATH", directory + ":" + System.getenv("PATH"));
    neovim.environment().put("HOME", directory.toString());

    Process process = neovim.start();
    try {
      process.getOutputStream().close();
      int exitCode = process.waitFor();
      assertEquals(0, exitCode, Files.readString(directory.resolve("output")));
    } finally {
      process.destroyForcibly();
    }

    assertEquals(policy.replace("onlin", "online, standby"), Files.readString(file));
  }
}
