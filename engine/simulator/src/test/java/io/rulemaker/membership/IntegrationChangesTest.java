package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the leader's checks of integrations, which every configuration change passes. */
class IntegrationChangesTest {
  private static final String LISTS =
      """
      <acls>
        <acl_role id='all'><acl_permission id='p1' kind='write' xpath='/cib'/></acl_role>
        <acl_role id='no-acls'><acl_permission id='p2' kind='read' xpath='//acls'/></acl_role>
        <acl_target id='operator'><role id='all'/><role id='no-acls'/></acl_target>
        <acl_group id='admins'><role id='all'/></acl_group>
      </acls>
      """;
  private static final String OLD = "https://old.example/hook";
  private static final String NEW = "https://new.example/hook";

  private final ScriptedCluster cluster = AccessTest.cluster(LISTS);
  private final Machine member = cluster.machine("a");

  private Reply change(String user, Consumer<Element> edit) {
    Element configuration = member.state().cib().child("configuration").copy();
    edit.accept(configuration);
    Command change = new Command.ChangeConfiguration(null, configuration, "a change", "the test");
    Reply reply = member.answer(AccessTest.by(user, change));
    cluster.settle();
    return reply;
  }

  private static Consumer<Element> pager(Map<String, String> parameters) {
    return new Integration("pager", Integration.Kind.WEBHOOK, false, parameters)::putInto;
  }

  private List<String> configure(Map<String, String> parameters) {
    return assertInstanceOf(Reply.Done.class, change("admin", pager(parameters))).warnings();
  }

  private Map<String, String> parameters() {
    return Integration.of(member.state().cib()).get(0).parameters();
  }

  @Test
  void onlyAdministratorsConfigureIntegrations() {
    assertTrue(change("operator", pager(Map.of("url", OLD))).isRefused(Reply.Kind.DENIED));
    configure(Map.of("url", OLD));

    assertTrue(change("operator", pager(Map.of("url", NEW))).isRefused(Reply.Kind.DENIED));
    assertTrue(
        change(
                "operator",
                configuration ->
                    configuration
                        .child(Integration.SECTION)
                        .removeChildren(each -> "pager".equals(each.id())))
            .isRefused(Reply.Kind.DENIED));
    assertInstanceOf(
        Reply.Done.class,
        change("operator", configuration -> configuration.child(Integration.SECTION).detach()));
    assertEquals(Map.of("url", OLD), parameters());
  }

  @Test
  void operatorCannotStoreIntegrationInSecondSection() {
    configure(Map.of("url", OLD));

    Reply reply =
        change(
            "operator",
            configuration ->
                configuration
                    .add(new Element(Integration.SECTION))
                    .add("integration", "spy")
                    .set("kind", "webhook")
                    .addPair("spy-url", "url", NEW));

    assertTrue(reply.isRefused(Reply.Kind.DENIED), reply::toString);
  }

  @Test
  void changingAddressDiscardsCredentials() {
    configure(Map.of("url", OLD, "user", "ann", "password", "hunter2", "token", "{secret:pager}"));

    List<String> warnings =
        configure(
            Map.of("url", NEW, "user", "ann", "password", "hunter2", "token", "{secret:pager}"));

    assertEquals(Map.of("url", NEW, "user", "ann"), parameters());
    assertTrue(warnings.get(0).contains("credentials were discarded"), warnings::toString);
  }

  @Test
  void changingAddressDiscardsCredentialsWithinIt() {
    configure(Map.of("url", "https://ann:hunter2@old.example/{secret:path}"));

    configure(Map.of("url", "https://ann:hunter2@new.example/{secret:path}"));

    assertEquals(Map.of("url", "https://new.example/"), parameters());
  }

  private void configureKafka(Map<String, String> parameters) {
    Integration bus = new Integration("bus", Integration.Kind.KAFKA, false, parameters);
    assertInstanceOf(Reply.Done.class, change("admin", bus::putInto));
  }

  @ParameterizedTest
  @CsvSource({
    "ssl.truststore.certificates, {secret:other-ca}",
    "ssl.truststore.type, PEM",
    "ssl.endpoint.identification.algorithm, ''",
    "security.protocol, SASL_PLAINTEXT",
    "sasl.mechanism, PLAIN"
  })
  void changingKafkaTrustSettingDiscardsCredentials(String name, String value) {
    Map<String, String> settings = new HashMap<>();
    settings.put("brokers", "localhost:9093");
    settings.put("topic", "events");
    settings.put("security.protocol", "SASL_SSL");
    settings.put("sasl.mechanism", "SCRAM-SHA-512");
    settings.put("sasl.jaas.config", "{secret:login}");
    settings.put("ssl.truststore.certificates", "{secret:ca}");
    configureKafka(settings);

    settings.put(name, value);
    configureKafka(settings);

    Map<String, String> withoutLogin = new HashMap<>(settings);
    withoutLogin.remove("sasl.jaas.config");
    assertEquals(withoutLogin, parameters());
    configureKafka(settings);
    assertEquals(settings, parameters(), "the credentials can be set again");
  }

  @Test
  void keepsCredentialsThatAreNewOrHaveTheSameAddress() {
    configure(Map.of("url", OLD, "token", "first"));

    Map<String, String> filtered = Map.of("url", OLD, "token", "first", "events", "incident");
    assertEquals(List.of(), configure(filtered));
    assertEquals(filtered, parameters());
    assertEquals(List.of(), configure(Map.of("url", NEW, "token", "second")));
    assertEquals(Map.of("url", NEW, "token", "second"), parameters());
  }
}
