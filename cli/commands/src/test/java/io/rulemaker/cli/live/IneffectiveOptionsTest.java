package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.command.ExitCodes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verifies that a command fails, and does nothing, if it would have to ignore an option. */
class IneffectiveOptionsTest extends LiveConnectionTest {
  private static final String INIT = "cluster init c a=10.0.0.1 --node=a --data=DIR/data";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "simulate -L -x DIR/cib.xml, --xml-file and --live cannot be combined",
    "simulate -L -p, --xml-pipe and --live cannot be combined",
    "simulate -P DIR -f n1, --profile and --node-fail cannot be combined",
    "simulate -L -N 2, --repeat applies only with --profile",
    "resource list --services --devices, --services and --devices cannot be combined",
    "resource list --ids --devices, --ids and --devices cannot be combined",
    "resource where web --here --on n2, --here and --on cannot be combined",
    "status --simple --watch, --watch applies only without --simple",
    "status --simple -A, --show-attrs applies only without --simple",
    "cluster links --dry-run, --dry-run applies only with new addresses",
    INIT + " --bus-property a=b, --bus-property applies only with --bootstrap",
    INIT + " --bootstrap k:9092 --force, --force applies only without --bootstrap",
    INIT + " --replication 1, --replication applies only with --bootstrap"
  })
  void rejectsOptionThatWouldHaveNoEffect(String command, String error) {
    String line = command + (command.startsWith("cluster") ? " --config=DIR/node.yaml" : "");
    refused(ExitCodes.USAGE, line.replace("DIR", directory.toString()).split(" "));
    assertTrue(errors.contains(error), errors);
    assertEquals("", output);
    assertFalse(Files.exists(directory.resolve("node.yaml")));
  }
}
