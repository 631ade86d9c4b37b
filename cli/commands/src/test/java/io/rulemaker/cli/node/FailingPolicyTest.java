package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests failing custom policies in a running service with real resource agents. */
@Timeout(400)
@Tag("system")
class FailingPolicyTest {
  private static final String BAN =
      """
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;
      rule "%1$s must not run" when ConfiguredResource( id == "%1$s" )
      then insertLogical( new NodeBan( "%1$s", "", "not licensed" ) ); end
      """;

  /** Bans job, and fails if the attribute free-memory is not an integer. */
  private static final String FRAGILE =
      BAN.formatted("job")
          + """
          rule "prefer free memory" when NodeAttribute( $n : node, name == "free-memory", $mb : value )
          then insertLogical( new LocationScore( "job", $n, Integer.parseInt( $mb ), "memory" ) ); end
          """;

  @TempDir Path directory;
  private TestNode node;
  private Path localFile;

  @BeforeEach
  void start() throws Exception {
    assumeTrue(Files.isExecutable(DummyResource.AGENT), "resource-agents is not installed");
    node = new TestNode("p1", directory);
    localFile = Files.writeString(node.initAlone().resolve("local.drl"), BAN.formatted("batch"));
    node.start();
    await("the node leads", state -> true);
  }

  @AfterEach
  void tearDown() throws InterruptedException {
    if (node != null && node.runs()) {
      node.kill();
    }
  }

  /** Waits until the cluster is idle and satisfies a condition. */
  private void await(String what, Predicate<Reply.State> condition) throws Exception {
    for (int i = 0; i < 2_400; i++) {
      assertTrue(node.runs(), node::logged);
      Reply.State state = node.state();
      if (state != null && state.leader() != null && state.settled() && condition.test(state)) {
        return;
      }
      Thread.sleep(50);
    }
    throw new AssertionError("Timed out waiting until " + what + "\n" + node.diagnostics());
  }

  private void awaitDisabled(String... files) throws Exception {
    await(
        "the disabled policies are " + List.of(files),
        state ->
            PolicyRecord.of(state.cib()).disabled().stream()
                .map(DisabledPolicy::file)
                .toList()
                .equals(List.of(files)));
  }

  private String run(String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--socket", node.socket().toString()));
    return node.run(all.toArray(String[]::new));
  }

  private void setFreeMemory(String value) throws IOException {
    Event event = new Event.AttributeChanged("p1", "free-memory", value);
    assertEquals(Reply.Done.class, node.ask(new Command.SubmitEvent(event)).getClass());
  }

  private boolean isRunning(String resource) {
    return Files.exists(directory.resolve(resource));
  }

  @Test
  void disabledPolicyKeepsItsBansUntilRolledBack() throws Exception {
    String fragile = Files.writeString(directory.resolve("fragile.drl"), FRAGILE).toString();
    run("property", "set", "stonith-enabled=false");
    run("policy", "load", fragile);
    for (String id : List.of("job", "batch", "free")) {
      run(
          "configure",
          "primitive",
          id,
          "ocf:heartbeat:Dummy",
          "params",
          "state=" + directory.resolve(id));
    }
    await("the resource without a ban runs", state -> isRunning("free"));

    setFreeMemory("7.5G");
    awaitDisabled("fragile.drl");
    await("only the other file is active", state -> state.policies().size() == 1);
    assertEquals(localFile.toString(), node.state().policies().get(0).file());
    for (String output :
        List.of(run("status"), run("policy", "list"), run("explain", "--live", "job"))) {
      assertTrue(output.contains("fragile.drl is disabled"), output);
      assertTrue(output.contains("fragile.drl:6: rule 'prefer free memory'"), output);
      assertTrue(output.contains("7.5G") && output.contains("policy enable fragile.drl"), output);
    }

    setFreeMemory("7500");
    run("policy", "load", fragile);
    awaitDisabled();
    setFreeMemory("7.5G");
    awaitDisabled("fragile.drl");

    node.terminate();
    assertEquals(0, node.awaitShutdown(), node::logged);
    assertFalse(isRunning("free"));
    Files.setPosixFilePermissions(localFile, PosixFilePermissions.fromString("rw-rw-rw-"));
    node.start();
    await("the resource without a ban runs again", state -> isRunning("free"));
    awaitDisabled("fragile.drl", localFile.toString());
    assertTrue(run("status").contains("make it writable only by root"));
    assertFalse(isRunning("job") || isRunning("batch"), node::logged);

    run("configure", "undo", "--policies");
    await("the ban is lifted", state -> isRunning("job"));
    Files.setPosixFilePermissions(localFile, PosixFilePermissions.fromString("rw-r--r--"));
    awaitDisabled();
    assertFalse(isRunning("batch"));
  }
}
