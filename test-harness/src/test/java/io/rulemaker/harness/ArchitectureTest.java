package io.rulemaker.harness;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Observation;
import io.rulemaker.scheduler.model.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Verifies the rules of ARCHITECTURE.md that the module boundaries cannot enforce.
 *
 * <p>The rules are written as ordinary tests because Surefire ignores failures from ArchUnit's own
 * test engine.
 */
class ArchitectureTest {

  /** The location of the thousands of small classes that Drools generates from the DRL files. */
  private static final String GENERATED_FROM_RULES = "/io/rulemaker/policies/";

  /** The modules that are deterministic: no clocks, randomness, threads, sockets or processes. */
  private static final String[] DETERMINISTIC =
      Stream.of("rules", "cib", "scheduler", "controller", "membership", "analysis")
          .map(module -> "io.rulemaker." + module + "..")
          .toArray(String[]::new);

  /** The packages that run in the node service and have threads. */
  private static final String[] SERVICE =
      Stream.of("agents", "fencing", "transport", "node")
          .map(module -> "io.rulemaker." + module + "..")
          .toArray(String[]::new);

  /** The classes that may write files directly. */
  private static final Set<String> DIRECT_WRITERS =
      Set.of(
          // These classes implement durable writes themselves.
          "DurableFile",
          "ArchiveWriter",
          "OutputFile",
          "KeyFiles", // It opens only an empty lock file directly.
          "CibCopy", // It must not follow links, and each start writes its file again.
          "ConfinedProgram", // It writes only a temporary file.

          // These classes write to devices, pipes, sysctls, or files in /run, which do not persist.
          "AgentTools",
          "Console",
          "DeviceReservation",
          "NeighborCaches",
          "RunningAgents",
          "SbdGuard",
          "ServiceLog",
          "StartedFiles",
          "UnitOverride",
          "RestartGuard",
          "WatchdogStateFile",
          // These classes write logs and diagnostics, for which fsync would delay configuration
          // writes.
          "AgentLog",
          "InputSeries",
          "RecordingWriter",
          // pcs keeps the CIB file open while a tool changes it, so the file must be written in
          // place.
          "LocalProcess",
          // These classes write temporary or generated files.
          "DiskCache",
          "Editor",
          "HostReport",
          "HostReports",
          "ReportCommand",
          "WarmUpCommand");

  /**
   * The packages of Drools that define its API, its syntax trees and its executable model, as
   * opposed to the implementation of its compiler and engine.
   */
  private static final String[] DROOLS_API = {
    "org.kie.api..",
    "org.kie.internal.builder..",
    "org.kie.memorycompiler..",
    "org.drools.drl..",
    "org.drools.mvel.parser..",
    "org.drools.model",
    "org.drools.model.functions..",
    "org.drools.model.operators.."
  };

  /** The classes that may use other packages of Drools. rules/README.md gives the reasons. */
  private static final Set<String> DROOLS_ADAPTERS =
      Set.of(
          "BuiltInRules",
          "ConclusionMirror",
          "JavaSources",
          "JoinConstraints",
          "KnowledgeBaseBuilder",
          "ModelAdapter",
          "ModelGenerator",
          "PolicySession",
          "QueryAdapter",
          "SafeEngine",
          "SkipMissingNumbers",
          "ValueLimits");

  /** The classes that must use the types of {@code controller.status} instead of its XML. */
  private static final DescribedPredicate<JavaClass> STATUS_USERS =
      resideInAnyPackage("io.rulemaker.controller..", "io.rulemaker.membership..")
          .and(DescribedPredicate.not(resideInAPackage("io.rulemaker.controller.status")));

  /** The string literals that name the XML of node states and operation histories. */
  private static final Pattern STATUS_XML =
      Pattern.compile(
          "\"(node_state|in_ccm|crmd|join|expected|node_in_maintenance|remote_node"
              + "|(transient|private)_attributes|lrm(_\\w+)?|shutdown-lock|operation_key|call-id"
              + "|rc-code|op-[\\w-]+|transition-(key|magic)|last-rc-change|exit-reason)\"");

