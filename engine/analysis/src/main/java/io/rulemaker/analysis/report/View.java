package io.rulemaker.analysis.report;

import io.rulemaker.cib.value.ExitText;
import io.rulemaker.cib.value.ResultText;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An observed cluster, with the part of it to display and the display options.
 *
 * @param unknown the states to display as unknown
 */
public record View(Cluster cluster, Selection selection, Set<Show> options, Uncertainty unknown) {

  /** Creates a view of the status as the CIB records it. */
  public View(Cluster cluster, Selection selection, Set<Show> options) {
    this(cluster, selection, options, Uncertainty.recordedIn(cluster.cib));
  }

  /** Creates a view of the whole cluster. */
  public static View of(Cluster cluster, Show... options) {
    return new View(cluster, Selection.ALL, Set.of(options));
  }

  /** Creates a view with the options that all native commands use. */
  public static View ofNative(Cluster cluster) {
    return new View(cluster, Selection.ALL, Show.NATIVE).with(Show.PENDING);
  }

  /** Returns the name of an agent's exit code. */
  public String exitText(int exitCode) {
    return shows(Show.CURRENT_RESULT_NAMES)
        ? ExitText.of(exitCode)
        : ResultText.ofExitCode(exitCode);
  }

  /** Returns the name of an execution state. */
  public String stateText(int state) {
    return shows(Show.CURRENT_RESULT_NAMES) ? ExitText.ofState(state) : ResultText.ofState(state);
  }

  boolean shows(Show option) {
    return options.contains(option);
  }

  /** Returns a view that displays the given states as unknown. */
  public View with(Uncertainty states) {
    return new View(cluster, selection, options, states);
  }

  /** Returns a view of other nodes and resources. */
  public View with(Selection selected) {
    return new View(cluster, selected, options, unknown);
  }

  /** Returns a view with one more option. */
  public View with(Show option) {
    Set<Show> more = EnumSet.of(option);
    more.addAll(options);
    return new View(cluster, selection, more, unknown);
  }

  /** Returns the description of a resource, or null if it has none or the view omits it. */
  String description(Resource resource) {
    return shows(Show.DESCRIPTIONS) || shows(Show.CURRENT_ATTRIBUTES) && shows(Show.WITHOUT_NODE)
        ? resource.config.definition().get("description")
        : null;
  }

  View withAllResources() {
    return with(selection.withAllResources());
  }

  List<Node> nodes() {
    return cluster.nodes.stream().filter(node -> selection.hasNode(node.name)).toList();
  }

  /** Returns the selected primitives that are active on a node. */
  List<Primitive> resourcesOn(Node node) {
    return node.active.stream().filter(selection::covers).toList();
  }

  /** Returns the top-level resources for the resource list. */
  List<Resource> resources() {
    return cluster.resources.stream().filter(this::isListed).toList();
  }

  /** Returns whether the state of a resource qualifies it for the resource list. */
  boolean isInListedState(Resource resource) {
    return !Activity.isGone(resource)
        && (shows(Show.INACTIVE) || mayBeActive(resource))
        && !(shows(Show.BY_NODE) && Activity.isFullyActive(resource));
  }

  /** Returns whether a part of a resource is active, or in an unknown state. */
  boolean mayBeActive(Resource resource) {
    return Activity.isActive(resource) || resource.primitives().stream().anyMatch(unknown::covers);
  }

  private boolean isListed(Resource resource) {
    return isInListedState(resource)
        && !(shows(Show.WITHOUT_INTERNAL) && resource.config.internal())
        && (shows(Show.BY_NODE) || selection.hasNodeOf(resource))
        && selection.namesPartOf(resource);
  }

  /** Returns the selected parts of a replica in display order. */
  List<Primitive> parts(Bundle.Replica replica) {
    return Stream.of(
            replica.address(), replica.instance(), replica.container(), replica.connection())
        .filter(part -> part != null && selection.covers(part))
        .filter(part -> selection.hasNodeOf(replica.container()))
        .toList();
  }
}
