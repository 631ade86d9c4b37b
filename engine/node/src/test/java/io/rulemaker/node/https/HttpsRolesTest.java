package io.rulemaker.node.https;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.request.AccessGate;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the limits of each role, and that HTTPS applies the same ACLs as the local socket. */
@Timeout(120)
class HttpsRolesTest extends HttpsTest {
  private static final String RECEIVE = "/api/v1/integrations/alert";

  private static final String ACLS =
      """
      <acls>
        <acl_role id='limited'>
          <acl_permission id='p1' kind='write' xpath='/cib'/>
          <acl_permission id='p2' kind='deny' xpath="//nvpair[@name='password']"/>
          <acl_permission id='p3' kind='deny' xpath="//policy[@id='hidden.drl']"/>
        </acl_role>
        <acl_target id='alice'><role id='limited'/></acl_target>
      </acls>
      """;

  /** Copies every parameter value into the reason of a conclusion. */
  private static final PolicySource REVEALING =
      new PolicySource(
          "revealing.drl",
          """
          package a;
          import io.rulemaker.rules.fact.ResourceParameter;
          import io.rulemaker.rules.place.LocationScore;
          rule "r" when ResourceParameter( $r : resource, $v : value )
          then insertLogical( new LocationScore( $r, "n1", 1, $v ) ); end
          """);

  private final String senderToken = User.newToken();
  private final String sender = basic("sam", senderToken);
  private final String operator = basic("alice", alicesToken);

  @Override
  MemberAccess members() {
    return new AccessGate(super.members(), () -> 0)::https;
  }

  @BeforeEach
  void addSender() throws Exception {
    setUsers(alice, vera, User.make("sam", UserRole.SENDER, senderToken));
    new Integration("alert", Integration.Kind.WEBHOOK, true, Map.of()).putInto(configuration());
  }

  private Element configuration() {
    return cluster.cib.child("configuration");
  }

  private void enableAcls(PolicySource... policies) throws Exception {
    configuration().add(CibReader.parse(ACLS, "test", "acls"));
    configuration()
        .child("crm_config")
        .add("cluster_property_set", "acl")
        .addPair("acl-on", "enable-acl", "true");
    configuration()
        .child("resources")
        .child("primitive", "id", "db")
        .add("instance_attributes", "db-parameters")
        .addPair("db-password", "password", "hunter2");
    cluster.policies = List.of(policies);
    cluster.policies.forEach(policy -> ConfiguredPolicies.put(configuration(), policy));
  }

  private HttpResponse<String> getAs(String user, String path) throws Exception {
    return send(request("/api/v1" + path).header("Authorization", user));
  }

