package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;
import static io.rulemaker.admin.common.AdminException.Kind.UNCONFIRMED;

import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.Arguments;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Shows, enrolls, revokes and rotates the keys with which nodes authenticate each other. */
@Command(
    name = "keys",
    description =
        "Manage the keys of the nodes. Each node has its own key and renews it"
            + " automatically. Run commands that change keys as root on a connected member,"
            + " which distributes the change to the other nodes.")
public final class KeysCommand {
  @ParentCommand private ClusterCommand cluster;

  /** The key of a node, as listed for the operator. */
  record Row(String node, String role, String state, String expires, String key) {
    static Row of(EnrolledKey entry) {
      return new Row(
          entry.node(),
          entry.isMember() ? NodeRole.MEMBER_NAME : NodeRole.EXECUTOR_NAME,
          entry.state().name().toLowerCase(Locale.ROOT),
          entry.expires().toString(),
          entry.key().toString());
    }

    String line() {
      return String.join(" ", node, role, state, expires);
    }
  }

  private HostKeys keys(Output output) throws CommandFailure {
    output.rejectXml();
    return new HostKeys(cluster.config());
  }

  @Command(name = "list", description = "List each node's role, key state and expiry time.")
  void list(
      @Mixin Output output,
      @Option(
              names = "--own",
              description =
                  "Print only the public key of this node, for 'witness enroll' or 'cluster keys enroll'.")
          boolean own)
      throws CommandFailure {
    if (own) {
      String key = keys(output).own().toString();
      output.show(Map.of("key", key), key);
    } else {
      List<Row> rows = keys(output).list().stream().map(Row::of).toList();
      output.show(rows, rows.stream().map(Row::line).toList());
    }
  }

  @Command(
      name = "enroll",
      description = "Admit a node that was restored from a backup, and revoke its previous key.")
  void enroll(
      @Mixin Output output,
      @Option(names = "--executor", description = "Admit the node as an executor.")
          boolean executor,
      @Parameters(
              paramLabel = "KEY",
              description =
                  "Public key of the node to admit, as printed by 'cluster restore' on that node.")
          String text)
      throws CommandFailure {
    PublicNodeKey key = Arguments.publicKey(text);
    HostKeys keys = keys(output);
    keys.requireMember();
    boolean changed =
        keys.currentList().stream()
            .noneMatch(it -> it.isValid() && it.key().equals(key) && it.isMember() != executor);
    if (changed) {
      keys.enroll(key, executor);
    }
    output.show(
        Map.of("changed", changed, "enrolled", key.node()),
        changed ? "Enrolled the key of " + key.node() : "Nothing to change: the key is enrolled.");
  }

  @Command(
      name = "revoke",
      description =
          "Revoke the key of an executor, or a stolen key. The node is disconnected and treated as"
              + " lost. 'cluster remove' revokes a member's key automatically.")
  void revoke(
      @Mixin Output output,
      @Option(names = "--force", description = "Revoke the key even if the node is a member.")
          boolean force,
      @Parameters(paramLabel = "NODE", description = "Node whose key to revoke.") String node)
      throws CommandFailure {
    HostKeys keys = keys(output);
    EnrolledKey entry =
        keys.list()
            .find(node)
            .orElseThrow(() -> INVALID_ARGUMENT.exception("Node '%s' has no enrolled key.", node));
    if (node.equals(cluster.config().node())) {
      throw INVALID_ARGUMENT.exception(
          "Cannot revoke the key of the local node '%s'. Run the command on another member.", node);
    }
    if (entry.isMember() && entry.isValid() && !force) {
      throw UNCONFIRMED.exception(
          "'%s' is a member: it would be fenced, and quorum may be lost. Use --force to confirm.",
          node);
    }
    keys.update(list -> list.revoke(each -> each.node().equals(node)));
    output.show(Map.of("changed", entry.isValid(), "revoked", node), "Revoked the key of " + node);
  }

  @Command(
      name = "rotate",
      description =
          "Make every node replace its key, without downtime. A node that is down replaces its key"
              + " when it returns.")
  void rotate(
      @Mixin Output output,
      @Option(
              names = "--timeout",
              paramLabel = "TIME",
              defaultValue = "60s",
              description =
                  "Wait at most this long for the nodes to replace their keys (default:"
                      + " ${DEFAULT-VALUE}).")
          String timeout)
      throws CommandFailure {
    int seconds = (int) TimeUnit.MILLISECONDS.toSeconds(Arguments.durationMs("--timeout", timeout));
    HostKeys keys = keys(output);
    List<String> nodes = rotating(keys.update(KeyList::rotate));
    if (!ConvergenceWaiter.poll(seconds, () -> rotating(keys.list()).isEmpty())) {
      throw TIMEOUT.exception(
          "Timed out: %s will replace their keys when they are connected. Until then, their old"
              + " keys remain valid unless you revoke them.",
          rotating(keys.list()));
    }
    output.show(Map.of("rotated", nodes), "Rotated the keys of " + String.join(", ", nodes));
  }

  private static List<String> rotating(KeyList list) {
    return list.stream()
        .filter(entry -> entry.state() == EnrolledKey.State.ROTATING)
        .map(EnrolledKey::node)
        .toList();
  }
}
