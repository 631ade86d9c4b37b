package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationMerger;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A test resource for a cluster whose nodes are processes on one host. The agent cannot distinguish
 * the nodes, so each node has its own state file, which shows where the resource runs.
 *
 * @param directory the test directory, with one subdirectory per node
 * @param nodes the node names
 */
record DummyResource(Path directory, Collection<String> nodes) {
  static final Path AGENT = Path.of("/usr/lib/ocf/resource.d/heartbeat/Dummy");

  /** Returns the file that exists while the resource runs on a node. */
  Path stateFile(String node) {
    return directory.resolve(node).resolve("dummy.state");
  }

  /** Returns the nodes on which the resource runs. */
  List<String> activeNodes() {
    return nodes.stream().filter(node -> Files.exists(stateFile(node))).toList();
  }

  /**
   * Adds the resource to the configuration and disables fencing.
   *
   * @param target the node to send the command to
   * @param constraints additional constraints, as XML
   */
  void configure(TestNode target, String constraints) throws Exception {
    String states =
        nodes.stream()
            .map(
                node ->
                    """
        <instance_attributes id="at-%1$s"><rule id="at-%1$s-rule" score="1">
        <expression id="at-%1$s-here" attribute="#uname" operation="eq" value="%1$s"/>
        </rule><nvpair id="at-%1$s-state" name="state" value="%2$s"/></instance_attributes>
        """
                        .formatted(node, stateFile(node)))
            .collect(Collectors.joining());
    String added =
        """
        <configuration><resources>
          <primitive id="dummy" class="ocf" provider="heartbeat" type="Dummy">%s<operations>
            <op id="dummy-monitor" name="monitor" interval="2s" timeout="20s"/>
          </operations></primitive>
        </resources><constraints>%s</constraints></configuration>
        """
            .formatted(states, constraints);
    Reply.State state = target.state();
    ConfigurationEdit edit = new ConfigurationEdit(state.cib());
    ConfigurationMerger.into(edit.result(), CibReader.parse(added, "test", "configuration"));
    edit.property("stonith-enabled", "false");
    CibVersion version = CibVersion.of(state.cib());
    Reply reply =
        target.ask(
            new Command.ChangeConfiguration(
                version.adminEpoch() + "." + version.epoch(),
                edit.result(),
                "a resource was added",
                "test"));
    assertInstanceOf(Reply.Done.class, reply, reply::toString);
  }
}