  private static String attributes(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "{\"node\":\"n1\",\"name\":\"new" + i + "\",\"value\":1}")
        .collect(Collectors.joining(",", "[", "]"));
  }

  /** Sends the headers of a request, and returns the start of the first response. */
  private static String announce(Socket socket, String path, String user, int length)
      throws Exception {
    String headers =
        "POST %s HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nAuthorization: %s\r\n"
            + "Expect: 100-continue\r\nContent-Length: %d\r\n\r\n";
    socket.getOutputStream().write(headers.formatted(path, user, length).getBytes(UTF_8));
    return new String(socket.getInputStream().readNBytes(12), UTF_8);
  }

  private Socket connect() throws Exception {
    return trust.getSocketFactory().createSocket(address().getAddress(), address().getPort());
  }

  @Test
  void aclsNeverGrantReadAccessToUsers() throws Exception {
    console.get().writeTo(configuration());
    String query = "{\"schema\":1,\"sender\":\"x\",\"number\":1,\"body\":{\"is\":\"Query\"}}";
    assertTrue(post("/ask", operator, query).body().contains(vera.hash()));
    enableAcls();
    String restricted = post("/ask", operator, query).body();
    assertTrue(restricted.contains("apache") && !restricted.contains(vera.hash()), restricted);
  }

  @Test
  void configurationOmitsSecretsAndWhatAclsHide() throws Exception {
    console.get().writeTo(configuration());
    enableAcls();
    String restricted = getAs(operator, "/configuration").body();
    assertTrue(restricted.contains("10.0.0.1") && !restricted.contains("db-password"), restricted);

    configuration().child("crm_config").child("cluster_property_set", "id", "acl").detach();
    String all = getAs(operator, "/configuration").body();
    assertTrue(all.contains("db-password") && !all.contains("hunter2"), all);
    assertFalse(all.contains("vera") || all.contains("node_state"), all);
  }

  @Test
  void rejectsLargeBodyOfSenderWithoutReadingIt() throws Exception {
    try (Socket socket = connect()) {
      assertEquals("HTTP/1.1 413", announce(socket, RECEIVE, sender, 33_000_000));
    }
  }

  @ParameterizedTest
  @CsvSource({"0, HTTP/1.1 100", "1, HTTP/1.1 413"})
  void acceptsABodyUpToItsLimit(int excess, String status) throws Exception {
    try (Socket api = connect();
        Socket command = connect()) {
      assertEquals(status, announce(api, RECEIVE, sender, Limit.HTTPS_REQUEST.max() + excess));
      assertEquals(status, announce(command, "/ask", operator, Limit.COMMAND.max() + excess));
    }
  }

  @Test
  void announcedBodyDoesNotBlockOtherUsers() throws Exception {
    try (Socket socket = connect()) {
      assertEquals("HTTP/1.1 100", announce(socket, "/ask", operator, Exchange.MAX_BODY_BYTES));
      assertEquals(200, post(RECEIVE, sender, attributes(1)).statusCode());
    }
  }

  @Test
  void rejectsRequestsThatExpandInMemory() throws Exception {
    String objects = "[" + "{},".repeat(100_000) + "0]";
    String elements = "<cib part='1'><configuration>%s</configuration></cib>";
    String command = "{\"schema\":1,\"sender\":\"x\",\"body\":{\"is\":\"%s\",\"%s\":%s}}";
    for (HttpResponse<String> response :
        List.of(
            post(RECEIVE, sender, "{\"alerts\":" + objects + "}"),
            post("/ask", operator, command.formatted("ConfirmChange", "unknown", objects)),
            post(
                "/ask",
                operator,
                command.formatted(
                    "ChangeConfiguration",
                    "configuration",
                    '"'
                        + elements.formatted(
                            "<a b='' c='' d=''/>".repeat(Limit.COMMAND_XML.max() / 4))
                        + '"')))) {
      assertEquals(400, response.statusCode(), response.body());
    }
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void limitsAttributesOfIntegration() throws Exception {
    Element block =
        cluster
            .cib
            .child("status")
            .child("node_state", "uname", "n1")
            .getOrCreateChild("transient_attributes")
            .getOrCreateChild("instance_attributes");
    IntStream.range(0, 99).forEach(i -> block.addPair("old" + i, "alert-old" + i, "1"));

    HttpResponse<String> response = post(RECEIVE, sender, attributes(2));
    assertTrue(response.body().contains("100 attributes"), response.body());
    assertEquals(List.of(), cluster.receivedCommands);
    assertEquals(200, post(RECEIVE, sender, attributes(1)).statusCode());
  }

  @Test
  void senderNeedsNoAcl() throws Exception {
    enableAcls();
    assertEquals(200, post(RECEIVE, sender, attributes(1)).statusCode());
    assertEquals(
        List.of(new Command.SubmitEvent(new Event.AttributeChanged("n1", "alert-new0", "1"))),
        cluster.receivedCommands);
  }

  @Test
  @Tag("system")
  void policyCannotRevealHiddenParameter() throws Exception {
    enableAcls(REVEALING, new PolicySource("hidden.drl", "package b; // hunter2"));
    assertTrue(getAs(operator, "/policies").body().contains("revealing.drl"));
    for (String user : List.of(operator, basic("vera", verasToken))) {
      for (String path : List.of("/policies", "/resources/db/explanation", "/status")) {
        String body = getAs(user, path).body();
        assertFalse(body.contains("hunter2"), path + ": " + body);
      }
    }
    String state = post("/ask", operator, "{\"schema\":1,\"body\":{\"is\":\"Query\"}}").body();
    assertTrue(state.contains("revealing.drl") && !state.contains("hunter2"), state);
  }

  @Test
  void operatorWithoutPermissionsReadsNothing() throws Exception {
    enableAcls();
    configuration().child("acls").child("acl_target").detach();
    for (String path : List.of("/status", "/policies", "/timeline", "/resources/db/explanation")) {
      assertEquals(403, getAs(operator, path).statusCode(), path);
    }
  }

  @Test
  void viewerWithoutPermissionsReadsNothing() throws Exception {
    enableAcls();

    for (String path :
        List.of(
            "/metrics",
            "/api/v1/status",
            "/api/v1/policies",
            "/api/v1/resilience",
            "/api/v1/timeline",
            "/api/v1/incidents/1",
            "/api/v1/resources/db/explanation")) {
      assertEquals(403, get(path).statusCode(), path);
    }
    assertEquals("event: unavailable", firstStateEvent().get(0));
  }

  @Test
  void viewerReadsOnlyWhatAclsPermit() throws Exception {
    enableAcls();
    Element acls = configuration().child("acls");
    acls.add("acl_target", "vera").add("role", "limited");
    Element hidden = configuration().child("resources").add("primitive", "payroll");
    hidden.set("class", "ocf").set("provider", "heartbeat").set("type", "Dummy");
    Element denial = acls.child("acl_role").add("acl_permission", "p4");
    denial.set("kind", "deny").set("reference", "payroll");
    new PolicyRecord(
            List.of(), PolicyRecord.NONE.report(), "hunter2 is not a number", new TreeMap<>())
        .writeTo(cluster.cib);
    Holder.write(
        cluster.cib,
        Holder.REPORTED,
        List.of(Holder.connected("n1", "payroll"), Holder.connected("n1", "db")));
    cluster.cib.set("update-reason", "Stopped payroll").set("update-subject", "Stopped payroll");
    cluster.cib.set("node-indexes", "cluster=payroll next=0");

    assertTrue(get("/metrics").body().contains("rulemaker_possible_holder{"));
    for (String body :
        List.of(get("/metrics").body(), get("/api/v1/status").body(), firstStateEvent().get(1))) {
      assertTrue(body.contains("apache"), body);
      assertFalse(body.contains("payroll") || body.contains("hunter2"), body);
    }
    assertEquals(404, get("/api/v1/resources/payroll/explanation").statusCode());
    assertEquals(403, get("/api/v1/resilience").statusCode());
    String state = post("/ask", operator, "{\"schema\":1,\"body\":{\"is\":\"Query\"}}").body();
    assertTrue(state.contains("apache") && !state.contains("Stopped payroll"), state);
    assertFalse(state.contains("cluster=payroll"), state);
  }

  /** Returns the name and the data of the first event that follows the viewer's identity. */
  private List<String> firstStateEvent() throws Exception {
    HttpRequest request =
        request("/api/v1/events").header("Authorization", basic("vera", verasToken)).build();
    try (Stream<String> lines = client().send(request, BodyHandlers.ofLines()).body()) {
      return lines.filter(line -> line.matches("(event|data): .*")).skip(2).limit(2).toList();
    }
  }

  @Test
  @Tag("system")
  void userWhoCannotReadParametersLoadsPolicy() throws Exception {
    enableAcls();
    String body = "{\"policies\":[{\"name\":\"empty.drl\",\"text\":\"package site;\"}]}";
    post("/api/v1/policies/load", operator, body);
    Command.OnBehalfOf sent = (Command.OnBehalfOf) cluster.receivedCommands.get(0);
    assertEquals(
        List.of(new PolicySource("empty.drl", "package site;")),
        ConfiguredPolicies.in(((Command.ChangeConfiguration) sent.command()).configuration()));
  }
}
