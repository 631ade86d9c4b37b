package io.rulemaker.harness.sim;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.rulemaker.admin.change.Change;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.simulator.SimulatedPolicies.DecisionOutcome;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies that the simulation uses every change of the admin API and every command. */
class OperatorCoverageTest {
  /** The test ends as soon as everything is covered, which usually takes far fewer runs. */
  private static final int MAX_RUNS = 150;

  /** The operations that need an executor that is down, which few other runs have. */
  private static final Set<String> FOR_EXECUTORS = Set.of(AdminOperations.DELETE_EXECUTOR.name());

  private static final String COMPILES_POLICIES =
      "Each member would compile the policies. RandomFaults installs failing policies instead.";
  private static final String DISABLES_FENCING =
      "The handover disables fencing, and the checkers assume that this setting is constant.";
  private static final String QUERIES_DEVICES =
      "It polls the node services in real time. WatchdogLabTest runs it.";
  private static final String NEEDS_PACKAGES =
      "Simulated hosts have no releases. ClusterUpgradeLabTest runs it.";
  private static final String READS_FILES =
      "It is read-only, and the node service answers it without the member.";

  /** The changes of the admin API that the simulation does not call, with the reason. */
  private static final Map<String, String> OMITTED_CHANGES =
      Map.ofEntries(
          entry("Adoption.freeze", DISABLES_FENCING),
          entry("Adoption.finish", DISABLES_FENCING),
          entry("MemberChanges.add", "MembershipChanger sends its only command, AddMembers."),
          entry(
              "MemberChanges.remove",
              "It polls in real time. MembershipChanger sends RemoveMember."),
          entry(
              "MemberChanges.recover", "It polls in real time. BackupRestoreDrill sends Recover."),
          entry(
              "MemberChanges.stopCluster",
              "It polls in real time. SimulatedOperator sends StopCluster."),
          entry("QuorumSettings.change", "It polls in real time. RandomFaults sends ChangeQuorum."),
          entry("MemberChanges.setAddresses", "Simulated members have no addresses."),
          entry("UpgradeChanges.begin", NEEDS_PACKAGES),
          entry("UpgradeChanges.advance", NEEDS_PACKAGES),
          entry("UpgradeChanges.abandon", NEEDS_PACKAGES),
          entry("UpgradeChanges.restoreStatus", NEEDS_PACKAGES),
          entry("WatchdogChanges.enable", QUERIES_DEVICES),
          entry("WatchdogChanges.disable", QUERIES_DEVICES),
          entry("PolicyChanges.load", COMPILES_POLICIES),
          entry("PolicyChanges.remove", COMPILES_POLICIES),
          entry("PolicyChanges.undo", COMPILES_POLICIES));

  /** The commands that no simulated member receives in these runs, with the reason. */
  private static final Map<String, String> OMITTED_COMMANDS =
      Map.of(
          "GetVersions",
          READS_FILES,
          "GetIncidents",
          READS_FILES,
          "GetDiagnostics",
          READS_FILES,
          "FindMissing",
          READS_FILES,
          "GetWatchdog",
          READS_FILES);

  @Test
  void everyChangeOfAdminApiIsSimulatedOrHasReason() {
    Set<String> known = new TreeSet<>(OMITTED_CHANGES.keySet());
    AdminOperations.all().stream()
        .map(AdminOperation::method)
        .filter(method -> !method.startsWith("Command."))
        .forEach(known::add);

    assertEquals(changesOfAdminApi(), known, "Add new operations to AdminOperations.");
  }

  @Test
  @Tag("system")
  void clustersAcceptEveryOperationAndCommand() {
    Set<String> missing = new TreeSet<>();
    AdminOperations.all().forEach(operation -> missing.add(operation.name()));
    Arrays.stream(Command.class.getPermittedSubclasses())
        .map(Class::getSimpleName)
        .filter(command -> !OMITTED_COMMANDS.containsKey(command))
        .forEach(missing::add);

    for (int seed = 1; seed <= MAX_RUNS && !FOR_EXECUTORS.containsAll(missing); seed++) {
      AcceptedCommands commands = new AcceptedCommands();
      Consumer<VirtualCluster> prepare =
          cluster -> {
            cluster.watch(commands);
            cluster.install(
                "failing.drl", DecisionOutcome.FAILS); // The operator can enable it again.
          };
      boolean witness = seed % 2 == 0 && missing.contains("MemberChanges.addWitness");
      ClusterShape shape = witness ? ClusterShape.WITH_WITNESS : ClusterShape.ANY;
      missing.removeAll(SimulationRun.acceptedOperations(seed, shape, missing, prepare));
      missing.removeAll(commands.accepted);
    }

    missing.removeAll(FOR_EXECUTORS);
    assertEquals(Set.of(), missing, "These were never accepted.");
  }

  @Test
  @Tag("system")
  void clustersWithExecutorsAcceptTheirOperations() {
    Set<String> missing = new TreeSet<>(FOR_EXECUTORS);
    ClusterShape shape = new ClusterShape(/* witness= */ false, /* executors= */ true, null);
    for (int seed = 1; seed <= MAX_RUNS && !missing.isEmpty(); seed++) {
      missing.removeAll(SimulationRun.acceptedOperations(seed, shape, missing, cluster -> {}));
    }

    assertEquals(Set.of(), missing, "These were never accepted.");
  }

  /** Returns the public methods that create a change, as {@code Class.method}. */
  private static Set<String> changesOfAdminApi() {
    return new ClassFileImporter()
        .importPackages("io.rulemaker.admin").stream()
            .filter(type -> !type.isEquivalentTo(Change.class))
            .flatMap(type -> type.getMethods().stream())
            .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
            .filter(method -> method.getRawReturnType().isAssignableTo(Change.class))
            .map(method -> method.getOwner().getSimpleName() + "." + method.getName())
            .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Collects the types of the commands that a node has answered without a rejection. */
  private static final class AcceptedCommands implements Watcher {
    private final Map<List<Object>, Command> requests = new HashMap<>();
    private final Set<String> accepted = new TreeSet<>();

    @Override
    public void stepped(String node, MemberInput input) {
      if (input instanceof MemberInput.ClientRequest request) {
        requests.put(List.of(node, request.request()), request.command());
      }
    }

    @Override
    public void wanted(String node, MemberOutput output) {
      if (output instanceof MemberOutput.ClientResponse response) {
        Command command = requests.remove(List.of(node, response.request()));
        if (command != null && !(response.reply() instanceof Reply.Refused)) {
          accepted.add(command.getClass().getSimpleName());
        }
      }
    }
  }
}
