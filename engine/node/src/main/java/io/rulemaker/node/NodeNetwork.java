package io.rulemaker.node;

import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import io.rulemaker.node.diagnostics.ClusterIncidents;
import io.rulemaker.node.diagnostics.EventLogger;
import io.rulemaker.node.diagnostics.HostReport;
import io.rulemaker.node.diagnostics.HostReports;
import io.rulemaker.node.diagnostics.NearMissRecorder;
import io.rulemaker.node.runtime.CurrentConfiguration;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.transport.CamelClusterLink;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.witness.WitnessLink;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Connects the member to the other nodes and to the witness, and tracks the state of the links. */
final class NodeNetwork implements ClusterLink.Listener {
  static final String CLONE_REMEDY =
      "run 'rulemaker cluster destroy --yes' on it, and join it under its own name";

  /** Why the other nodes reject this instance. */
  enum Exclusion {
    REMOVED,
    DUPLICATE
  }

  final ClusterLink link;
  final WitnessLink witness;
  final HostReports reports;
  final NearMissRecorder nearMisses;

  /** Accesses the key files, so that a slow disk cannot delay the election and watchdog timers. */
  final NodeTimers keyTimers = new NodeTimers(1, "key-timer");

  private final MemberLoop loop;
  private final CurrentConfiguration current;
  private final Consumer<ClusterView> viewListener;
  private final Consumer<Exclusion> exclusionListener;
  private final KeyRevocation revocation;
  private volatile Set<String> members;
  private volatile List<String> connected = List.of();
  private volatile List<PeerLink> hostLinks = List.of();

  /**
   * Creates the connections without opening them. The listener receives each membership view before
   * the member does.
   */
  NodeNetwork(
      NodeConfig config,
      MemberLoop loop,
      CurrentConfiguration current,
      TaskTimer timers,
      HostReport.Source report,
      Supplier<Reply> watchdog,
      Consumer<ClusterView> viewListener,
      Consumer<Exclusion> exclusionListener)
      throws ConfigException {
    this.loop = loop;
    this.nearMisses = new NearMissRecorder(config.node(), System::currentTimeMillis);
    this.current = current;
    this.viewListener = viewListener;
    this.exclusionListener = exclusionListener;
    this.revocation = new KeyRevocation(new KeyFiles(config.key()));
    this.members = config.members().keySet();
    this.link = new CamelClusterLink(config.node(), config.bus().channel(config));
    this.witness =
        new WitnessLink(
            config.key(),
            config.node(),
            LossDetection.DEFAULT,
            response -> loop.offer(new MemberInput.WitnessResponded(response)),
            this::nearlyLost);
    this.reports =
        new HostReports(config, sender -> members.contains(sender), report, watchdog, timers, link);
  }

  /** Sends the message in a member output. Returns false if the output contains no message. */
  boolean handle(MemberOutput output) {
    if (output instanceof MemberOutput.Send send) {
      link.send(send.to(), send.message());
    } else if (output instanceof MemberOutput.Broadcast broadcast) {
      link.broadcast(broadcast.message());
    } else if (output instanceof MemberOutput.SendToWitness send) {
      witness.ask(send.address(), send.request());
    } else {
      return false;
    }
    return true;
  }

  /** Returns the members whose incidents a node may read. An executor has none. */
  ClusterIncidents.Peers peersOf(String node) {
    return new ClusterIncidents.Peers() {
      @Override
      public int memberCount() {
        return members.contains(node) ? members.size() : 1;
      }

      @Override
      public Set<String> connected() {
        return connected.stream()
            .filter(peer -> members.contains(node) && members.contains(peer) && !peer.equals(node))
            .collect(Collectors.toSet());
      }

      @Override
      public CompletableFuture<Reply> ask(String member, Command.GetIncidents request) {
        return reports.incidentsOf(member, request);
      }
    };
  }

  void setMembers(Members updated) {
    members = updated.names();
    link.know(updated.addresses());
    revokeKeysOfRemoved(updated);
  }

  /** Revokes the keys of the former members that a list no longer contains. */
  void revokeKeysOfRemoved(Members newest) {
    revocation.setMembers(newest);
    keyTimers.after(0, revocation::revokeRemoved);
  }

  /** Revokes expired keys; call once per {@link KeyRevocation#CHECK_INTERVAL_MS} on a member. */
  void checkKeys() {
    loop.later(
        () -> {
          boolean quorate = loop.isQuorate();
          keyTimers.after(0, () -> revocation.check(quorate, connected, Instant.now()));
        });
  }

  void setLossDetection(LossDetection timeout) {
    nearMisses.setLossDetection(timeout);
    link.setLossDetection((int) timeout.ms());
    witness.setLossDetection(timeout);
  }

  /** Keeps the witness connection open, even while the witness's vote is not needed. */
  void maintainWitnessConnection() {
    current.witness().ifPresentOrElse(witness::keepAlive, witness::clearState);
  }

  /**
   * Returns the state of the links to the other nodes and the witness. The witness link is reported
   * as down until the witness has a vote.
   */
  List<PeerLink> links() {
    List<PeerLink> all = new ArrayList<>(hostLinks);
    PeerLink toWitness = witness.state();
    if (toWitness != null && toWitness.up() && !current.hasWitnessVote()) {
      all.add(toWitness.awaited("no vote yet: all members must be connected first"));
    } else if (toWitness != null) {
      all.add(toWitness);
    }
    return all;
  }

  @Override
  public boolean isExecutor(String node) {
    return !members.contains(node);
  }

  @Override
  public void viewed(ClusterView view) {
    connected = view.members();
    viewListener.accept(view);
    loop.offer(new MemberInput.ViewChanged(view));
  }

  @Override
  public void linked(List<PeerLink> links) {
    EventLogger.linksChanged(hostLinks, links);
    hostLinks = links;
  }

  @Override
  public void nearlyLost(NearMiss miss) {
    nearMisses.record(miss);
  }

  @Override
  public void removed() {
    loop.later(() -> exclusionListener.accept(Exclusion.REMOVED));
  }

  @Override
  public void refused() {
    loop.later(() -> exclusionListener.accept(Exclusion.DUPLICATE));
  }

  @Override
  public void duplicated(String node, String origin) {
    EventLogger.LOG.warn(
        "Refused a duplicate instance of node '{}' ({}). If that host is a clone, {}",
        node,
        origin,
        CLONE_REMEDY);
  }

  @Override
  public void outranked(String reason) {
    loop.offer(new MemberInput.Outranked(reason));
  }

  @Override
  public void received(String sender, Message message) {
    if (!reports.handle(sender, message)) {
      loop.offer(new MemberInput.MessageReceived(sender, message));
    }
  }
}
