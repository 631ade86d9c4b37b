package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.APP;
import static io.rulemaker.scenarios.policy.PolicyReplay.CLONE;
import static io.rulemaker.scenarios.policy.PolicyReplay.GROUP;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static io.rulemaker.scenarios.policy.PolicyReplay.rule;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the names of groups, clones and cloned resources match and take effect. */
class ResourceNamesTest {
  private static final String ALWAYS = "Quorum()";
  private static final String NEXT_DECISION = "attribute: {node: n1, name: unrelated, value: 1}";

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"db", "db-clone"})
  void patternOnCloneMatchesOneRunningFactPerNode(String name) throws Exception {
    String replicas = "accumulate( Running( resource == \"%s\", !lost ); $n : count(); $n < 2 )";
    passes(
        directory,
        CLONE,
        rule(replicas.formatted(name), "PromotionVeto( \"" + name + "\", \"alone\" )"),
        "expect: {promoted: {db: n1}}",
        "standby: [n2, n3], expect: {unpromoted: {db: n1}}",
        "online: n2, expect: {promoted: {db: n1}}");
  }

  @Test
  void countIncludesEachPrimitiveOnce() throws Exception {
    String three = "accumulate( Running( node == \"n1\" ); $n : count(); $n == 3 )";
    passes(
        directory,
        GROUP + CLONE + APP + "location l shop inf: n1",
        rule(three, "LocationScore( \"app\", \"n3\", 100, \"three on n1\" )"),
        "expect: {running: {shop: n1, app: n3}}");
  }

  @Test
  void excludingGroupExcludesItsMembers() throws Exception {
    passes(
        directory,
        APP + GROUP + "location l app inf: n1\nrsc_defaults resource-stickiness=1",
        rule("Running( resource != \"shop\", $n : node )", "NodeBan( \"shop\", $n, \"shared\" )"),
        "expect: {running: {app: n1, shop: n2}}",
        NEXT_DECISION + ", expect: {nothing-moved: true}");
  }

  @Test
  void scoreForInheritedMetaAttributeCountsOnce() throws Exception {
    passes(
        directory,
        GROUP.strip() + " meta tier=web\nlocation l shop 150: n1",
        rule(
            "ResourceMeta( $r : resource, name == \"tier\" )",
            "LocationScore( $r, \"n2\", 100, \"tier\" )"),
        "expect: {running: {shop: n1}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"class", "provider", "type", "id", "description"})
  void metaAttributeIsNotConfusedWithXmlAttribute(String name) throws Exception {
    passes(
        directory,
        APP
            + GROUP.strip()
            + " meta %s=batch\nlocation l shop 150: n1\nlocation m app 10: n1".formatted(name),
        rule(
            "ResourceMeta( $r : resource, name == \"%s\", $v : value )".formatted(name),
            "LocationScore( $r, $v == \"batch\" ? \"n2\" : \"n3\", 100, $v )"),
        "expect: {running: {shop: n1, app: n1}}",
        "standby: n1, expect: {running: {shop: n2}}");
  }

  @Test
  void stickinessOfGroupAndMembersCountsOnce() throws Exception {
    passes(
        directory,
        GROUP + "location l shop 250: n1",
        rule(
            "ConfiguredResource( $r : id ) Running( resource == $r, $n : node )",
            "Stickiness( $r, $n, 100, \"stay\" )"),
        "standby: n1, expect: {running: {shop: n2}}",
        "online: n1, expect: {running: {shop: n1}}");
  }

  @Test
  void failureOfCloneCountsOnce() throws Exception {
    passes(
        directory,
        CLONE + APP + "location l app 10: n1",
        rule(
            "accumulate( FailCount( $c : count ); $n : sum( $c ); $n >= 2 )",
            "NodeBan( \"app\", \"n1\", \"two failures\" )"),
        "service-fails: {resource: db, node: n2}, expect: {running: {app: n1}}",
        "service-fails: {resource: db, node: n2}, expect: {running: {app: n2}}");
  }

  @Test
  void failCountOfGroupIsSumOfMembers() throws Exception {
    passes(
        directory,
        GROUP,
        rule(
            "FailCount( resource == \"shop\", count >= 2, $n : node )",
            "NodeBan( \"shop\", $n, \"two failures\" )"),
        "service-fails: ip, expect: {running: {shop: n1}}",
        "service-fails: web, expect: {running: {shop: n2}}");
  }

  @Test
  void placementConclusionsAcceptIdOfClonedResource() throws Exception {
    passes(
        directory,
        CLONE,
        rule("ConfiguredResource( id == \"db\" )", "NodeBan( \"db\", \"n1\", \"t\" )"),
        "expect: {running: {db: [n2, n3]}}");
    passes(
        directory,
        CLONE,
        rule(ALWAYS, "LocationScore( \"db\", \"n3\", 1000, RoleFilter.PROMOTED, \"t\" )"),
        "expect: {promoted: {db: n3}}");
  }

  @Test
  void vetoingOneInstancePromotesAnother() throws Exception {
    passes(
        directory,
        CLONE,
        rule(
            "Running( $instance : resource, node == \"n1\" )", "PromotionVeto( $instance, \"t\" )"),
        "expect: {promoted: {db: n2}}");
  }

  @Test
  void constraintsBetweenResourcesAcceptIdOfClonedResource() throws Exception {
    passes(
        directory,
        APP + CLONE,
        rule(ALWAYS, "OrderDemand( \"db\", \"promote\", \"app\", \"start\", \"Mandatory\" )"),
        "expect: {order: [promote db, start app]}");
    passes(
        directory,
        APP + CLONE + "location l db-clone -inf: n1",
        rule(ALWAYS, "ColocationPreference( \"app\", \"db\", 1000000, \"t\" )"),
        "expect: {running: {app: n2}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop/web", "db-clone/db"})
  void onFailOfGroupOrCloneAppliesToItsPrimitives(String names) throws Exception {
    String[] name = names.split("/", 2);
    passes(
        directory,
        GROUP + CLONE,
        rule(ALWAYS, "OnFailDemand( \"" + name[0] + "\", \"monitor\", \"standby\" )"),
        "service-fails: {resource: %s, node: n1}, expect: {nodes: {n1: standby}}"
            .formatted(name[1]));
  }

  @Test
  void conclusionAboutMemberOverridesConclusionAboutGroup() throws Exception {
    passes(
        directory,
        GROUP,
        rule(
            "ConfiguredResource( $r : id, id in ( \"ip\", \"shop\" ) )",
            "FailureLimit( $r, $r.equals( \"ip\" ) ? 5 : 1 )"),
        "service-fails: ip, expect: {running: {shop: n1}}",
        "service-fails: web, expect: {running: {shop: n2}}");
  }

  @Test
  void capacityDemandOfGroupIsTotalOfAllMembers() throws Exception {
    passes(
        directory,
        GROUP + "location l shop 10: n1\nproperty placement-strategy=utilization",
        rule(ALWAYS, "CapacityDemand( \"shop\", \"memory\", 18 )"),
        "expect: {running: {shop: n2}}");
  }

  @Test
  void freeCapacityCountsOnlyOtherResourcesPlacedSoFar() throws Exception {
    passes(
        directory,
        "primitive a Dummy utilization memory=12\nprimitive b Dummy utilization memory=6",
        rule(
            "ResourceUtilization( $r : resource ) NodeCapacity( $n : node, $free : free )",
            "LocationScore( $r, $n, $free, \"free\" )"),
        "expect: {running: {a: n2, b: n3}}",
        NEXT_DECISION + ", expect: {nothing-moved: true}");
  }
}
