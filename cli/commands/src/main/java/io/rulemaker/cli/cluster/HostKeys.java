package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static io.rulemaker.admin.common.AdminException.Kind.DENIED;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;

import io.rulemaker.cib.Element;
import io.rulemaker.common.DurableFile;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.LocalDirectory;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.NodeKey;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.security.KeyPair;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads and changes the key files of this host, for the {@code cluster} commands. */
record HostKeys(NodeConfig config) {
  private KeyFiles files() {
    return new KeyFiles(config.key());
  }

  KeyList list() {
    try {
      return files().readList();
    } catch (IOException e) {
      throw INVALID_INPUT.exception(e);
    }
  }

  /** Returns the list with the removals that the service may not have written to it yet. */
  KeyList currentList() {
    KeyList list = list();
    return storedCib().flatMap(Members::of).map(list::revokeRemoved).orElse(list);
  }

  PublicNodeKey own() {
    try {
      return NodeKey.read(config.key()).publicKey();
    } catch (IOException e) {
      throw INVALID_INPUT.exception(e);
    }
  }

  /**
   * Stores this node's first key together with the cluster's key list. An empty list creates a new
   * cluster.
   */
  void create(KeyPair pair, KeyList list) {
    String onBus = config.bus() instanceof Bus.Kafka kafka ? kafka.clusterId() : null;
    String cluster =
        list.cluster().or(() -> Optional.ofNullable(onBus)).orElseGet(KeyFiles::newClusterId);
    // A member that is being added is assigned its member number when its key is enrolled.
    int number =
        config.role().isExecutor()
            ? EnrolledKey.EXECUTOR
            : numberOf(config.node()).orElse(members().next());
    try {
      DurableFile.createDirectories(config.key().toAbsolutePath().getParent());
      files().create(NodeKey.create(cluster, config.node(), pair), number, list);
    } catch (IOException e) {
      throw CANNOT_WRITE.exception(e, "Cannot write the key '%s': %s", config.key(), e);
    }
  }

  /** Returns the command that admits this node when it is run on a member. */
  String enrollCommand() {
    String role = config.role().isExecutor() ? "--executor " : "";
    return "rulemaker cluster keys enroll " + role + own();
  }

  /** Admits another node, and returns the new list. */
  KeyList enroll(PublicNodeKey key, boolean executor) {
    String node = key.node();
    if (!key.cluster().equals(own().cluster())) {
      throw INVALID_ARGUMENT.exception("The key of '%s' belongs to another cluster.", node);
    }
    if (node.equals(config.node())) {
      throw INVALID_ARGUMENT.exception(
          "'%s' is this node. Run the command on another member.", node);
    }
    Optional<Integer> number = numberOf(node);
    if (executor == number.isPresent()) {
      throw INVALID_ARGUMENT.exception(
          executor
              ? "'%s' is a member and cannot be an executor."
              : "'%s' is not a member. Add it with 'rulemaker cluster invite', or use --executor.",
          node);
    }
    if (list().stream()
        .anyMatch(old -> old.state() == EnrolledKey.State.REMOVED && old.key().equals(key))) {
      throw INVALID_ARGUMENT.exception(
          "This key belongs to the removed member '%s'. Run 'rulemaker cluster destroy' on that"
              + " host, and join it again.",
          node);
    }
    return update(list -> list.enroll(key, number.orElse(EnrolledKey.EXECUTOR)));
  }

  /**
   * Admits a member unless its name has an entry. The new entry has the lowest precedence, so that
   * it cannot undo a removal or revocation that this host has not learned yet.
   */
  void enrollFirst(PublicNodeKey key) {
    int number =
        numberOf(key.node())
            .orElseThrow(() -> TRY_AGAIN.exception("'%s' is not a member yet", key.node()));
    update(list -> list.find(key.node()).isPresent() ? list : list.enrollLocally(key, number));
  }

  /** Changes the key list of the cluster, and returns the result. */
  KeyList update(UnaryOperator<KeyList> change) {
    requireMember();
    try {
      return files().update(change);
    } catch (IOException e) {
      throw CANNOT_WRITE.exception(e, "Cannot change '%s': %s", files().list(), e.getMessage());
    }
  }

  void requireMember() {
    if (config.role().isExecutor()) {
      throw DENIED.exception("This host is an executor. Run the command on a member.");
    }
  }

  private Optional<Integer> numberOf(String node) {
    return Optional.ofNullable(members().all().get(node)).map(Members.MemberEntry::number);
  }

  private Members members() {
    return storedCib()
        .flatMap(Members::of)
        .orElseGet(() -> Members.first(config.members().keySet(), Map.of(), false));
  }

  Optional<Element> storedCib() {
    try {
      return new FileConfigurationStore(
              new LocalDirectory(config.data().resolve("cib")), text -> {})
          .load()
          .map(MemberDocument::cib);
    } catch (StoreException e) {
      throw INVALID_INPUT.exception(e);
    }
  }
}
