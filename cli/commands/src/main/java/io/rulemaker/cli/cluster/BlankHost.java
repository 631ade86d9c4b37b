package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import com.google.common.util.concurrent.Uninterruptibles;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.jgroups.RunningMembers;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Runs {@code cluster setup} on a host that is in no cluster. It asks all listed hosts to admit it.
 * The founder also listens, and creates the cluster if the {@link RollCall} proves that there is
 * none. Silence proves nothing, because this host may have been wiped. The roll call covers only
 * the listed hosts, so each host first listens for the members of a cluster that includes it.
 */
final class BlankHost {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  /** How long a host that is already on the member list waits for a member to enroll it. */
  private static final Duration KNOWN_HOST_TIMEOUT = Duration.ofSeconds(30);

  private static final String IF_WIPED =
      "If '%1$s' was a member before, the secret cannot enroll it again: run 'rulemaker cluster"
          + " invite %1$s --new-key' on a member, with the address if it was removed.";

  private final ClusterCommand cluster;
  private final SetupPlan plan;
  private final NodeConfig config;
  private final Output output;
  private final KeyPair keys = Certificates.newKeyPair();

  /** Why each other host has not admitted this one. */
  private final Map<String, String> obstacles = new TreeMap<>();

  BlankHost(ClusterCommand cluster, SetupPlan plan, Output output) {
    this.cluster = cluster;
    this.plan = plan;
    this.config = plan.settings().config();
    this.output = output;
  }

  /** Waits until this host is a member, and returns whether it has created the cluster. */
  boolean setUp() throws CommandFailure, IOException {
    requireUsableAddresses();
    requireWritable();
    requireBlank();
    Optional<String> caller = callingMember();
    if (caller.isPresent()) {
      joinClusterOf(caller.get());
      return false;
    }
    output.progress("Waiting for the other hosts to run this command.");
    boolean founder = plan.node().equals(plan.founder());
    try (SetupServer server = founder ? SetupServer.ofFounder(plan, output) : null) {
      while (!plan.isOverdue()) {
        for (String other : plan.others()) {
          requireBlank();
          if (founder && createIfAllAreBlank(server)) {
            return true;
          } else if (joinThrough(other)) {
            return false;
          }
        }
        Uninterruptibles.sleepUninterruptibly(RETRY_INTERVAL);
      }
      throw timeout(server);
    }
  }

  private Optional<String> callingMember() {
    try {
      return RunningMembers.awaitCaller(
          config.addresses().stream().map(address -> HostPort.parse(address).resolve()).toList());
    } catch (IOException e) {
      throw UNAVAILABLE.exception(
          e, "Cannot listen on %s: %s.", String.join(" and ", config.addresses()), e.getMessage());
    }
  }

  /**
   * Handles a host that a running cluster counts as a member. It may never have been enrolled. If
   * the caller is not listed, it must not even ask, because that could complete a roll call.
   */
  private void joinClusterOf(String caller) throws CommandFailure {
    long endNanos = System.nanoTime() + KNOWN_HOST_TIMEOUT.toNanos();
    while (plan.others().contains(caller)
        && !plan.isOverdue()
        && System.nanoTime() - endNanos < 0) {
      for (String other : plan.others()) {
        requireBlank();
        if (joinThrough(other)) {
          return;
        }
      }
      Uninterruptibles.sleepUninterruptibly(RETRY_INTERVAL);
    }
    throw ALREADY_EXISTS.exception(
        "The cluster already exists: its member '%s' is running, and tries to connect to this host."
            + " Nothing was changed. %s",
        caller, IF_WIPED.formatted(plan.node()));
  }

  private void requireUsableAddresses() {
    Optional<String> problem =
        config.addresses().stream()
            .flatMap(address -> AddressArgumentParser.whyNotLocal(address).stream())
            .findFirst()
            .or(plan.settings()::whyUnconnectable);
    if (problem.isPresent()) {
      throw INVALID_ARGUMENT.exception(
          "Cannot set up this host as '%s': %s. Correct the member list or --node.",
          plan.node(), problem.get());
    }
  }

  /** The secret enrolls a host only once, and a user without access sees no existing files. */
  private void requireWritable() {
    Path directory = cluster.file().toAbsolutePath().getParent();
    try {
      DurableFile.createDirectories(directory);
    } catch (IOException e) {
      throw AdminException.cannotWrite(directory, e);
    }
    if (!Files.isWritable(directory)) {
      throw CANNOT_WRITE.exception("Cannot write to '%s'. Run the command as root.", directory);
    }
  }

  private void requireBlank() {
    for (Path trace : List.of(cluster.file(), config.key(), config.data().resolve("cib"))) {
      if (Files.exists(trace)) {
        throw ALREADY_EXISTS.exception(
            "This host is or was in a cluster, because '%s' exists. Delete it only if that cluster"
                + " no longer exists. %s",
            trace, IF_WIPED.formatted(plan.node()));
      }
    }
  }

  private boolean createIfAllAreBlank(SetupServer server) throws CommandFailure {
    Optional<Map<String, byte[]>> others = server.rollCall().result();
    if (others.isEmpty()) {
      return false;
    }
    plan.settings().create(cluster, Map.of(), false);
    server.enrollAll(Admission.of(cluster.file(), cluster.config()), others.get());
    output.progress("Created cluster " + config.cluster() + ".");
    server.awaitJoined(plan.others());
    return true;
  }

  private boolean joinThrough(String other) throws CommandFailure {
    InvitedHost invited;
    try {
      invited =
          InvitedHost.exchange(
              plan.addressOf(other),
              shown -> plan.secret().codeFor(plan.node(), shown),
              keys.getPublic());
    } catch (IOException e) {
      // Until the cluster exists, only the founder listens.
      boolean expected = e instanceof ConnectException && !other.equals(plan.founder());
      note(other, expected ? "" : describe(e));
      return false;
    }
    if (invited.welcome().guest() == null) {
      note(other, invited.welcome().refused());
      return false;
    }
    new JoiningHost(cluster, invited, keys).create(null, config.data());
    invited.clockWarning().ifPresent(output.console::error);
    return true;
  }

  private String describe(IOException e) {
    if (e instanceof ConnectException) {
      return "it is not running 'cluster setup', or is already set up";
    }
    return e.getCause() instanceof CertificateException
        ? "it has another secret, cluster name or member list"
        : "no response on TCP port %s (%s)".formatted(plan.port(), e.getMessage());
  }

  private void note(String other, String obstacle) {
    if (obstacle.isEmpty()) {
      obstacles.remove(other);
    } else if (!obstacle.equals(obstacles.put(other, obstacle))) {
      output.progress(other + ": " + obstacle);
    }
  }

  private AdminException timeout(SetupServer server) {
    if (server != null) {
      String absent = "it has not asked to join with the same secret, cluster name and member list";
      server.rollCall().missing().forEach(host -> obstacles.putIfAbsent(host, absent));
    }
    return TIMEOUT.exception(
        "Timed out, and nothing was changed. %sA new cluster needs this command on all listed"
            + " hosts at the same time. %s",
        obstacles.entrySet().stream()
            .map(each -> each.getKey() + ": " + each.getValue() + ". ")
            .collect(Collectors.joining()),
        IF_WIPED.formatted(plan.node()));
  }
}
