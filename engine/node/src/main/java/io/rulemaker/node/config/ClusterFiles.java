package io.rulemaker.node.config;

import io.rulemaker.cib.Element;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.common.IoErrors;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.membership.voter.Member;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes and checks the files that a host needs to join a cluster, such as {@code node.yaml}. */
public final class ClusterFiles {
  private ClusterFiles() {}

  public static CommandFailure exists(Path file) {
    return new CommandFailure(
        ExitCodes.EXISTS,
        "'%s' already exists; remove the previous cluster with 'rulemaker cluster destroy'"
            .formatted(file));
  }

  /** Returns the contents of a {@code node.yaml}, with optional settings commented out. */
  public static String nodeYaml(
      String node, String cluster, Map<String, String> members, Path data, Bus bus) {
    String list =
        members.entrySet().stream()
            .map(
                member ->
                    "  %s: %s\n"
                        .formatted(
                            member.getKey(), addresses(List.of(member.getValue().split(",")))))
            .collect(Collectors.joining());
    String where =
        "# The listen address of each member, or one address per network: [A:PORT, B:PORT].\n"
            + "members:\n"
            + list;
    if (bus instanceof Bus.Kafka kafka) {
      where = "members: " + List.copyOf(members.keySet()) + "\n" + busYaml(kafka);
    }
    String quorum = members.size() == 2 ? "quorum:\n  two_node: true\n" : "";
    return """
        # The node service reads this file at startup. Only "node" differs between the members of a cluster.
        node: %s
        cluster: %s
        %skey: node.key
        data: %s
        %s# Directories of custom policies (.drl); their contents must be the same on every member.
        policies: []
        log-level: info
        # 'rulemaker cluster console enable' starts the web console on all addresses. To restrict this
        # host to one address, or to use another certificate file:
        # http:
        #   listen: 127.0.0.1:7801
        #   certificate: https.pem
        """
        .formatted(node, cluster, where, data, quorum);
  }

  /** Formats a node's addresses for {@code node.yaml}. */
  public static String addresses(List<String> addresses) {
    List<String> values = addresses.stream().map(ClusterFiles::quoted).toList();
    return values.size() == 1 ? values.get(0) : values.toString();
  }

  /** Quotes an IPv6 address, whose brackets would denote a list in YAML. */
  private static String quoted(String address) {
    return address.contains("[") ? "'" + address + "'" : address;
  }

  private static String busYaml(Bus.Kafka kafka) {
    StringBuilder text = new StringBuilder("# Members communicate through these brokers.\n");
    text.append("bus:\n  kafka:\n    bootstrap: ").append(quoted(kafka.bootstrap()));
    text.append("\n    cluster-id: '").append(kafka.clusterId()).append("'");
    text.append("\n    replication: ").append(kafka.replication()).append('\n');
    if (!kafka.properties().isEmpty()) {
      text.append("    properties:\n");
      // In a single-quoted YAML string, only the quote itself needs escaping.
      new TreeMap<>(kafka.properties())
          .forEach(
              (name, value) ->
                  text.append("      %s: '%s'\n".formatted(name, value.replace("'", "''"))));
    }
    return text.toString();
  }

  /** Returns the initial configuration of a cluster, with its nodes and no resources. */
  public static MemberDocument initialDocument(
      String cluster, Iterable<String> members, Map<String, String> extraSettings) {
    Element cib = Member.emptyCib().set("epoch", "1");
    Element configuration = cib.child("configuration");
    Element options =
        configuration.child("crm_config").add("cluster_property_set", "cib-bootstrap-options");
    Map<String, String> values = new LinkedHashMap<>(Map.of("cluster-name", cluster));
    values.putAll(extraSettings);
    values.forEach((name, value) -> addPair(options, name, value));
    Element nodes = configuration.child("nodes");
    int id = 0;
    for (String member : members) {
      nodes.add(new Element("node").set("id", Integer.toString(++id)).set("uname", member));
    }

    // By default, a running resource stays on its node until it has failed there three times.
    Element defaults = configuration.child("rsc_defaults").child("meta_attributes");
    addPair(defaults, "migration-threshold", "3");
    return new MemberDocument(0, 0, cib);
  }

  private static void addPair(Element block, String name, String value) {
    block.addPair(block.id() + "-" + name, name, value);
  }

  public static void storeInitialDocument(Path data, MemberDocument document)
      throws CommandFailure {
    try {
      FileConfigurationStore store =
          new FileConfigurationStore(new LocalDirectory(data.resolve("cib")), text -> {});
      if (store.load().isPresent()) {
        throw new CommandFailure(
            ExitCodes.EXISTS,
            "'%s' already contains a configuration; remove it with 'rulemaker cluster destroy'"
                .formatted(data));
      }
      store.store(document);
    } catch (StoreException e) {
      throw new CommandFailure(ExitCodes.CANNOT_WRITE, e.getMessage(), e);
    }
  }

  /**
   * Writes a new file that only its owner can modify. A secret file is also readable only by its
   * owner.
   */
  public static void write(Path file, String text, boolean secret) throws CommandFailure {
    if (Files.exists(file)) {
      throw exists(file);
    }
    try {
      DurableFile.createDirectories(file.toAbsolutePath().getParent());
      DurableFile.create(
          file, text.getBytes(StandardCharsets.UTF_8), secret ? Access.PRIVATE : Access.PUBLIC);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.CANNOT_WRITE, "cannot write '" + file + "': " + IoErrors.reason(e), e);
    }
  }
}
