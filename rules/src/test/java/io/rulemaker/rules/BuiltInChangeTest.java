package io.rulemaker.rules;

import static io.rulemaker.rules.FactBuilder.fact;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.observe.QuorumPosture;
import io.rulemaker.rules.observe.QuorumSetting;
import io.rulemaker.rules.order.OrderSetting;
import io.rulemaker.rules.order.OrderStrictness;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.PromotionScoreCounts;
import io.rulemaker.rules.place.PromotionShape;
import io.rulemaker.rules.place.Stickiness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests custom policies that replace, disable or add built-in rules. */
class BuiltInChangeTest {
  private static final QuorumSetting WITHOUT_QUORUM =
      fact(QuorumSetting.class, "stop")
          .with(QuorumSetting::fencingEnabled, QuorumSetting::everQuorate);

  /**
   * A resource with stickiness 7 and migration threshold 3 that runs on n1 and has failed three
   * times on n2.
   */
  private static final List<Object> WEB =
      List.of(
          new ConfiguredResource("web", ResourceKind.PRIMITIVE, "", "", 0, true, 7, 3, ""),
          fact(Running.class, "web", "n1", ResourceRole.STARTED, List.of()).build(),
          new FailCount("web", "n2", 3, false));

  private static UserPolicies compile(String text) throws PolicyException {
    return UserPolicies.compile(List.of(new PolicySource("mine.drl", text)));
  }

  static Collection<String> files() {
    return BuiltInTexts.all().keySet();
  }

  /**
   * Changes the text of each rule without changing its meaning, so that the rule counts as an
   * override.
   */
  static String reworded(String text) {
    return text.replaceAll("(?m)^then$", "then ;");
  }

  /**
   * A modified copy of a built-in file is valid if its data-protecting rules are annotated with
   * {@code EndangersData}. Files in {@code control/} cannot be modified.
   */
  @ParameterizedTest
  @MethodSource("files")
  void acceptsEditedCopyOfBuiltInFileOnlyIfOverrideIsAllowed(String file) throws PolicyException {
    String copy = BuiltInTexts.all().get(file);
    assertEquals(List.of(), compile(copy).changes(), "an unmodified copy is not an override");
    String changed = reworded(copy);
    if (file.startsWith("control/")) {
      String error = assertThrows(PolicyException.class, () -> compile(changed)).getMessage();
      assertTrue(error.contains("cannot be overridden"), error);
      return;
    }
    if (copy.contains("@ProtectsData")) {
      String error = assertThrows(PolicyException.class, () -> compile(changed)).getMessage();
      assertTrue(error.contains("@EndangersData"), error);
    }
    UserPolicies copied = compile(changed.replace("@ProtectsData", "@EndangersData"));
    assertEquals(List.of(), copied.warnings());
    assertEquals(BuiltInTexts.rules(copy).size(), copied.changes().size());
  }

  @Test
  void replacesBuiltInRuleOfSameName() throws PolicyException {
    PolicySet policies =
        PolicySet.builtIn()
            .with(
                compile(
                    BuiltInTexts.all()
                        .get("place/stickiness.drl")
                        .replace("$score, \"stick", "2 * $score, \"stick")));
    List<Derivation> derivations = new ArrayList<>();
    Conclusions changed =
        policies
            .withOverrideListener((fact, rule) -> derivations.add(rule))
            .derive(Phase.PLACE, WEB);
    assertEquals(
        List.of(new Stickiness("web", "n1", 14, "stickiness")), changed.of(Stickiness.class));
    assertEquals(
        List.of(new Derivation("mine.drl", "a resource active in one place prefers to stay there")),
        derivations);
    assertEquals(
        7, PolicySet.builtIn().derive(Phase.PLACE, WEB).of(Stickiness.class).get(0).score());
  }

