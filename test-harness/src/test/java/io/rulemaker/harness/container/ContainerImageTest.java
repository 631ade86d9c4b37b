package io.rulemaker.harness.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.PodmanService;
import io.rulemaker.harness.lab.GuestImage;
import io.rulemaker.transport.witness.WitnessAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the container image from the package that {@code ./package} built last, and runs it with
 * the commands of docs/how-to/install.md.
 */
@Tag("system")
class ContainerImageTest {
  private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
  private static final Path GUIDE = CHECKOUT.resolve("docs/how-to/install.md");
  private static final Path CONTAINERFILE =
      CHECKOUT.resolve("cli/dist/src/main/packaging/Containerfile");
  private static final String NODE_SECTION = "Run a node in a container";
  private static final String WITNESS_SECTION = "Run the witness in a container";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * A daemon, and a link in the data directory, which remains visible after the container exits.
   */
  private static final String CONFIGURATION =
      """
      property stonith-enabled=false
      primitive daemon ocf:heartbeat:anything params binfile=/bin/sleep cmdline_options=infinity \
        op monitor interval=1s
      primitive link ocf:heartbeat:symlink params link=/var/lib/rulemaker/link target=/etc/passwd
      """;

  private static PodmanService podman;

  /** Replaces the root directory of the host in the documented commands. */
  @TempDir private Path host;

  @BeforeAll
  static void buildImage() throws Exception {
    PodmanService.unmetRequirement().ifPresent(Assumptions::abort);
    Path packages = CHECKOUT.resolve(GuestImage.DEFAULT_PACKAGES);
    assumeTrue(Files.isDirectory(packages), "there is no package: run ./package --deb");
    podman = new PodmanService();
    podman.run(
        "podman build --network host --pull=never --build-arg BASE=%s -t rulemaker:VERSION -f '%s' '%s'"
            .formatted(PodmanService.BASE_IMAGE, CONTAINERFILE, packages));
  }

  @AfterEach
  void removeContainers() throws Exception {
    podman.run("podman rm --all --force --time 0");
  }

  @AfterAll
  static void stopPodman() throws IOException {
    if (podman != null) {
      podman.close();
    }
  }

  @Test
  void nodeStartsRecoversAndStopsResources() throws Exception {
    Path link = host.resolve("var/lib/rulemaker/link");
    for (String command : nodeCommands()) {
      podman.run(command);
    }
    await("node", "the service", () -> nodeOutput("rulemaker status").contains("Online"));

    Files.writeString(host.resolve("etc/rulemaker/test.crm"), CONFIGURATION);
    podman.run("podman exec node rulemaker configure load /etc/rulemaker/test.crm");
    await("node", "the link", () -> Files.isSymbolicLink(link));
    await("node", "the daemon", () -> !daemonPid().isEmpty());

    // Unless the first process of the container reaps the daemon, its agent reports it as running.
    await(
        "node",
        "the start",
        () -> nodeOutput("rulemaker status").matches("(?s).*daemon\\V*Started.*"));
    String killed = daemonPid();
    podman.run("podman exec node kill -KILL " + killed);
    await("node", "a new daemon", () -> !List.of("", killed).contains(daemonPid()));

    podman.run("podman stop node");
    assertFalse(Files.isSymbolicLink(link), "the node must stop its resources before it exits");
    assertEquals("0", podman.run("podman inspect --format '{{.State.ExitCode}}' node"));
  }

  @Test
  void witnessListensAndEnrollsCluster() throws Exception {
    String address = "127.0.0.1:" + FreePorts.one();
    List<String> node = nodeCommands();
    podman.run(node.get(0));
    podman.run(node.get(1));
    String key = podman.run(node.get(1).replaceFirst("cluster init .*", "cluster keys list --own"));

    for (String command : documentedCommands(WITNESS_SECTION)) {
      // Publishing a port would change the network interfaces and the firewall of this machine.
      podman.run(
          command
              .replace("-p 7820:7820", "--network host")
              .replace("witness run", "witness run --listen " + address)
              .replace("KEY", "'" + key + "'"));
    }

    await("witness", "its port", () -> log("witness").contains("Listening on " + address));
    String fingerprint =
        WitnessAddress.parse(address).lookUp((int) TIMEOUT.toMillis()).fingerprint();
    assertTrue(log("witness").contains(fingerprint), fingerprint);
    String enrolled = podman.run("podman exec witness sh -c 'cat /etc/rulemaker-witness/*'");
    assertTrue(enrolled.contains(key), enrolled);
  }

  /** Returns the commands for a node, with temporary directories and a loopback address. */
  private List<String> nodeCommands() throws IOException {
    String address = "127.0.0.1:" + FreePorts.one();
    String root = Matcher.quoteReplacement(" '" + host + "'");
    return documentedCommands(NODE_SECTION).stream()
        .map(command -> command.replaceAll(" (?=/\\S+/rulemaker)", root))
        .map(command -> command.replace("10.0.0.1", address))
        .toList();
  }

  /** Returns the first code block of a section, except for the command that loads the image. */
  private static List<String> documentedCommands(String heading) throws IOException {
    return Files.readAllLines(GUIDE).stream()
        .dropWhile(line -> !line.equals("## " + heading))
        .dropWhile(line -> !line.equals("```"))
        .skip(1)
        .takeWhile(line -> !line.equals("```"))
        .filter(line -> !line.startsWith("podman load"))
        .toList();
  }

  private static String daemonPid() throws Exception {
    return nodeOutput("pgrep --full --exact '/bin/sleep infinity'");
  }

  /** Returns the output of a command in the node's container, even if the command fails. */
  private static String nodeOutput(String command) throws Exception {
    return podman.run("podman exec node " + command + " || true");
  }

  private static String log(String container) throws Exception {
    return podman.run("podman logs " + container + " 2>&1");
  }

  private static void await(String container, String what, Callable<Boolean> condition)
      throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() > deadline) {
        fail("Timed out waiting for %s. Log of %s:\n%s".formatted(what, container, log(container)));
      }
      Thread.sleep(500);
    }
  }
}
