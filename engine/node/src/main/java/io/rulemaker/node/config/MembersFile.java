package io.rulemaker.node.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.cib.value.Require;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.common.IoErrors;
import io.rulemaker.common.yaml.YamlEditor;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the member list in {@code node.yaml} with the cluster's. The file is updated when the
 * cluster's list changes, so that a host that lost its data can still find the cluster. An address
 * that an operator has edited takes precedence until the cluster changes that address, because no
 * quorum can form at addresses that no longer exist. Edits never change who is a member.
 */
public final class MembersFile {
  private static final Logger LOG = LoggerFactory.getLogger(MembersFile.class);

  private static final String TWO_NODE = "two_node";

  private final Path file;
  private final NodeConfig config;

  /** Records {@link #synced}, without which an edited file would look like an outdated one. */
  private final Path syncedFile;

  /** The value of {@link #synced} at startup. */
  private final Members initial;

  /** The addresses at startup of the members whose addresses the cluster has not changed since. */
  private final Map<String, List<String>> local;

  /** The cluster's list when the file was last updated. */
  private Members synced;

  private volatile boolean ownEditPending;
  private volatile String reportedRefusal;

  /**
   * Detects the edits, without writing anything.
   *
   * @param config the content of the file
   * @param stored the list in this host's stored configuration
   */
  public MembersFile(Path file, NodeConfig config, Optional<Members> stored) {
    this.file = file;
    this.config = config;
    this.syncedFile = config.data().resolve("synced-members");
    this.initial = readSynced().or(() -> stored).orElseGet(() -> listedIn(config));
    this.synced = initial;
    this.local = new TreeMap<>(config.members());
  }