  private static JavaClasses product;

  @BeforeAll
  static void readClasses() {
    product =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(place -> !place.contains("-tests.jar"))
            .withImportOption(place -> !place.contains(GENERATED_FROM_RULES))
            .importPackages("io.rulemaker");
  }

  @Test
  void checksCoverEveryDeterministicModule() {
    for (String module : DETERMINISTIC) {
      assertTrue(product.stream().anyMatch(resideInAPackage(module)), module);
    }
  }

  /** The compiler enforces the other module boundaries, so only the fixtures need a test. */
  @Test
  void productDoesNotUseTestFixtures() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.rulemaker.harness..", "io.rulemaker.fixtures..")
        .should()
        .dependOnClassesThat(resideInAPackage("io.rulemaker.fixtures.."))
        .check(product);
  }

  @Test
  void membershipDoesNotDependOnAnalysisOrPresentation() {
    noClasses()
        .that()
        .resideInAPackage("io.rulemaker.membership..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                "io.rulemaker.controller.report..",
                "io.rulemaker.controller.alert..",
                "io.rulemaker.analysis.."))
        .check(product);
  }

  /** ArchUnit does not see string literals, so this reads the sources. */
  @Test
  void onlyStatusPackageNamesTheXmlOfNodeStatesAndHistories() throws IOException {
    Set<String> found = new TreeSet<>();
    for (JavaClass one : product.that(STATUS_USERS.and(JavaClass.Predicates.TOP_LEVEL_CLASSES))) {
      String module = one.getName().split("\\.", -1)[2];
      Path source =
          Path.of("../engine", module, "src/main/java", one.getName().replace('.', '/') + ".java");
      STATUS_XML
          .matcher(Files.readString(source))
          .results()
          .forEach(name -> found.add(one.getSimpleName() + ": " + name.group()));
    }
    assertEquals(Set.of(), found, "use NodeState, OperationHistory or HistoryEntry");
  }

  @Test
  void onlyStatusReplicationUnwrapsNodeStatesAndHistories() {
    noClasses()
        .that(STATUS_USERS)
        .and()
        .resideOutsideOfPackage("io.rulemaker.membership.status")
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "exposes the XML of the status",
                access ->
                    access
                            .getTargetOwner()
                            .getPackageName()
                            .equals("io.rulemaker.controller.status")
                        && access.getName().matches("xml|\\w+Elements?")))
        .because("only replication needs the elements, which it copies without interpreting them")
        .check(product);
  }

  /** NullAway silently skips a package that is not marked. */
  @Test
  void controllerAndMembershipAreNullMarked() {
    for (JavaClass one :
        product.that(
            resideInAnyPackage("io.rulemaker.controller..", "io.rulemaker.membership.."))) {
      assertTrue(
          one.getPackage().isAnnotatedWith("org.jspecify.annotations.NullMarked"),
          one.getPackageName());
    }
  }

  @Test
  void serviceUsesOnlyPoolsThatSurviveAShortageOfThreads() {
    noClasses()
        .that()
        .resideInAnyPackage(SERVICE)
        .should()
        .callCodeUnitWhere(
            DescribedPredicate.describe("needs a new thread", ArchitectureTest::needsNewThread))
        .because("FixedPool, ElasticPool and DaemonThread neither lose a task nor hide its failure")
        .check(product);
  }

  private static boolean needsNewThread(JavaCall<?> call) {
    String member = call.getTargetOwner().getName() + "." + call.getName();
    boolean hasExecutor =
        call.getTarget().getRawParameterTypes().stream()
            .anyMatch(type -> type.isEquivalentTo(Executor.class));
    return member.matches(
            "java.util.concurrent.(Executors.new\\w+|ScheduledThreadPoolExecutor.<init>)"
                + "|java.lang.Thread.<init>")
        || (member.matches("java.util.concurrent.CompletableFuture.(\\w+Async|delayedExecutor)")
            && !hasExecutor);
  }

  @Test
  void onlyListedClassesOfTheServiceLookUpNames() throws IOException {
    Set<String> found = new TreeSet<>();
    for (JavaClass one :
        product.that(resideInAnyPackage(SERVICE).or(resideInAPackage("io.rulemaker.common..")))) {
      if (one.getAccessesFromSelf().stream().anyMatch(ArchitectureTest::looksUpName)) {
        found.add(topLevelName(one));
      }
    }
    assertEquals(
        ServiceReadme.firstColumn("Name lookups"),
        found,
        "a lookup can hang, so engine/node/README.md must state on which thread it runs");
  }

  private static boolean looksUpName(JavaAccess<?> access) {
    return access
        .getTarget()
        .getFullName()
        .matches(
            "(java.net.InetAddress.get(ByName|AllByName|LocalHost|(Canonical)?HostName)"
                + "|java.net.(InetSocketAddress|Socket).<init>.java.lang.String"
                + "|java.net.InetSocketAddress.getHostName"
                + "|io.rulemaker.common.HostPort.resolve"
                + "|jdk.net.ExtendedSocketOptions.SO_PEERCRED"
                + "|java.nio.file.[\\w.]+\\.(getOwner|owner|group|lookupPrincipal)).*");
  }

  @Test
  void packagesAreFreeOfCycles() {
    slices().matching("io.rulemaker.(**)").should().beFreeOfCycles().check(product);
  }

  /** Each component of the leader may depend only on the components created before it. */
  @Test
  void leaderComponentsAreFreeOfCycles() {
    SliceAssignment classes =
        new SliceAssignment() {
          @Override
          public String getDescription() {
            return "parts of a leader";
          }

          @Override
          public SliceIdentifier getIdentifierOf(JavaClass one) {
            return one.getPackageName().startsWith("io.rulemaker.membership.leader")
                ? SliceIdentifier.of(one.getName().replaceFirst("\\$.*", ""))
                : SliceIdentifier.ignore();
          }
        };
    slices().assignedFrom(classes).should().beFreeOfCycles().check(product);
  }

  @Test
  void onlyConfigAndStatusPackagesModifyObservations() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.rulemaker.scheduler.config..", "io.rulemaker.scheduler.status..")
        .should()
        .callMethodWhere(changes(type(Observation.class)))
        .because("decisions must not change the observed state")
        .check(product);
  }

  @Test
  void schedulerPhasesAfterPlacementDoNotModifyPlacement() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.rulemaker.scheduler.config..",
            "io.rulemaker.scheduler.status..",
            "io.rulemaker.scheduler.place..",
            "io.rulemaker.scheduler.model..")
        .should()
        .callMethodWhere(changes(type(Placement.class).or(type(NodeTable.class))))
        .orShould()
        .callMethod(Cluster.class, "prefer", LocationPreference.class)
        .orShould()
        .callMethod(Cluster.class, "colocate", Colocation.class)
        .because("actions are derived from the placement, which must be final by then")
        .check(product);
  }

  @Test
  void reportingPackagesDoNotModifyModel() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.rulemaker.scheduler.graph..",
            "io.rulemaker.analysis.report..",
            "io.rulemaker.analysis.explain..",
            "io.rulemaker.analysis.simulate..",
            "io.rulemaker.analysis.survive..")
        .should()
        .callMethodWhere(changes(resideInAPackage("io.rulemaker.scheduler.model..")))
        .because("code that writes or explains a decision must not change it")
        .check(product);
  }

  /** Matches calls to void methods, which are assumed to be mutators. */
  private static DescribedPredicate<JavaMethodCall> changes(DescribedPredicate<JavaClass> whose) {
    return DescribedPredicate.describe(
        "change " + whose.getDescription(),
        call ->
            whose.test(call.getTargetOwner())
                && call.getTarget().getRawReturnType().isEquivalentTo(void.class)
                && !call.getName().equals("forEach"));
  }

  @Test
  void persistentFilesAreWrittenDurably() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.rulemaker.harness..", "io.rulemaker.fixtures..")
        .and(DescribedPredicate.describe("are not exempt", ArchitectureTest::mustWriteDurably))
        .should()
        .callCodeUnitWhere(DescribedPredicate.describe("writes a file", ArchitectureTest::writes))
        .because("a file that must survive a power failure is written with DurableFile")
        .check(product);
  }

  private static boolean mustWriteDurably(JavaClass one) {
    return !DIRECT_WRITERS.contains(topLevelName(one));
  }

  private static String topLevelName(JavaClass one) {
    return one.getName().replaceFirst("\\$.*", "").replaceFirst(".*\\.", "");
  }

  private static boolean writes(JavaCall<?> call) {
    String member = call.getTargetOwner().getName() + "." + call.getName();
    return member.matches(
        "java.nio.file.Files.(write|writeString|copy|move|createLink"
            + "|newOutputStream|newBufferedWriter|newByteChannel)"
            + "|java.nio.channels.FileChannel.open"
            + "|java.io.(FileOutputStream|FileWriter|RandomAccessFile).<init>");
  }

  @Test
  void rulesDoNotDependOnXmlMessagingOrProcesses() {
    noClasses()
        .that()
        .resideInAPackage("io.rulemaker.rules..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("javax.xml..", "java.net..", "org.apache.camel..")
                .or(assignableTo(ProcessBuilder.class)))
        .check(product);
  }

  @Test
  void onlyAdaptersUseDroolsBeyondItsApi() {
    noClasses()
        .that(
            DescribedPredicate.<JavaClass>describe(
                "are not adapters", one -> !DROOLS_ADAPTERS.contains(topLevelName(one))))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("org.drools..", "org.kie..")
                .and(DescribedPredicate.not(resideInAnyPackage(DROOLS_API))))
        .check(product);
  }

  @Test
  void nothingUsesTheReteNetwork() {
    noClasses()
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                "org.drools..reteoo..",
                "org.drools..phreak..",
                "org.drools.base.common..",
                "org.drools.core.common..",
                "org.drools.core.impl.."))
        .check(product);
  }

  /** Only the rules module uses Drools, so this keeps its private members out of reach. */
  @Test
  void rulesDoNotBypassAccessChecks() {
    noClasses()
        .that()
        .resideInAPackage("io.rulemaker.rules..")
        .should()
        .callMethodWhere(
            DescribedPredicate.<JavaMethodCall>describe(
                "bypasses access checks",
                call ->
                    call.getName()
                        .matches("(s|tryS)etAccessible|privateLookupIn|newProxyInstance")))
        .check(product);
  }

  @Test
  void engineDoesNotDependOnMessagingOrProcesses() {
    noClasses()
        .that()
        .resideInAnyPackage(DETERMINISTIC)
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "java.net..", "org.apache.camel..", "org.jgroups..", "org.apache.kafka..")
                .or(assignableTo(ProcessBuilder.class)))
        .check(product);
  }

  @Test
  void engineAndRulesDoNotUseClocksRandomnessOrThreads() {
    noClasses()
        .that()
        .resideInAnyPackage(DETERMINISTIC)
        .should()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(Instant.class, "now")
        .orShould()
        .callMethod(ZoneId.class, "systemDefault")
        .orShould()
        .callMethod(UUID.class, "randomUUID")
        .orShould()
        .callMethod(Math.class, "random")
        .orShould()
        .callConstructor(Random.class)
        .orShould()
        .callConstructor(Random.class, long.class)
        .orShould()
        .callMethod(Thread.class, "sleep", long.class)
        .orShould()
        .dependOnClassesThat(assignableTo(Thread.class))
        .because("a decision is a pure function, and a whole cluster runs on a virtual clock")
        .check(product);
  }
}
