package io.rulemaker.harness.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.RandomClusters;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.check.Questions;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.status.RecordedEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Shows that no field of a published fact is silently empty. A generated policy in each package
 * reports the facts that it receives, on random clusters and in the decisions of a scenario.
 */
@Tag("system")
class FactFieldsTest {
  private static final int CLUSTERS = 150;
  private static final Set<String> EMPTY = Set.of("", "null", "false", "0", "[]", "{}");

  /**
   * Flags that are computed, but describe states that the built-in rules avoid: they move nothing
   * to an unclean node, and delay the fencing only of nodes that have left.
   */
  private static final Set<String> RIGHTLY_FALSE =
      Set.of("MigrationCandidate.targetUnclean", "PriorityDelayTarget.online");

  private static final String SCENARIO =
      """
      cluster: |
        node 1: n1 utilization memory=9
        node 2: n2 utilization memory=9
        node 3: n3 utilization memory=9
        primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
        primitive ip Dummy op monitor interval=10s utilization memory=1
        primitive web Dummy op monitor interval=10s meta failure-timeout=1min
        group shop ip web meta priority=5
        primitive db ocf:pacemaker:Stateful params size=1
        clone db-clone db meta promotable=true
        order first Optional: db-clone shop
        location home shop 100: n2
        property priority-fencing-delay=5s
      start: 2026-03-02T07:55Z
      steps:
        - operation-hangs: {resource: web, operation: monitor}
        - service-fails: web
          during: {action: stop web, attribute: {node: n1, name: load, value: 1}}
        - wait: 2min
        - node-lost: n2
        - node-joined: n2
        - node-reboots: n2
        - node-lost: n3
        - node-lost: n2
      """;

  private static final PolicySource TIMED =
      new PolicySource(
          "timed.drl",
          "rule r when then insertLogical( new TimedCondition( \"busy\", \"n1\" ) ); end");

  private static final List<ClusterSnapshot> INPUTS = new ArrayList<>();

  /** The fields that have not had a value yet, as {@code Type.field}. */
  private final Set<String> unfilled = new TreeSet<>();

  @BeforeAll
  static void createInputs(@TempDir Path directory) throws Exception {
    Replay.run(
        ScenarioReader.read(Files.writeString(directory.resolve("s.yaml"), SCENARIO)),
        new ReplayListener() {
          @Override
          public void deciding(int number, ClusterSnapshot input) {
            INPUTS.add(new ClusterSnapshot(input.cib().copy(), input.now()));
          }
        });
    Element rare =
        CibReader.parse(Files.readString(Path.of("src/test/resources/rare-facts.xml")), "rare");
    RecordedEvent.sectionOf(rare.child("status"))
        .add(
            new RecordedEvent(RecordedEvent.Type.CONDITION, 1, "", "", "busy:n1", null, 0, null)
                .toElement());
    INPUTS.add(new ClusterSnapshot(rare, 1_000));
    INPUTS.add(new ClusterSnapshot(rare.copy().set("have-quorum", "1"), 1_000));
    for (int seed = 1; seed <= CLUSTERS; seed++) {
      Element cib = Cibs.upgraded(RandomClusters.of(seed));
      INPUTS.add(new ClusterSnapshot(cib, Cibs.decisionTime(cib, 1_767_225_600)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"site", "observe", "place", "relate", "act", "fence", "order"})
  void everyFieldIsFilled(String phase) throws Exception {
    StringBuilder policy =
        new StringBuilder(
            """
        package %s;
        import io.rulemaker.rules.fact.*;
        declare Seen fact : Object subject : Object end
        rule "any" when $fact : java.lang.Record() then insertLogical( new Seen( $fact, null ) ); end
        """
                .formatted(phase.equals("site") ? phase : "io.rulemaker.policies." + phase));
    Vocabulary.FACTS.forEach(this::expect);
    Questions.SUBJECT_FIELDS.forEach(
        (name, fields) -> {
          Class<?> type = Vocabulary.ofBuiltInRules(name).orElseThrow();
          if (type.getPackageName().endsWith(phase)) {
            expect(type);
            if (!fields.isEmpty()) {
              unfilled.add(name + " subject");
              policy.append(
                  "rule \"%s\" when $q : %s() $s : Subject() then insertLogical( new Seen( $q, $s ) ); end\n"
                      .formatted(name, type.getName()));
            }
          }
        });
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Scheduler scheduler =
        new Scheduler(
            PolicySet.of(List.of(new PolicySource("seen.drl", policy.toString()), TIMED))
                .withListener((fact, rule) -> seen.add(fact)));
    for (ClusterSnapshot input : INPUTS) {
      scheduler.schedule(input).cluster().userConclusions.each((fact, rule) -> seen.add(fact));
      for (Object each : seen) {
        if (!(each instanceof Record)) {
          inspect(call(each, "getFact"), call(each, "getSubject"));
        }
      }
      seen.clear();
    }
    unfilled.removeAll(RIGHTLY_FALSE);
    assertEquals(Set.of(), unfilled);
  }

  private void expect(Class<?> type) {
    Stream.of(type.getRecordComponents())
        .forEach(field -> unfilled.add(type.getSimpleName() + "." + field.getName()));
  }

  private void inspect(Object fact, Object subject) throws ReflectiveOperationException {
    String type = fact.getClass().getSimpleName();
    for (String field : List.copyOf(unfilled)) {
      if (field.startsWith(type + ".")
          && !EMPTY.contains(String.valueOf(call(fact, Vocabulary.simpleName(field))))) {
        unfilled.remove(field);
      }
    }
    if (subject != null) {
      unfilled.remove(type + " subject");
      for (String field : List.of("resource", "node")) {
        assertEquals(
            Questions.SUBJECT_FIELDS.get(type).contains(field),
            !call(subject, field).equals(""),
            subject + " of " + fact);
      }
    }
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }
}