  private Optional<Members> readSynced() {
    try {
      return Members.parse(Files.readString(syncedFile));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Members listedIn(NodeConfig config) {
    return Members.first(config.members().keySet(), config.members(), config.quorum().twoNode());
  }

  /** Returns the list without the edits, as of the start of the service. */
  public Members unedited() {
    return initial;
  }

  /** Returns the cluster's list with the addresses that this service must use. */
  public synchronized Members effective(Members cluster) {
    String node = config.node();
    List<String> own = cluster.addresses().get(node);
    forgetSupersededEdits(cluster);
    Members merged = merge(cluster, initial, local);
    if (!merged.equals(cluster)) {
      LOG.warn("Using the edited addresses in {} instead of the cluster's: {}", file, local);
    }
    // An edit stays pending until it is acknowledged, because a list may not be committed yet.
    ownEditPending =
        !Objects.equals(own, merged.addresses().get(node))
            || (ownEditPending && config.addresses().equals(own));
    return merged;
  }

  /** Ends the precedence of the edits to addresses that the cluster has changed. */
  public synchronized void forgetSupersededEdits(Members cluster) {
    local.keySet().removeIf(name -> !isUnchanged(name, initial, cluster));
  }

  /** Asks the cluster to store this member's edited addresses, on which it is now listening. */
  public void submitOwnEdit(BiConsumer<Command, Consumer<Reply>> cluster) {
    if (ownEditPending) {
      cluster.accept(
          new Command.AddMembers(
              List.of(new Command.MemberAddress(config.node(), config.addresses()))),
          this::onReply);
    }
  }

  private void onReply(Reply reply) {
    if (reply instanceof Reply.Done) {
      ownEditPending = false;
    } else if (reply instanceof Reply.Refused refused
        && refused.isRefused(Reply.Kind.INVALID)
        && !refused.text().equals(reportedRefusal)) {
      reportedRefusal = refused.text();
      LOG.warn(
          "Cannot store the edited addresses of this member: {}. Store those of all members with"
              + " one 'rulemaker cluster links NODE=ADDRESS ...' command",
          refused.text());
    }
  }

  private static boolean isUnchanged(String name, Members before, Members now) {
    return before.names().contains(name)
        && !now.names(Members.State.REMOVED).contains(name)
        && before.addresses().get(name).equals(now.addresses().get(name));
  }

  private static Members merge(Members cluster, Members base, Map<String, List<String>> written) {
    Map<String, List<String>> edits = new TreeMap<>(written);
    edits.keySet().removeIf(name -> !isUnchanged(name, base, cluster));
    try {
      return cluster.with(edits);
    } catch (Require.InvalidFieldException e) {
      return cluster; // The edits conflict with the cluster's list. Updating the file reports that.
    }
  }

  /** Updates the file at startup, given the list in this host's stored configuration. */
  public void start(Optional<Members> stored) {
    stored.ifPresentOrElse(this::write, this::writeSynced);
  }

  /** Writes the cluster's list to the file, keeping edited addresses. Errors are logged. */
  public void write(Members members) {
    if (!config.role().isExecutor() && !members.names().contains(config.node())) {
      return; // This host is no longer a member. Keep its file so that it can be added again.
    }
    try {
      String text = Files.readString(file);
      Members written = listedIn(NodeConfigReader.parse(file, text));
      Members merged = merge(members, synced, written.addresses());
      if (!settings(written).equals(settings(merged))) {
        try (DurableFile durable = DurableFile.begin(file, Access.PRESERVED)) {
          durable.write(updated(text, merged.addresses(), isTwoNode(merged)).getBytes(UTF_8));
          Members result = listedIn(NodeConfigReader.read(durable.temporary()));
          if (!settings(result).equals(settings(merged))) {
            throw new IOException("the layout of 'members' or 'quorum' is not supported");
          }
          durable.commit();
        }
        LOG.info("Updated the member list in {}: {}", file, merged.names());
        reportRevertedEdits(settings(written), settings(merged));
      }
      synced = members;
      writeSynced();
    } catch (IOException | ConfigException | IllegalArgumentException e) {
      LOG.warn(
          "Cannot update the member list in {}; set it to {} manually, or this node may not"
              + " find the cluster after losing its data directory: {}",
          file,
          members.names(),
          e.getMessage());
    }
  }

  private void reportRevertedEdits(Map<String, Object> written, Map<String, Object> merged) {
    Map<String, Object> base = settings(synced);
    Set<String> keys = new TreeSet<>(base.keySet());
    keys.addAll(written.keySet());
    for (String key : keys) {
      Object value = written.get(key);
      if (!Objects.equals(value, base.get(key)) && !Objects.equals(value, merged.get(key))) {
        LOG.warn(
            "Reverted an edit in {}: '{}' was {}, but the cluster has {}. Change the members with"
                + " 'rulemaker cluster invite', 'cluster remove' or 'cluster links'",
            file,
            key,
            Objects.requireNonNullElse(value, "deleted"),
            merged.getOrDefault(key, "no such member"));
      }
    }
  }

  /** Returns the values in {@code node.yaml} that a list determines, by option. */
  private static Map<String, Object> settings(Members members) {
    Map<String, Object> settings = new TreeMap<>(Map.of("quorum.two_node", isTwoNode(members)));
    members.addresses().forEach((name, addresses) -> settings.put("members." + name, addresses));
    return settings;
  }

  private static boolean isTwoNode(Members members) {
    return members.twoNode() && members.names().size() == 2;
  }

  private void writeSynced() {
    try {
      if (!readSynced().equals(Optional.of(synced))) {
        DurableFile.write(syncedFile, synced.text().getBytes(UTF_8), Access.PUBLIC);
      }
    } catch (IOException e) {
      LOG.warn("Cannot write {}: {}", syncedFile, IoErrors.reason(e));
    }
  }

  /**
   * Returns the text of a {@code node.yaml} with the member list and {@code two_node} updated and
   * everything else unchanged.
   *
   * @param members the addresses by member name; empty lists if the bus needs no addresses
   */
  public static String updated(String text, Map<String, List<String>> members, boolean twoNode) {
    YamlEditor yaml = new YamlEditor(text);
    Map<String, List<String>> sorted = new TreeMap<>(members);
    if (members.values().stream().allMatch(List::isEmpty)) {
      yaml.put("members", sorted.keySet().toString());
    } else {
      sorted.forEach(
          (name, addresses) -> yaml.put("members", name, ClusterFiles.addresses(addresses)));
      yaml.keys("members").stream()
          .filter(name -> !members.containsKey(name))
          .forEach(name -> yaml.remove("members", name));
    }
    if (twoNode) {
      return yaml.put("quorum", TWO_NODE, "true").text();
    }
    return yaml.keys("quorum").stream().allMatch(TWO_NODE::equals)
        ? yaml.remove("quorum").text()
        : yaml.remove("quorum", TWO_NODE).text();
  }
}
