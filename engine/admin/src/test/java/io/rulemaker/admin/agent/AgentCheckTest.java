package io.rulemaker.admin.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.SystemdSettings;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.scheduler.model.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warnings about agents, using real agent scripts. */
@Timeout(60)
class AgentCheckTest {
  private static final String METADATA =
      """
      <?xml version="1.0"?>
      <resource-agent name="x"><parameters>
        <parameter name="ip" required="1"><content type="string"/></parameter>
        <parameter name="nic"><content type="string"/></parameter>
        <parameter name="mode" required="1"><content type="string" default="a"/></parameter>
      </parameters></resource-agent>
      """;

  private static final String FENCE_METADATA =
      """
      <?xml version="1.0"?>
      <resource-agent name="fence_x"><parameters>
        <parameter name="action" required="1"><content type="string"/></parameter>
        <parameter name="plug" required="1" obsoletes="port"><content type="string"/></parameter>
        <parameter name="ipaddr" deprecated="1"><content type="string"/></parameter>
        <parameter name="ip" required="1" obsoletes="ipaddr"><content type="string"/></parameter>
      </parameters></resource-agent>
      """;

  private static final String BOARD_METADATA =
      """
      <resource-agent name="fence_board"><parameters>
      <parameter name="ip"/><parameter name="plug"/><parameter name="port_as_ip"/>
      </parameters></resource-agent>
      """;

  private static final String REPLICA_METADATA =
      """
      <resource-agent name="replica"><actions>
      <action name="promote"/><action name="notify"/>
      <action name="monitor" role="Promoted"/><action name="monitor" role="Unpromoted"/>
      </actions></resource-agent>
      """;

  @TempDir Path directory;
  private InstalledAgents agents;

  @BeforeEach
  void install() throws IOException {
    Path ocf = Files.createDirectories(directory.resolve("ocf/resource.d/test"));
    Path init = Files.createDirectories(directory.resolve("init.d"));
    Path fence = Files.createDirectories(directory.resolve("sbin"));
    program(ocf.resolve("x"), "echo $1 >> " + directory.resolve("calls") + "\n" + print(METADATA));
    program(ocf.resolve("mute"), "exit 1\n");
    program(init.resolve("nmb"), "exit 0\n");
    program(fence.resolve("fence_x"), print(FENCE_METADATA));
    program(fence.resolve("fence_board"), print(BOARD_METADATA));
    program(ocf.resolve("replica"), print(REPLICA_METADATA));
    agents =
        new InstalledAgents(
            new AgentSettings(
                directory.resolve("ocf"), init, SystemdSettings.standard(), Map.of(), "3.19.0"),
            fence);
  }

  @AfterEach
  void end() {
    agents.close();
  }

  private static String print(String text) {
    return "cat <<'END'\n" + text + "END\n";
  }