  @ParameterizedTest
  @CsvSource({
    "observe/on-fail.drl, site",
    "observe/on-fail.drl, io.rulemaker.policies.place",
    "observe/on-fail.drl, io.rulemaker.policies.failures",
    "place/stickiness.drl, io.rulemaker.policies.observe"
  })
  void namesTheRightPackageForOverrideInWrongPackage(String file, String wrong) {
    String right = "package io.rulemaker.policies." + file.split("/")[0] + ";";
    String text = BuiltInTexts.all().get(file).replace(right, "package " + wrong + ";");
    String first = assertThrows(PolicyException.class, () -> compile(text)).problems().get(0);
    assertTrue(first.contains("'" + wrong + "'; write '" + right + "'"), first);
  }

  @Test
  void reportsBuiltInRuleThatIsCopiedOrDisabledInOwnPackage() throws PolicyException {
    String copy =
        BuiltInTexts.all().get("place/stickiness.drl").replaceFirst("package .*;", "package site;");
    String remedy = "write 'package io.rulemaker.policies.place;'";
    assertTrue(compile(copy).warnings().get(0).contains(remedy));
    String disabled = copy.replace("\nwhen", "\nenabled false\nwhen");
    String error = assertThrows(PolicyException.class, () -> compile(disabled)).getMessage();
    assertTrue(error.contains(remedy), error);
  }

  @Test
  void disablesBuiltInRule() throws PolicyException {
    String rule = "an ordering is symmetrical unless it has kind=Serialize or symmetrical=false";
    UserPolicies off =
        compile(
            "package io.rulemaker.policies.order; rule \""
                + rule
                + "\" enabled false when then end");
    OrderSetting setting = new OrderSetting(null, false, "unset");
    PolicySet policies = PolicySet.builtIn().with(off);
    assertEquals(1, PolicySet.builtIn().derive(Phase.ORDER, List.of(setting)).rules().size() - 1);
    assertEquals(1, policies.derive(Phase.ORDER, List.of(setting)).rules().size());
    assertEquals("disabled by mine.drl:1", policies.changes().get(0).toString());
  }

  @Test
  void blamesDisabledRuleForMissingConclusion() throws PolicyException {
    PolicySet policies =
        PolicySet.builtIn()
            .with(
                compile(
                    "package io.rulemaker.policies.order;\n"
                        + "rule \"any other ordering is mandatory\" enabled false when then end"));
    OrderSetting setting = new OrderSetting("Mandatory", false, "unset");
    assertNull(policies.askOne(Phase.ORDER, setting, OrderStrictness.class));
    PolicyFailure failure =
        assertThrows(
            PolicyFailure.class,
            () -> policies.answer(Phase.ORDER, setting, OrderStrictness.class));
    assertEquals("mine.drl", failure.file());
    assertEquals(2, failure.line());
    assertEquals("any other ordering is mandatory", failure.rule());
  }

  @Test
  void usesSaferConclusionIfAddedRuleConflictsWithBuiltInRule() throws PolicyException {
    PolicySet policies =
        PolicySet.builtIn()
            .with(
                compile(
                    """
                    package io.rulemaker.policies.observe;
                    import io.rulemaker.rules.observe.*;
                    rule "ignore quorum loss" when QuorumSetting( !quorate )
                    then insertLogical( new QuorumPosture( "ignore" ) ); end
                    """));
    List<Object> reported = new ArrayList<>();
    PolicySet listening = policies.withOverrideListener((fact, rule) -> reported.add(fact));
    assertEquals(
        new QuorumPosture("stop"),
        listening.answer(Phase.OBSERVE, WITHOUT_QUORUM, QuorumPosture.class));
    assertEquals(
        "[rule \"the configured no-quorum-policy applies\" (io.rulemaker.policies.observe) concludes stop for no-quorum-policy, but rule \"ignore quorum loss\" (mine.drl) concludes ignore; using stop]",
        reported.toString());
  }

