package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which program {@code compare} accepts as Pacemaker's scheduler. */
class CompareCommandTest {
  @TempDir Path directory;

  @Test
  void refusesToUseWrapperScriptAsPacemakersCrmSimulate() throws IOException {
    Path called = directory.resolve("called");
    ChildCommand.script(directory.resolve("crm_simulate"), ": > '" + called + "'");
    Path input = Files.writeString(directory.resolve("input.xml"), FakeCluster.DOCUMENT);

    ChildCommand compare =
        ChildCommand.run(Map.of("PATH", directory.toString()), "compare", input.toString());

    assertFalse(Files.exists(called), compare.output());
    assertEquals(ExitCodes.NO_SUCH_THING, compare.exitCode(), compare.output());
    assertTrue(compare.output().contains("pacemaker-cli-utils"), compare.output());
  }
}