  private static void program(Path file, String body) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + body);
    assertTrue(file.toFile().setExecutable(true));
  }

  private static Element configuration(String resources) throws Exception {
    return CibReader.parse(
        "<configuration><resources>" + resources + "</resources></configuration>",
        "test",
        "configuration");
  }

  private List<String> findingsFor(String before, String after) throws Exception {
    return AgentCheck.problems(agents, configuration(before), configuration(after)).stream()
        .map(Problem::message)
        .toList();
  }

  private static String primitive(String id, String agent, String... parameters) {
    String[] parts = agent.split(":");
    StringBuilder text = new StringBuilder("<primitive id=\"" + id + "\" class=\"" + parts[0]);
    if (parts.length == 3) {
      text.append("\" provider=\"").append(parts[1]);
    }
    text.append("\" type=\"").append(parts[parts.length - 1]).append("\">");
    text.append("<instance_attributes id=\"").append(id).append("-i\">");
    for (String name : parameters) {
      text.append("<nvpair id=\"%1$s-%2$s\" name=\"%2$s\" value=\"v\"/>".formatted(id, name));
    }
    return text.append("</instance_attributes></primitive>").toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"poweroff", "fence_virtd", "../sbin/fence_other"})
  void neverRunsProgramThatIsNoFenceAgent(String name) throws Exception {
    Path mark = directory.resolve("ran");
    program(directory.resolve("sbin").resolve(name), "touch " + mark + "\n");
    assertEquals(1, findingsFor("", primitive("p", "stonith:" + name)).size());
    assertFalse(Files.exists(mark));
  }

  @Test
  void reportsNothingForValidResources() throws Exception {
    String valid =
        primitive("p", "ocf:test:x", "ip", "nic", "trace_ra")
            + primitive("l", "lsb:nmb")
            + primitive("r", "ocf:pacemaker:remote", "server")
            + primitive("f", "stonith:fence_x", "ip", "pcmk_host_list");
    assertEquals(List.of(), findingsFor("", valid));
  }

  @Test
  void reportsANewResourceWhoseUnitIsMissing() throws Exception {
    assertEquals(
        List.of("agent 'systemd:absent' of resource 'u' is not installed on this node"),
        findingsFor("", primitive("u", "systemd:absent")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ocf:test:x params ip=1 nick=e                             | did you mean nic?
          ocf:test:x params ip=1 allow_migrate=true                 | set allow-migrate under 'meta'
          ocf:test:x params ip=1 meta nic=e                         | sets 'nic' as a meta attribute
          ocf:test:x params ip=1; clone c p meta promotable=true    | 'promote' is not supported
          ocf:test:replica                                          | is not in a promotable clone
          ocf:test:replica; clone c p meta promotable=true          | set notify=true
          ocf:test:replica; clone c p meta promotable=1 notify=1    |
          stonith:fence_x params pcmk_host_argument=plug            | is missing parameter 'ip'
          stonith:fence_x params ip=1 pcmk_host_argument=none       | is not told which machine
          stonith:fence_x params ip=1 pcmk_host_argument=plugg      | pcmk_host_argument=plugg
          stonith:fence_x params ip=1 plug=2 pcmk_host_argument=none |
          stonith:fence_board                                       | is missing parameter 'ip'
          stonith:fence_board params port_as_ip=1                   |
          stonith:fence_board params pcmk_host_argument=ip          |
          """)
  void comparesResourceWithMetadata(String definition, String expected) throws Exception {
    String text = "primitive p " + definition.replace("; ", "\n");
    Element cib = ClusterReader.parse(text, "test", ClusterReader.Status.NONE);
    List<Problem> problems = AgentCheck.problems(agents, null, cib.child("configuration"));
    assertEquals(expected == null ? 0 : 1, problems.size(), problems::toString);
    assertTrue(expected == null || problems.toString().contains(expected), problems::toString);
  }

  @Test
  void reportsAgentsThatAreNotInstalled() throws Exception {
    String missing =
        primitive("p", "ocf:test:y")
            + primitive("l", "lsb:smb")
            + primitive("f", "stonith:fence_y")
            + primitive("way-out", "ocf:..:x");
    assertEquals(
        List.of(
            "agent 'ocf:test:y' of resource 'p' is not installed on this node",
            "agent 'lsb:smb' of resource 'l' is not installed on this node",
            "agent 'stonith:fence_y' of resource 'f' is not installed on this node",
            "agent 'ocf:..:x' of resource 'way-out' is not installed on this node"),
        findingsFor("", missing));
  }

  @Test
  void reportsUnknownAndMissingParameters() throws Exception {
    assertEquals(
        List.of(
            "resource 'p' sets parameter 'ipp', which agent 'ocf:test:x' does not declare",
            "resource 'p' is missing parameter 'ip', which agent 'ocf:test:x' requires"),
        findingsFor("", primitive("p", "ocf:test:x", "ipp")));
    assertEquals(
        List.of("resource 'f' is missing parameter 'ip', which agent 'stonith:fence_x' requires"),
        findingsFor("", primitive("f", "stonith:fence_x")));
    assertEquals(
        List.of(),
        findingsFor("", primitive("f", "stonith:fence_x", "ipaddr")),
        "the deprecated name satisfies the requirement");
  }

  @Test
  void queriesAgentOnlyOnceForChangedResources() throws Exception {
    String before = primitive("p", "ocf:test:x", "wrong");
    assertEquals(List.of(), findingsFor(before, before));
    assertTrue(
        Files.notExists(directory.resolve("calls")), "no request is sent when nothing changed");
    String after = before + primitive("q", "ocf:test:x", "ip") + primitive("r", "ocf:test:x", "ip");
    assertEquals(List.of(), findingsFor(before, after));
    assertEquals("meta-data\n", Files.readString(directory.resolve("calls")));
  }

  @Test
  void reportsAgentWithoutMetadata() throws Exception {
    List<String> output =
        findingsFor("", primitive("p", "ocf:test:mute") + primitive("q", "ocf:test:mute"));
    assertEquals(1, output.size(), output::toString);
    assertTrue(
        output.get(0).startsWith("cannot read the metadata of agent 'ocf:test:mute': "),
        output::toString);
  }
}