  @Test
  void requiresAnnotationToIgnoreQuorumInsteadOfFreezing() throws PolicyException {
    String rule =
        """
        package io.rulemaker.policies.observe;
        import io.rulemaker.rules.observe.*;
        rule "no-quorum-policy=ignore falls back to freeze with fencing and more than two nodes"
        when QuorumSetting( policy == "ignore", thirdNode, $policy : policy )
        then insertLogical( new QuorumPosture( $policy ) ); end
        """;
    PolicySet policies = PolicySet.builtIn().with(compile(rule));
    QuorumSetting unsafe =
        fact(QuorumSetting.class, "ignore")
            .with(
                QuorumSetting::fencingEnabled,
                QuorumSetting::everQuorate,
                QuorumSetting::thirdNode);

    PolicyFailure failure =
        assertThrows(
            PolicyFailure.class, () -> policies.answer(Phase.OBSERVE, unsafe, QuorumPosture.class));
    assertTrue(failure.getMessage().contains("add @EndangersData"), failure.getMessage());
  }

  @Test
  void warnsAboutUnchangedCopyAndMisspelledRuleName() throws PolicyException {
    String copy = BuiltInTexts.all().get("place/stickiness.drl");
    List<String> copied = compile(copy).warnings();
    assertEquals(1, copied.size());
    assertTrue(copied.get(0).contains("is identical to the built-in rule"), copied.get(0));
    List<String> mistyped =
        compile(reworded(copy).replace("prefers to stay there", "prefers to stay ther")).warnings();
    assertEquals(1, mistyped.size(), mistyped.toString());
    assertTrue(
        mistyped
            .get(0)
            .endsWith("did you mean 'a resource active in one place prefers to stay there'"),
        mistyped.get(0));
  }

