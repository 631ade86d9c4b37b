package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cli.TestWitness;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.node.https.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that automation can repeat the commands that set up a running cluster. */
class RepeatedChangesTest extends LiveConnectionTest {
  @TempDir Path directory;

  private JsonNode json(String command) throws IOException {
    return new ObjectMapper().readTree(ok((command + " --json").split(" ")));
  }

  private void assertUnchanged(String command) throws IOException {
    cluster.receivedCommands.clear();
    assertFalse(json(command).required("changed").booleanValue(), output);
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @ParameterizedTest
  @ValueSource(strings = {"console enable", "user add ann", "user add ann --role=operator"})
  void secondRunChangesNothing(String command) throws IOException {
    assertTrue(json("cluster " + command).required("changed").booleanValue());

    assertUnchanged("cluster " + command);
  }

  @Test
  void secondUserAddPrintsNoToken() throws IOException {
    assertTrue(json("cluster user add ann").has("token"));

    assertFalse(json("cluster user add ann").has("token"));
    assertEquals("", ok("cluster", "user", "add", "ann"));
    assertTrue(errors.contains("keeps its token"), errors);
  }

  @Test
  void userAddComparesGivenTokenAndNeverPrintsIt() throws IOException {
    Path file = directory.resolve("token");
    String add = "cluster user add ann --new-token-file=" + file;
    SecretFile.write(file, "a".repeat(32));
    assertTrue(json(add).required("changed").booleanValue());
    assertFalse((output + errors + cluster.text()).contains("a".repeat(32)));

    assertUnchanged(add);
    assertTrue(refused(ExitCodes.EXISTS, (add + " --role=sender").split(" ")).contains("role"));
    SecretFile.write(file, "b".repeat(32));
    assertTrue(refused(ExitCodes.EXISTS, add.split(" ")).contains("another token"), errors);
  }

  @Test
  void linksReportsChangeOnlyForOtherAddresses() throws IOException {
    Members.first(cluster.members, Map.of("n1", List.of("127.0.0.1:7800")), false)
        .writeTo(cluster.cib);
    Path config = directory.resolve("node.yaml");
    Files.writeString(config, "node: n1\ncluster: demo\nmembers: {n1: '127.0.0.1:7800'}\n");
    String links = "cluster links --config=" + config;

    assertFalse(json(links + " n1=127.0.0.1").required("changed").booleanValue());
    assertTrue(json(links + " n1=127.0.0.9").required("changed").booleanValue());
  }

  @Test
  void secondWitnessAddChangesNothingEvenIfMemberIsDown() throws IOException {
    ok("configure", "node", "n4");
    cluster.members = List.of("n1", "n2", "n3", "n4");
    try (TestWitness witness = new TestWitness()) {
      String add = "cluster witness add " + witness.address();
      cluster.links.add(new PeerLink(PeerLink.WITNESS, 0, witness.address(), true, 0, ""));
      assertTrue(json(add).required("changed").booleanValue());

      assertUnchanged(add);
      cluster.members = List.of("n1", "n2", "n3");
      assertUnchanged(add);
    }
  }
}
