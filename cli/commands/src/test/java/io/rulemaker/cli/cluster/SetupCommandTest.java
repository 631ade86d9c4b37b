package io.rulemaker.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.TestInvitation;
import io.rulemaker.cli.cluster.TestHost.Run;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.https.SecretFile;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code cluster setup} without services. CloudInitLabTest runs it with them. */
@Timeout(120)
class SetupCommandTest {
  private static final String THREE = "demo s1=127.8.0.1 s2=127.8.0.2 s3=127.8.0.3";
  private static final String BRIEFLY = " --timeout=7s";
  private static final List<String> NAMES = List.of("s1", "s2", "s3");

  @TempDir Path directory;
  private Path secret;
  private int port;

  @BeforeEach
  void writeSecret() throws IOException {
    secret = directory.resolve("secret");
    SecretFile.write(secret, "0123456789abcdef".repeat(2) + "\n");
    port = FreePorts.one();
  }

  private TestHost host(String name) {
    return new TestHost(directory.resolve(name));
  }

  private Run setup(String name, String arguments) {
    return host(name)
        .cluster(
            "setup %s --node=%s --data=%s --port=%s --secret-file=%s"
                .formatted(arguments, name, host(name).data(), port, secret));
  }

  private List<Run> setupAll(String names, String arguments) {
    return Stream.of(names.split(" ")).map(name -> setup(name, arguments)).toList();
  }

  private void create() {
    setupAll("s1 s2 s3", THREE).forEach(Run::succeeds);
  }

  private void assertOneCluster() throws Exception {
    for (String name : NAMES) {
      KeyList list = host(name).keys().readList();
      assertEquals(
          List.of(host("s1").key(), host("s2").key(), host("s3").key()),
          list.stream().filter(EnrolledKey::isValid).map(EnrolledKey::key).toList());
      assertEquals(host(name).data(), NodeConfigReader.read(host(name).config()).data());
    }
  }

  private void assertBlank(String names) {
    for (String name : names.split(" ")) {
      assertFalse(Files.exists(host(name).config()) || Files.exists(host(name).keys().key()), name);
    }
  }

  @Tag("system")
  @ParameterizedTest
  @ValueSource(strings = {"s1 s2 s3", "s3 s2 s1"})
  void createsOneClusterInAnyOrder(String order) throws Exception {
    List<Run> runs = new ArrayList<>();
    for (String name : order.split(" ")) {
      assertBlank(order);
      runs.add(setup(name, THREE));
      runs.get(runs.size() - 1).awaitOutput("Waiting for the other hosts");
    }
    runs.forEach(Run::succeeds);

    assertOneCluster();
  }

  @Test
  void secondRunChangesNothingAndNeedsNoOtherHost() throws Exception {
    List<Boolean> created = new ArrayList<>();
    for (Run run : setupAll("s1 s2 s3", THREE + " --json")) {
      assertTrue(run.changed());
      created.add(run.json().get("created").booleanValue());
    }
    assertEquals(List.of(true, false, false), created);

    for (String name : NAMES) {
      assertFalse(setup(name, "demo s3=127.8.0.3:7800 s2=127.8.0.2 s1=127.8.0.1 --json").changed());
    }
    assertOneCluster();
  }

  @Tag("system")
  @ParameterizedTest
  @ValueSource(strings = {"s1", "s3", "s1 s2"})
  void wipedHostsCreateNoSecondCluster(String wiped) throws IOException {
    create();
    for (String name : wiped.split(" ")) {
      host(name).wipe();
    }

    List<Run> runs = setupAll(wiped, THREE + BRIEFLY);
    NAMES.stream().filter(it -> !wiped.contains(it)).forEach(it -> setup(it, THREE).succeeds());

    runs.forEach(run -> run.fails(ExitCodes.TIMEOUT, "--new-key"));
    assertBlank(wiped);
  }

  @Tag("system")
  @Test
  void invitationBringsBackWipedHost() throws Exception {
    create();
    host("s1").wipe();

    TestInvitation invitation = new TestInvitation(host("s2").config(), "s1");
    host("s1").cluster("join " + String.join(" ", invitation.arguments())).succeeds();

    assertEquals(host("s2").key().cluster(), host("s1").key().cluster());
    assertFalse(host("s1").cluster("setup " + THREE + " --json --secret-file=" + secret).changed());
  }

  @Tag("system")
  @Test
  void hostWithRemainsOfClusterIsNotBlank() throws IOException {
    create();
    Files.delete(host("s1").keys().key());
    setup("s1", THREE).fails(ExitCodes.EXISTS, "node.key' is missing");
    Files.delete(host("s1").config());
    setup("s1", THREE).fails(ExitCodes.EXISTS, "cib' exists");
    Files.delete(host("s2").config());
    setup("s2", THREE).fails(ExitCodes.EXISTS, "node.key' exists");
  }

  private void learnRemovalOfS3(String name) throws IOException {
    Members remaining = Members.first(NAMES, Map.of(), false).without("s3");
    host(name).keys().update(list -> list.revokeRemoved(remaining));
  }

