package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.DENIED;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.controller.Members;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.NodeIdentity;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A host that is already set up. Compares it with what a repeated set-up command requests. */
record ExistingNode(NodeConfig config, KeyList keys) {

  static ExistingNode of(NodeConfig config) {
    requireAccepted(config);
    return new ExistingNode(config, new HostKeys(config).currentList());
  }

  /** Fails if the host has lost its key, or knows that the cluster no longer accepts it. */
  static void requireAccepted(NodeConfig config) {
    if (!Files.exists(config.key())) {
      throw ALREADY_EXISTS.exception(
          "This host is set up as '%s' of cluster '%s', but '%s' is missing. %s. If the cluster was"
              + " never completed, run 'rulemaker cluster destroy' instead.",
          config.node(), config.cluster(), config.key(), NodeIdentity.newKeyRemedy(config.node()));
    }
    HostKeys keys = new HostKeys(config);
    EnrolledKey.State own =
        keys.currentList()
            .find(config.node())
            .map(EnrolledKey::state)
            .orElse(EnrolledKey.State.VALID);
    // A member that is being removed shuts down before the others revoke its key.
    boolean leaving =
        keys.storedCib()
            .flatMap(Members::of)
            .filter(members -> members.names(Members.State.REMOVED).contains(config.node()))
            .isPresent();
    if (leaving || own == EnrolledKey.State.REMOVED) {
      throw DENIED.exception(
          "This host was removed from cluster '%s'. To add it again, run 'rulemaker cluster"
              + " destroy' here, and 'rulemaker cluster invite' on a member.",
          config.cluster());
    } else if (own == EnrolledKey.State.REVOKED) {
      throw DENIED.exception(
          "The key of this host is revoked. %s.", NodeIdentity.newKeyRemedy(config.node()));
    }
  }

  /** Fails unless the requested settings are those of this host and of the members it knows. */
  void requireSettings(NodeConfig requested) {
    require("the cluster name", config.cluster(), requested.cluster());
    require("the node name", config.node(), requested.node());
    require("the data directory", config.data().normalize(), requested.data().normalize());
    if (config.role().isExecutor()) {
      throw conflict("it is an executor");
    }
    if (!withoutId(config.bus()).equals(withoutId(requested.bus()))) {
      throw conflict("it has other transport settings");
    }
    requested.members().forEach(this::requireAddresses);
  }

  private void requireAddresses(String member, List<String> requested) {
    // A member that was added is not in its own node.yaml until its service has run.
    List<String> known =
        member.equals(config.node()) ? config.addresses() : config.members().get(member);
    if (known != null && !known.equals(requested)) {
      throw ALREADY_EXISTS.exception(
          "Member '%s' has the addresses %s, not %s. Correct the member list, or change them with"
              + " 'rulemaker cluster links'.",
          member, known, requested);
    }
  }

  private static Bus withoutId(Bus bus) {
    return bus instanceof Bus.Kafka kafka
        ? new Bus.Kafka(kafka.bootstrap(), kafka.replication(), kafka.properties(), null)
        : bus;
  }

  private void require(String setting, Object actual, Object requested) {
    if (!actual.equals(requested)) {
      throw conflict("%s is '%s', not '%s'".formatted(setting, actual, requested));
    }
  }

  private static AdminException conflict(String difference) {
    return ALREADY_EXISTS.exception(
        "This host is already set up, and %s. Correct the command, or delete this host's data with"
            + " 'rulemaker cluster destroy'.",
        difference);
  }

  /** Returns the listed nodes that have never had a key in this cluster. */
  List<String> neverEnrolled(MemberList listed) {
    return listed.names().stream().filter(name -> keys.find(name).isEmpty()).toList();
  }

  /** Returns a warning for each change of the members that the list does not reflect. */
  List<String> laterChanges(MemberList listed) {
    List<String> warnings = new ArrayList<>();
    for (String name : listed.names()) {
      Optional<EnrolledKey> key = keys.find(name);
      if (key.filter(it -> it.state() == EnrolledKey.State.REMOVED).isPresent()) {
        warnings.add(
            "'%s' was removed, and only 'rulemaker cluster invite' can add it again"
                .formatted(name));
      } else if (key.filter(it -> !it.isMember()).isPresent()) {
        warnings.add("'%s' is enrolled as an executor, not as a member".formatted(name));
      }
    }
    config.members().keySet().stream()
        .filter(name -> !listed.names().contains(name))
        .sorted()
        .map("'%s' is not listed, but remains a member until 'rulemaker cluster remove'"::formatted)
        .forEach(warnings::add);
    return warnings;
  }
}
