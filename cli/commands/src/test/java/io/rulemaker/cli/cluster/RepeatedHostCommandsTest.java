package io.rulemaker.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.cli.TestWitness;
import io.rulemaker.cli.cluster.TestHost.Run;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that automation can repeat the commands that set up a host. */
@Timeout(120)
class RepeatedHostCommandsTest {
  private static final String TWO = "demo s1=127.0.0.1 s2=127.0.0.2";
  private static final String INVITE = "invite --listen=127.0.0.1:0 --json ";

  @TempDir Path directory;
  private TestHost first;
  private TestHost second;

  @BeforeEach
  void hosts() {
    first = new TestHost(directory.resolve("first"));
    second = new TestHost(directory.resolve("second"));
  }

  private Run init(String arguments) {
    return first.cluster("init " + arguments + " --json --node=s1 --data=" + first.data());
  }

  /** Joins the second host with the JSON fields of an invitation, and returns its command. */
  private String join(String invited) throws IOException {
    Run invite = first.cluster(INVITE + invited);
    invite.awaitOutput("\n}");
    JsonNode issued = invite.json().at("/invitations/0");
    String join =
        "join --json %s %s"
            .formatted(issued.required("address").asText(), issued.required("code").asText());
    assertTrue(second.cluster(join).changed());
    assertTrue(invite.changed());
    return join;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TWO,
        "demo s1=127.0.0.1,127.1.0.1:7900",
        "demo s1 s2 --bootstrap=127.0.0.1:9092 --bus-property=sasl.jaas.config=x"
      })
  void secondInitChangesNothing(String arguments) throws IOException {
    assertTrue(init(arguments).changed());
    PublicNodeKey key = first.key();

    assertFalse(init(arguments).changed());
    assertEquals(key, first.key());
  }

  @Test
  void secondInitComparesWitnessWithoutContactingIt() throws IOException {
    String arguments;
    try (TestWitness witness = new TestWitness()) {
      arguments = TWO + " --witness=" + witness.address();
      init(arguments).succeeds();
    }

    assertFalse(init(arguments).changed());
    init(TWO + " --witness=127.0.0.9").fails(ExitCodes.EXISTS, "cluster witness add");
  }

  @ParameterizedTest
  @CsvSource({
    "shop s1=127.0.0.1 s2=127.0.0.2, the cluster name",
    "demo s1=127.0.0.1 s2=127.0.0.9, cluster links",
    "demo s1=127.0.0.1 s2=127.0.0.2 s3=127.0.0.3, cluster invite",
    "demo s1=127.0.0.1 s2=127.0.0.2 --witness=127.0.0.9, cluster witness add",
    "demo s1 s2 --bootstrap=127.0.0.1:9092, other transport settings"
  })
  void differentInitNamesTheDifference(String arguments, String message) {
    init(TWO).succeeds();

    init(arguments).fails(ExitCodes.EXISTS, message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "s2=127.0.0.2", "x1"})
  void secondInviteAndJoinChangeNothing(String invited) throws IOException {
    init(TWO).succeeds();
    String join = join(invited);
    PublicNodeKey key = second.key();

    Run invite = first.cluster(INVITE + "--for=1ms " + invited);

    assertFalse(invite.changed());
    assertEquals(key.node(), invite.json().at("/joined/0").asText());
    assertFalse(second.cluster(join).changed());
    assertEquals(key, second.key());
  }

  @Test
  void inviteWaitsOnlyForHostsWithoutValidKey() throws IOException {
    init(TWO + " s3=127.0.0.3").succeeds();
    join("s2");
    assertEquals(List.of("s3"), invited(""));
    assertEquals(List.of("s2"), invited("s2 --new-key"));

    first.cluster("keys revoke s2 --force").succeeds();

    assertEquals(List.of("s2", "s3"), invited(""));
  }

  private List<String> invited(String arguments) throws IOException {
    Run invite = first.cluster(INVITE + "--for=1ms " + arguments);
    invite.fails(ExitCodes.TIMEOUT, "expired");
    return invite.json().findValuesAsText("node");
  }

  @Test
  void destroyedHostDoesNotRememberItsJoin() throws IOException {
    init(TWO).succeeds();
    join("s2");

    second.cluster("destroy --yes").succeeds();

    try (Stream<Path> files = Files.list(second.config().getParent())) {
      assertEquals(List.of(), files.toList());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--name=Console.example.org", "--name=fd00::1 --name=192.0.2.1"})
  void secondCertificateChangesNothing(String names) throws IOException {
    init(TWO).succeeds();

    assertTrue(first.cluster("certificate --json " + names).changed());
    assertFalse(first.cluster("certificate --json " + names).changed());
  }

  @Test
  void secondEnrollmentOfKeyChangesNothing() throws IOException {
    init(TWO).succeeds();
    join("s2");
    String witness = "witness enroll --json --enrolled=" + directory.resolve("witness") + " ";

    assertTrue(Run.start(witness + first.key()).changed());
    assertFalse(Run.start(witness + first.key()).changed());
    assertTrue(Run.start(witness + second.key()).changed());
    assertFalse(first.cluster("keys enroll --json " + second.key()).changed());
  }
}