  @Tag("system")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void listeningMemberEnrollsNoNameAgain(boolean removed) throws IOException {
    create();
    if (removed) {
      learnRemovalOfS3("s1");
    }
    host("s3").wipe();
    KeyList before = host("s1").keys().readList();

    List<Run> runs = setupAll("s1 s3", THREE + " s4=127.8.0.4" + BRIEFLY);

    runs.get(0).fails(ExitCodes.TIMEOUT, "waiting for s4 to join");
    runs.get(1).awaitOutput("s1: 's3' has joined before");
    runs.get(1).fails(ExitCodes.TIMEOUT, "nothing was changed");
    assertEquals(before, host("s1").keys().readList());
    assertBlank("s3");
  }

  @Tag("system")
  @Test
  void removedHostIsReportedAndNotAwaited() throws IOException {
    create();
    learnRemovalOfS3("s1");
    learnRemovalOfS3("s3");

    Run member = setup("s1", THREE + " --json");

    assertFalse(member.changed());
    assertTrue(member.json().at("/warnings/0").asText().startsWith("'s3' was removed"));
    setup("s3", THREE).fails(ExitCodes.DENIED, "This host was removed");
  }

  @Tag("system")
  @ParameterizedTest
  @ValueSource(strings = {"s3#2-=", "s3#3=", "s4#3="})
  void hostRecognizesItsRemovalInTheStoredMembers(String third) throws CommandFailure {
    create();
    MemberDocument stored = ClusterFiles.initialDocument("demo", NAMES, Map.of());
    Members.parse("next=4 s1#0= s2#1= " + third).orElseThrow().writeTo(stored.cib());
    ClusterFiles.storeInitialDocument(host("s3").data(), stored);

    setup("s3", THREE).fails(ExitCodes.DENIED, "This host was removed");
  }

  @Tag("system")
  @Test
  void enrollmentByOutdatedMemberDoesNotUndoRemoval() throws IOException {
    create();
    learnRemovalOfS3("s2");
    String withoutS3 = host("s1").keys().readList().text().replaceAll(".*:s3:.*\n", "");
    Files.writeString(host("s1").keys().list(), withoutS3);
    host("s3").wipe();

    setupAll("s1 s3", THREE).forEach(Run::succeeds);

    KeyList merged = host("s1").keys().readList().merge(host("s2").keys().readList().stream());
    assertEquals(EnrolledKey.State.REMOVED, merged.find("s3").orElseThrow().state());
  }

  @Tag("system")
  @ParameterizedTest
  @CsvSource({
    "demo s1=127.8.0.1 s2=127.8.0.2, f",
    "shop s1=127.8.0.1 s2=127.8.0.2, 0",
    "demo s1=127.8.0.1 s2=127.8.0.2 s3=127.8.0.3, 0"
  })
  void hostsThatDisagreeCreateNothing(String arguments, String digit) throws IOException {
    SecretFile.write(secret, "0".repeat(32));
    Run first = setup("s1", "demo s1=127.8.0.1 s2=127.8.0.2" + BRIEFLY);
    secret = directory.resolve("other");
    SecretFile.write(secret, digit.repeat(32));

    Run second = setup("s2", arguments + BRIEFLY);

    second.awaitOutput("s1: it has another secret, cluster name or member list");
    second.fails(ExitCodes.TIMEOUT, "nothing was changed");
    first.fails(ExitCodes.TIMEOUT, "s2: it has not asked to join");
    assertBlank("s1 s2");
  }

  @Tag("system")
  @ParameterizedTest
  @ValueSource(strings = {"s1", "s2"})
  void hostThatGaveUpCanTryAgain(String impatient) throws Exception {
    Run patient = setup(impatient.equals("s1") ? "s2" : "s1", THREE);
    setup(impatient, THREE + BRIEFLY).fails(ExitCodes.TIMEOUT, "s3");

    setupAll("s3 " + impatient, THREE).forEach(Run::succeeds);

    patient.succeeds();
    assertOneCluster();
  }

  @Test
  void joinsClusterThatInitCreatedOnAnotherHostThanTheFirst() throws IOException {
    String two = "demo s1=127.8.0.1 s2=127.8.0.2";
    host("s2").cluster("init " + two + " --node=s2 --data=" + host("s2").data()).succeeds();
    String id = host("s2").key().cluster();

    for (Run run : setupAll("s1 s2", two + " --json")) {
      assertTrue(run.changed());
    }

    assertEquals(id, host("s1").key().cluster());
  }

  @Tag("system")
  @Test
  void rejectsSettingsThatContradictTheCluster() {
    create();

    setup("s2", THREE.replace("demo", "shop")).fails(ExitCodes.EXISTS, "'demo', not 'shop'");
    setup("s2", THREE.replace("0.3", "0.9")).fails(ExitCodes.EXISTS, "cluster links");
    Run shorter = setup("s2", THREE.replace("s3=127.8.0.3", "")).succeeds();
    assertTrue(shorter.err().toString().contains("'s3' is not listed"), shorter::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "demo s1=127.8.0.1 s2=127.8.0.2 s2=127.8.0.3, is listed twice",
    "demo s1=127.8.0.1, at least two members",
    "demo s2=127.8.0.2 s3=127.8.0.3, 's1'' is not one of the members'",
    "demo s1=203.0.113.1 s2=127.8.0.2, is not an address of this host"
  })
  void rejectsUnusableMemberList(String arguments, String message) {
    setup("s1", arguments).fails(ExitCodes.USAGE, message);
    assertBlank("s1");
  }
}
