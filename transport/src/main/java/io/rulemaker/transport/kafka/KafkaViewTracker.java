package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.transport.MemberChannel.Arrival;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the views of a {@link KafkaChannel} from the presence of members and executors. Only the
 * channel's thread changes the view, but any thread may read it.
 */
final class KafkaViewTracker {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaChannel.class);

  private final Supplier<KafkaSettings> settings;
  private final String instance;
  private final Consumer<Arrival> listener;
  private final PresenceTracker memberPresence;
  private final PresenceTracker executors;
  private final Map<String, String> reportedDuplicates = new HashMap<>();
  private volatile ClusterView view = new ClusterView(0, List.of());
  private volatile Map<String, String> instances = Map.of();

  /** The links that were last reported. */
  private List<PeerLink> links = List.of();

  /** Whether no heartbeat was read since the last view. Building one takes long with many nodes. */
  private boolean upToDate;

  KafkaViewTracker(Supplier<KafkaSettings> settings, String instance, Consumer<Arrival> listener) {
    this.settings = settings;
    this.instance = instance;
    this.listener = listener;
    this.memberPresence =
        new PresenceTracker(settings.get().lossDetectionMs(), KafkaChannel::monotonicMs);
    this.executors =
        new PresenceTracker(settings.get().lossDetectionMs(), KafkaChannel::monotonicMs);
  }

  PresenceTracker members() {
    return memberPresence;
  }

  PresenceTracker executors() {
    return executors;
  }

  ClusterView view() {
    return view;
  }

  /** Returns the incarnation of a node in the current view; null if the node is not in it. */
  String instanceInView(String node) {
    return instances.get(node);
  }

  void setLossDetectionMs(int ms) {
    memberPresence.setLossDetectionMs(ms);
    executors.setLossDetectionMs(ms);
  }

  void forget(Predicate<String> removed) {
    memberPresence.forget(removed);
    executors.forget(removed);
    reportedDuplicates.keySet().removeIf(removed);
  }

  void onMemberPresence(Presence presence, ConsumerRecord<?, ?> record) {
    track(memberPresence, presence, record);
    presence.duplicates().forEach(this::reportDuplicate);
  }

  private void reportDuplicate(String refused, String node) {
    if (!refused.equals(reportedDuplicates.put(node, refused))) {
      String host = EncryptedRecordCodec.printable(InstanceNames.host(refused).split("/", -1)[0]);
      // The name alone would point to the original if the clone has kept its host name.
      listener.accept(
          refused.equals(instance)
              ? new Arrival.Refused()
              : new Arrival.Duplicate(node, "a second host, named " + host));
    }
  }

  /** Returns whether a record comes from another host than the sender's instance in the view. */
  boolean isFromRival(ConsumerRecord<?, ?> record) {
    String known = instances.get(EncryptedRecordCodec.header(record, "from"));
    return known != null
        && InstanceNames.areOnDifferentHosts(
            known, EncryptedRecordCodec.header(record, "from-instance"));
  }

  private void track(PresenceTracker tracker, Presence presence, ConsumerRecord<?, ?> record) {
    upToDate = false;
    tracker
        .recordPresence(presence, record.offset(), EncryptedRecordCodec.stampMs(record))
        .filter(miss -> !miss.node().equals(settings.get().node()))
        .ifPresent(miss -> listener.accept(new Arrival.NearlyLost(miss)));
  }

  void onExecutorPresence(Presence presence, ConsumerRecord<?, ?> record) {
    if (presence.executor()) {
      track(executors, presence, record);
    } else {
      upToDate = false;
      executors.tick(EncryptedRecordCodec.stampMs(record));
    }
  }

  /** Reports that this node cannot use the brokers, with a reason for the operator. */
  void reportIsolated(String reason) {
    long sinceMs =
        view.cutOff() && !links.isEmpty() ? links.get(0).sinceMs() : System.currentTimeMillis();
    reportIsolated(
        List.of(
            new PeerLink(PeerLink.BROKERS, 0, settings.get().brokers(), false, sinceMs, reason)));
  }

  /** Reports that this node receives no heartbeats, with the links that explain why. */
  void reportIsolated(List<PeerLink> causes) {
    upToDate = false;
    reportView(List.of(settings.get().node()), true);
    reportLinks(causes);
  }

  void reportLinks(List<PeerLink> current) {
    if (!current.equals(links)) {
      links = current;
      listener.accept(new Arrival.Links(current));
    }
  }

  /** Reports that this node uses the brokers, and the members that a key makes unusable. */
  void reportPresent(List<PeerLink> rejected) {
    reportLinks(rejected);
    if (!upToDate) {
      upToDate = true;
      reportView(present(), false);
    }
  }

  /**
   * Returns the names of the present nodes: members in join order, then executors sorted by name.
   * On an executor, the list omits all other executors.
   */
  private List<String> present() {
    List<String> members = memberPresence.members();
    List<String> all = new ArrayList<>(members);
    List<String> others =
        settings.get().executor() ? List.of(settings.get().node()) : executors.members();
    others.stream().filter(name -> !members.contains(name)).sorted().forEach(all::add);
    return all;
  }

  private String instanceOf(String member) {
    if (member.equals(settings.get().node())) {
      return instance;
    }
    String known = memberPresence.instance(member);
    return known != null ? known : executors.instance(member);
  }

  /** Reports a view. If a node has restarted, a view without that node is reported first. */
  private void reportView(List<String> members, boolean cutOff) {
    List<String> unchanged = new ArrayList<>(members);
    unchanged.removeIf(
        name -> instances.containsKey(name) && !instances.get(name).equals(instanceOf(name)));
    if (!unchanged.equals(members)) {
      publishView(unchanged, cutOff);
    }
    publishView(members, cutOff);
  }

  private void publishView(List<String> members, boolean cutOff) {
    Map<String, String> current = new HashMap<>();
    members.forEach(member -> current.put(member, instanceOf(member)));
    instances = Map.copyOf(current);
    if (members.equals(view.members()) && cutOff == view.cutOff()) {
      return;
    }
    if (cutOff && !view.cutOff()) {
      LOG.warn(
          "Disconnected from brokers '{}': resources keep running, but no decisions are made;"
              + " no-quorum-policy applies {}. Reconnecting",
          settings.get().brokers(),
          settings.get().executor()
              ? "when without-leader expires"
              : "in " + 2L * settings.get().lossDetectionMs() + " ms");
    } else if (!cutOff && view.cutOff()) {
      LOG.info("Connection to brokers '{}' restored", settings.get().brokers());
    }
    view = new ClusterView(view.number() + 1, members, true, cutOff);
    listener.accept(new Arrival.View(view));
  }
}
