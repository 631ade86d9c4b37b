package io.rulemaker.tools.resource;

import io.rulemaker.admin.common.ActiveNodes;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.MoveTarget;
import io.rulemaker.cib.edit.PlacementEdit;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.cib.value.IsoDuration;
import io.rulemaker.scheduler.config.Lifetime;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.tools.common.ExitStatus;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The commands {@code --move}, {@code --ban} and {@code --clear}. */
final class Moves {
  private final Request request;
  private final ResourceOptions options;

  private final List<Consumer<Element>> edits = new ArrayList<>();
  private boolean promotedOnly;

  Moves(Request request) {
    this.request = request;
    this.options = request.options;

    this.promotedOnly = options.promoted;
  }

  void ban() {
    Resource resource = request.wholeResource();
    ActiveNodes.requireMovable(request.cluster(), resource.id);
    addBan(request.node().orElseGet(() -> onlyNode(resource)));
    request.edit(edits);
  }

  void move() {
    Resource resource = request.wholeResource();
    ActiveNodes.requireMovable(request.cluster(), resource.id);
    if (options.node == null) {
      ban();
      return;
    }
    Node target = request.requiredNode();
    if (promotedOnly && !resource.isInPromotableClone()) {
      request.inform("Ignoring --promoted option: %s is not promotable", options.resource);
      promotedOnly = false;
    }
    List<Node> promoted = promotedNodes(resource);
    List<Node> current =
        promotedOnly || !promoted.isEmpty() ? promoted : Request.activeNodes(resource);
    if (current.size() > 1 && !(resource instanceof Clone)) {
      throw Request.failure(ExitStatus.MULTIPLE);
    }
    boolean alreadyThere = current.equals(List.of(target));
    if (alreadyThere && !options.force) {
      throw Request.failure(ExitStatus.EXISTS);
    }
    clear(target, false);
    remove(this::isPreference);
    MoveTarget preferred = target(target);
    edits.add(
        configuration ->
            new PlacementEdit(configuration).writePreference(options.resource, preferred));
    if (options.force && !alreadyThere) {
      leave(current, target);
    }
    request.edit(edits);
  }

  private void leave(List<Node> current, Node target) {
    if (current.size() == 1) {
      addBan(current.get(0));
    } else if (current.size() > 1) {
      String state = promotedOnly ? "promoted" : "active";
      request.inform(
          "Resource '%s' is currently %s in %d locations. One may now move to %s",
          options.resource, state, current.size(), target.name);
      request.inform(
          "To prevent '%s' from being %s at a specific location, specify a node.",
          options.resource, state);
    }
  }

  private void addBan(Node node) {
    MoveTarget banned = target(node);
    edits.add(configuration -> new PlacementEdit(configuration).writeBan(options.resource, banned));
    request.inform(
        "WARNING: Creating rsc_location constraint '%1$s' with a score of -INFINITY for resource %2$s on %3$s.\n"
            + "\tThis will prevent %2$s from %4$s on %3$s until the constraint is removed using the clear option or by editing the CIB with an appropriate tool\n"
            + "\tThis will be the case even if %3$s is the last node in the cluster",
        PlacementEdit.banId(options.resource, node.name),
        options.resource,
        node.name,
        promotedOnly ? "being promoted" : "running");
  }

  /** Returns the only node on which a resource is active or, failing that, promoted. */
  private Node onlyNode(Resource resource) {
    List<Node> active = Request.activeNodes(resource);
    List<Node> promoted = promotedNodes(resource);
    if (active.size() == 1 || promoted.size() == 1) {
      return (active.size() == 1 ? active : promoted).get(0);
    }
    String advice = ".\nTo prevent '%1$s' from running on a specific location, specify a node.";
    String text =
        "Resource '%1$s' not moved: active in %2$d locations"
            + (resource.isInPromotableClone()
                ? " (promoted in %3$d)"
                    + advice
                    + "To prevent '%1$s' from being promoted at a specific location, specify a node and the --promoted option."
                : advice);
    throw ExitStatus.USAGE.exception(text, options.resource, active.size(), promoted.size());
  }

  private static List<Node> promotedNodes(Resource resource) {
    return resource instanceof Clone clone
        ? clone.instances.stream()
            .filter(instance -> instance.role() == Role.PROMOTED)
            .flatMap(instance -> Request.activeNodes(instance).stream())
            .toList()
        : List.of();
  }

  private MoveTarget target(Node node) {
    return new MoveTarget(node.name, promotedOnly ? "Promoted" : "Started", end());
  }

  /**
   * Prints and returns the expiry time of the constraint, or returns null if no lifetime is set.
   */
  private String end() {
    if (options.lifetime == null) {
      return null;
    }
    Optional<IsoDuration> lifetime = IsoDuration.parse(options.lifetime);
    if (lifetime.isEmpty()) {
      request.output.error(
          "Invalid duration specified: %s\nPlease refer to https://en.wikipedia.org/wiki/ISO_8601#Durations for examples of valid durations"
              .formatted(options.lifetime));
      throw ExitStatus.USAGE.silentException();
    }
    String end =
        Dates.formatUtc(lifetime.get().after(ZonedDateTime.now(ZoneOffset.UTC)).toInstant());
    request.inform("Migration will take effect until: %s", end);
    return end;
  }

  void clear() {
    if (options.resource != null || !options.expired) {
      request.wholeResource();
    }
    Set<String> removed = constraintIds();
    if (options.expired) {
      request.locations().stream()
          .filter(this::isSelectedAndExpired)
          .forEach(expired -> remove(each -> each.id().equals(expired.id())));
    } else {
      for (Node node : request.node().map(List::of).orElse(request.cluster().nodes)) {
        clear(node, options.force);
      }
    }
    request.edit(edits);
    removed.removeAll(constraintIds());
    removed.forEach(id -> request.inform("Removing constraint: %s", id));
  }

  /**
   * Removes the resource's ban from a node, and its move constraint for that node or for any node.
   */
  private void clear(Node node, boolean anyPreference) {
    String ban = PlacementEdit.banId(options.resource, node.name);
    remove(
        each ->
            ban.equals(each.id())
                || (isPreference(each) && (anyPreference || node.name.equals(each.get("node")))));
    // A move constraint with a lifetime is removed in a separate change, which creates another CIB
    // version.
    remove(each -> isPreference(each) && node.name.equals(PlacementEdit.nodeOf(each)));
  }

  private boolean isPreference(Element location) {
    return PlacementEdit.preferenceId(options.resource).equals(location.id());
  }

  private void remove(Predicate<Element> condition) {
    edits.add(configuration -> new PlacementEdit(configuration).deleteWhere(condition));
  }

  private boolean isSelectedAndExpired(Element location) {
    long now = Cibs.nowSeconds();
    return location.id().startsWith("cli-")
        && Dates.parse(Lifetime.end(location), now, ZoneId.systemDefault()).orElse(now) < now
        && (options.resource == null || options.resource.equals(location.get("rsc")))
        && (options.node == null || options.node.equalsIgnoreCase(PlacementEdit.nodeOf(location)))
        && (!promotedOnly || List.of("Promoted", "Master").contains(location.get("role", "")));
  }

  private Set<String> constraintIds() {
    return request.locations().stream()
        .map(Element::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
