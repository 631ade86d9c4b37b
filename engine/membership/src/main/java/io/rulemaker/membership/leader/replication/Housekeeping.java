package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.AgentEntries;
import io.rulemaker.cib.edit.ConfigurationMerger;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.config.BrokerOutagePolicy;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.IgnoredQuorum;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.model.LocalTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Maintains the configuration entries that the leader writes itself (L-4): the nodes, and the
 * properties that describe the cluster.
 */
public final class Housekeeping {
  /** The author of the configuration changes that the leader makes itself. */
  public static final String ORIGIN = Event.ConfigurationChanged.LEADER;

  /** The properties whose values the leader overwrites. */
  private static final List<String> OWNED =
      List.of(
          "dc-version", "cluster-infrastructure", "have-watchdog", BrokerOutagePolicy.TRANSPORT);

  /** The properties that the leader adds if they are missing. */
  private static final List<String> DEFAULTED =
      List.of("cluster-name", LocalTime.OPTION, LossDetection.PROPERTY);

  private static final String SET = "cib-bootstrap-options";

  /** The release series, which tools display as {@code dc-version}. */
  private static final String VERSION = "rulemaker-0.5";

  private final LocalNode self;
  private final MemberView view;
  private final Quorum quorum;
  private final Disk disk;
  private final Term term;
  private final LeaderController control;

  Housekeeping(LeaderContext leader) {
    this.self = leader.member().self();
    this.view = leader.member().view();
    this.quorum = leader.member().quorum();
    this.disk = leader.member().disk();
    this.term = leader.term();
    this.control = leader.control();
  }

  /** Adds missing members, executors and properties. */
  void complete(Element configuration) {
    List<String> members = term.followers().names();
    ClusterProperties options = self.options(control.cib());
    // Watchdog promises are unavailable until the leader has populated the status section, and
    // during maintenance. In both cases, leave have-watchdog unchanged.
    boolean armed =
        control.hasStarted() && !new WatchdogOptions(options::value).inMaintenance()
            ? members.stream()
                .anyMatch(node -> control.controller().watchdogPromise(node).isPresent())
            : options.flag("have-watchdog", false);
    addMembers(configuration, members);
    complete(configuration, members, armed, self.settings().cluster(), self.settings().zone());
    LossDetection own = new LossDetection(self.settings().lossDetectionMs());
    if (!own.equals(LossDetection.DEFAULT)) {
      // A simulation has its own default, and decisions read only the CIB.
      property(configuration, LossDetection.PROPERTY, own.toString(), false);
    }
    recordTransport(configuration);
    addExecutors(configuration);
  }

  /** The default of no-quorum-policy depends on the transport, and decisions read only the CIB. */
  private void recordTransport(Element configuration) {
    if (view.isBrokered()) {
      property(configuration, BrokerOutagePolicy.TRANSPORT, BrokerOutagePolicy.KAFKA, true);
    } else {
      Optional.ofNullable(
              configuration
                  .getOrCreateChild("crm_config")
                  .pair("cluster_property_set", BrokerOutagePolicy.TRANSPORT))
          .ifPresent(Element::detach);
    }
  }

  /**
   * Adds missing members with numeric IDs, which crmsh requires. A member gets the ID that the
   * generated {@code corosync.conf} lists for it, unless another node has that ID.
   */
  private void addMembers(Element configuration, List<String> members) {
    Element nodes = configuration.getOrCreateChild("nodes");
    for (String member : members) {
      Members.MemberEntry entry =
          quorum.metadataOf(disk.latest().requireCib()).members().all().get(member);
      if (entry != null && nodes.child("node", "uname", member) == null) {
        int id = entry.number() + 1;
        while (nodes.child("node", "id", Integer.toString(id)) != null) {
          id++;
        }
        nodes.add("node", Integer.toString(id)).set("uname", member);
      }
    }
  }

  /** Adds missing members and properties; {@code watchdogs} is the value of have-watchdog. */
  public static void complete(
      Element configuration,
      Collection<String> members,
      boolean watchdogs,
      String cluster,
      ZoneId zone) {
    Element nodes = configuration.getOrCreateChild("nodes");
    for (String member : members) {
      if (nodes.child("node", "uname", member) == null) {
        nodes.add(new Element("node").set("id", member).set("uname", member));
      }
    }
    property(configuration, "dc-version", VERSION, true);
    property(configuration, "cluster-infrastructure", "rulemaker", true);
    property(configuration, "have-watchdog", Boolean.toString(watchdogs), true);
    property(configuration, "cluster-name", cluster, false);
    // Record the time zone, so that all leaders and later simulations use the same local time.
    property(configuration, LocalTime.OPTION, zone.getId(), false);
  }

  /**
   * Copies the entries that the cluster and its agents maintain into a configuration that is to
   * replace the current one. The leader then has nothing to add, so a client can compare the two.
   */
  public static void keep(Element current, Element replacement) {
    ConfigurationMerger.keepNodes(replacement, current);
    keepOwnedProperties(current, replacement);
    DEFAULTED.forEach(name -> keepProperty(current, replacement, name, false));
    new AgentEntries(current, replacement).overwrite();
  }

  /** Copies the properties that only the leader sets from the current configuration. */
  public static void keepOwnedProperties(Element current, Element other) {
    OWNED.forEach(name -> keepProperty(current, other, name, true));
  }

  private static void keepProperty(Element current, Element other, String name, boolean replace) {
    Element options = current.child("crm_config");
    Element pair = options == null ? null : options.pair("cluster_property_set", name);
    if (pair != null) {
      property(other, name, pair.get("value"), replace);
    }
  }

  /**
   * Returns whether a disconnected member may start alone from its copy of a CIB. It would fence
   * only the nodes in that copy, so the cluster must not grow.
   */
  boolean absentMemberIgnoresQuorum(Element cib) {
    Members members = quorum.metadataOf(cib).members();
    return !term.followers().names().containsAll(members.names(Members.State.MEMBER))
        && IgnoredQuorum.isCombinedWithFencing(cib)
        && !IgnoredQuorum.isUnsafe(cib, members.names());
  }

  /** Adds the missing executors, and corrects the type of a node whose role has changed. */
  private void addExecutors(Element configuration) {
    Set<String> missing = new LinkedHashSet<>(term.followers().executors());
    Element nodes = configuration.getOrCreateChild("nodes");
    for (Element node : nodes.children("node")) {
      String name = node.get("uname", "");
      if (missing.remove(name)) {
        node.set("type", "remote");
      } else if (term.followers().names().contains(name) && "remote".equals(node.get("type"))) {
        node.set("type", null);
      }
    }
    if (!missing.isEmpty() && absentMemberIgnoresQuorum(control.cib())) {
      control.note(
          "Cannot add the executors " + missing + ": " + IgnoredQuorum.ABSENT_MEMBER,
          () -> absentMemberIgnoresQuorum(control.cib()));
    } else {
      missing.forEach(name -> nodes.add("node", name).set("uname", name).set("type", "remote"));
    }
  }

  private static void property(Element configuration, String name, String value, boolean replace) {
    Element options = configuration.getOrCreateChild("crm_config");
    Element existing = options.pair("cluster_property_set", name);
    if (existing == null) {
      options.getOrCreateChild("cluster_property_set", SET).addPair(SET + "-" + name, name, value);
    } else if (replace) {
      existing.set("value", value);
    }
  }
}