  /**
   * Returns invalid policies and their expected errors. Without load-time validation, these errors
   * would appear only when the rule fires.
   */
  static Stream<Arguments> mistakes() {
    String place = "package io.rulemaker.policies.place; import io.rulemaker.rules.place.*; ";
    String observe = "package io.rulemaker.policies.observe; import io.rulemaker.rules.observe.*; ";
    return Stream.of(
        Arguments.of(
            observe + "rule \"x\" when then insertLogical( new FailureReaction( \"xyz\" ) ); end",
            "invalid reaction 'xyz' for 'FailureReaction'"),
        Arguments.of(
            observe + "rule \"x\" when then insertLogical( new QuorumPosture( null ) ); end",
            "the policy of 'QuorumPosture' must not be null"),
        Arguments.of(
            observe + "rule \"x\" when then insertLogical( new NodeJoining() ); end",
            "add @EndangersData"),
        Arguments.of(
            "package io.rulemaker.policies.fence; rule \"x\" when then"
                + " insertLogical( new io.rulemaker.rules.fence.NodeFate("
                + " io.rulemaker.rules.fence.NodeFate.Fate.SHUT_DOWN ) ); end",
            "add @EndangersData"),
        Arguments.of(
            place
                + "rule \"x\" when Stickiness( $r : resource, $n : node, $s : score )"
                + " then insertLogical( new Stickiness( $r, $n, $s + 1, \"x\" ) ); end",
            "may never terminate"),
        Arguments.of(
            "package io.rulemaker.policies.place; rule \"x\" when RecordedLocks()"
                + " then insertLogical( new HealthTolerated( \"n1\" ) ); end",
            "unknown fact type 'RecordedLocks'"),
        Arguments.of(
            place
                + "rule \"loss-policy=stop stops the resource when its ticket is lost\" enabled false when then end",
            "add @EndangersData"),
        Arguments.of(
            "package io.rulemaker.policies.relate; rule \"a resource stops before it starts again\" enabled false when then end",
            "add @EndangersData"),
        Arguments.of(
            "package io.rulemaker.policies.relate; import io.rulemaker.rules.order.*; rule \"x\" when then"
                + " insertLogical( new ActionOrder( \"strat\", \"start\", OrderEffect.BLOCK ) ); end",
            "invalid firstAction 'strat' for 'ActionOrder'"),
        Arguments.of(
            "package io.rulemaker.policies; rule \"x\" enabled false when then end",
            "has no built-in rules"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void rejectsInvalidConclusionOrPackageAtLoadTime(String text, String what) {
    PolicyException error = assertThrows(PolicyException.class, () -> compile(text));
    assertEquals(1, error.problems().size(), error.getMessage());
    assertTrue(error.getMessage().contains("mine.drl:1: "), error.getMessage());
    assertTrue(error.getMessage().contains(what), error.getMessage());
  }

  static Stream<String> invalidOverrides() {
    return Stream.of(
        "package io.rulemaker.policies.place; rule \"no such rule\" enabled false when then end",
        "package io.rulemaker.policies.place; rule \"x\" @EndangerData when then end",
        "package io.rulemaker.policies.nowhere; import io.rulemaker.rules.place.*;"
            + " rule \"x\" when then insertLogical( LossPolicy.STOP ); end");
  }

  @ParameterizedTest
  @MethodSource("invalidOverrides")
  void rejectsInvalidOverrideWithLineNumber(String text) {
    PolicyException error = assertThrows(PolicyException.class, () -> compile(text));
    assertTrue(error.problems().get(0).startsWith("mine.drl:1: "), error.getMessage());
  }

  @Test
  void addsRuleToBuiltInPackage() throws PolicyException {
    PromotionShape unusable =
        fact(PromotionShape.class)
            .with(
                PromotionShape::activeHere,
                PromotionShape::knownHere,
                PromotionShape::known,
                PromotionShape::cloneActiveHere,
                PromotionShape::cloneKnownHere);
    PolicySet policies =
        PolicySet.builtIn()
            .with(
                compile(
                    BuiltInTexts.all()
                        .get("place/promotion-score.drl")
                        .replace("rule \"", "rule \"here ")
                        .replace(", usable", "")));
    Class<PromotionScoreCounts> counts = PromotionScoreCounts.class;
    assertEquals(List.of(), PolicySet.builtIn().ask(Phase.PLACE, unusable, counts));
    assertEquals(
        List.of(new PromotionScoreCounts("known")), policies.ask(Phase.PLACE, unusable, counts));
    assertTrue(policies.changes().get(0).toString().startsWith("added by mine.drl:"));
  }

  /**
   * A custom rule can match conclusions of built-in rules, but those conclusions are not included
   * in the results of the custom rules.
   */
  @Test
  void exposesBuiltInConclusionsToCustomRules() throws PolicyException {
    String rule =
        """
        package site;
        import io.rulemaker.rules.place.*;
        rule "the helper, too" when NodeBan( resource == "web", $node : node )
        then insertLogical( new NodeBan( "helper", $node, "as web" ) ); end
        """;
    PolicySet policies = PolicySet.builtIn().with(compile(rule));
    assertEquals(
        List.of(new NodeBan("helper", "n2", "as web")), policies.deriveUser(WEB).of(NodeBan.class));
    assertEquals(List.of(), policies.deriveUser(WEB).of(Stickiness.class));
    // The custom rule also sees conclusions drawn by an override of a built-in rule.
    UserPolicies both =
        UserPolicies.compile(
            List.of(
                new PolicySource("site.drl", rule),
                new PolicySource(
                    "mine.drl",
                    BuiltInTexts.all()
                        .get("place/migration-threshold.drl")
                        .replace("count >= $threshold", "count > $threshold"))));
    assertEquals(List.of(), PolicySet.builtIn().with(both).deriveUser(WEB).of(NodeBan.class));
  }

  /** Supplementary rules see the same facts when the set also contains overrides. */
  @Test
  void runsSupplementaryRulesAlongsideOverrides() throws PolicyException {
    UserPolicies both =
        UserPolicies.compile(
            List.of(
                new PolicySource(
                    "mine.drl", reworded(BuiltInTexts.all().get("place/stickiness.drl"))),
                new PolicySource(
                    "site.drl",
                    """
                    package site;
                    import io.rulemaker.rules.fact.*;
                    import io.rulemaker.rules.demand.*;
                    rule "freezes" when Quorum( !quorate )
                    then insertLogical( new QuorumDemand( "freeze" ) ); end
                    """)));
    assertEquals(2, both.size());
    assertEquals(1, both.changes().size());
    assertEquals(
        List.of(new QuorumDemand("freeze")),
        PolicySet.builtIn()
            .with(both)
            .deriveUser(List.of(new io.rulemaker.rules.fact.Quorum(false)))
            .of(QuorumDemand.class));
  }
}
