package io.rulemaker.node.diagnostics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.archive.ArchiveReader;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.node.config.LocalDirectory;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the part of a diagnostic report that one host collects. */
class HostReportTest {
  private static final String PASSWORD = "gr\u00fcne T\u00fcr";

  @TempDir Path directory;

  @Test
  void redactsNonAsciiPasswordFromAgentLog() throws Exception {
    assertEquals("rejected ******\n", collect(null).get("agents/db.log"));
  }

  @Test
  void includesExecutorWhoseStoredCibHasNoConfiguration() throws Exception {
    assertTrue(collect(new MemberDocument(1, 0, new Element("cib"))).containsKey("history.txt"));
  }

  @Test
  void repliesWithErrorIfHandlerFails() throws Exception {
    Path yaml = directory.resolve("node.yaml");
    Files.writeString(yaml, "{node: n1, cluster: demo, members: {n1: 'localhost:1'}, data: .}");
    Supplier<Reply> broken =
        () -> {
          throw new IllegalStateException("broken on purpose");
        };
    HostReports reports =
        new HostReports(NodeConfigReader.read(yaml), node -> true, null, broken, null, null);
    MemberClient client = (command, reply) -> reports.ask("n1", command, reply);
    assertInstanceOf(Reply.Refused.class, client.await(new Command.GetWatchdog("n1"), 60_000));
  }

  private Map<String, String> collect(MemberDocument stored) throws Exception {
    FakeCluster cluster = new FakeCluster();
    cluster.cib.add("instance_attributes", "i").addPair("p", "password", PASSWORD);
    Path yaml = directory.resolve("node.yaml");
    Files.writeString(yaml, "{node: n1, cluster: demo, members: {n1: 'localhost:1'}, data: .}");
    NodeConfig config = NodeConfigReader.read(yaml);
    Files.writeString(
        Files.createDirectory(config.agentLogs()).resolve("db.log"), "rejected " + PASSWORD);
    FileConfigurationStore store =
        new FileConfigurationStore(new LocalDirectory(directory.resolve("cib")), text -> {});
    if (stored != null) {
      store.store(stored);
    }
    Path archive = directory.resolve("report.tar.gz");

    new HostReport.Source(
            yaml, config, store, (command, reply) -> reply.accept(cluster.ask(command)))
        .write(archive, 0, 1);

    Map<String, String> files = new HashMap<>();
    ArchiveReader.read(
        archive, (name, size, ms, in) -> files.put(name, new String(in.readAllBytes(), UTF_8)));
    return files;
  }
}
