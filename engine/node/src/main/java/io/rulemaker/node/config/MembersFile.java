package io.rulemaker.node.config;

import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.controller.Members;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates {@code node.yaml} when the member list changes, so that a host that lost its data can
 * still find the cluster. While the data directory is intact, the member list in the stored
 * configuration takes precedence.
 */
public record MembersFile(Path file, NodeConfig config) {
  private static final Logger LOG = LoggerFactory.getLogger(MembersFile.class);

  private static final String MEMBERS = "(?m)^members:.*\\n([ \\t-].*\\n)*";
  private static final String TWO_NODE = "(?m)^[ \\t]+two_node:.*\\n";
  private static final String QUORUM = "(?m)^quorum:[ \\t]*\\n";
  private static final String EMPTY_QUORUM = QUORUM + "(?![ \\t])";

  /** Writes the member list to the file if it has changed. Errors are logged. */
  public void write(Members members) {
    if (!config.role().isExecutor() && !members.names().contains(config.node())) {
      return; // This host is no longer a member. Keep its file so that it can be added again.
    }
    try {
      String text = Files.readString(file);
      boolean twoNode = members.twoNode() && members.names().size() == 2;
      String updated = updated(text, members.addresses(), twoNode);
      if (updated.equals(text)) {
        return;
      }
      try (DurableFile durable = DurableFile.begin(file, Access.PRESERVED)) {
        durable.write(updated.getBytes(StandardCharsets.UTF_8));
        NodeConfigReader.read(durable.temporary());
        durable.commit();
      }
      LOG.info("Updated the member list in {}: {}", file, members.names());
    } catch (IOException | ConfigException e) {
      LOG.warn(
          "Cannot update the member list in {}; set it to {} manually, or this node may not"
              + " find the cluster after losing its data directory: {}",
          file,
          members.names(),
          e.getMessage());
    }
  }

  /**
   * Returns the text of a {@code node.yaml} with the member list and {@code two_node} updated and
   * everything else unchanged.
   *
   * @param members the addresses by member name; empty lists if the bus needs no addresses
   */
  public static String updated(String text, Map<String, List<String>> members, boolean twoNode) {
    String listed =
        (text.endsWith("\n") ? text : text + "\n")
            .replaceFirst(MEMBERS, Matcher.quoteReplacement(written(members) + "\n"));
    if (!twoNode) {
      return listed.replaceAll(TWO_NODE, "").replaceAll(EMPTY_QUORUM, "");
    }
    if (Pattern.compile(TWO_NODE).matcher(listed).find()) {
      return listed;
    }
    String quorum = "quorum:\n  two_node: true\n";
    String within = listed.replaceFirst(QUORUM, quorum);
    return within.equals(listed) ? listed + quorum : within;
  }

  private static String written(Map<String, List<String>> members) {
    Map<String, List<String>> sorted = new TreeMap<>(members);
    if (members.values().stream().allMatch(List::isEmpty)) {
      return "members: " + sorted.keySet();
    }
    return sorted.entrySet().stream()
        .map(one -> "\n  " + one.getKey() + ": " + ClusterFiles.addresses(one.getValue()))
        .collect(Collectors.joining("", "members:", ""));
  }
}
