package io.rulemaker.harness.sim;

import static io.rulemaker.harness.sim.ResourceEdits.Kind.RECLONE;
import static io.rulemaker.harness.sim.ResourceEdits.Kind.REGROUP;

import io.rulemaker.admin.ConfigurationChanges;
import io.rulemaker.admin.ConsoleChanges;
import io.rulemaker.admin.DocumentChanges;
import io.rulemaker.admin.FencingChanges;
import io.rulemaker.admin.MemberChanges;
import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.PolicyChanges;
import io.rulemaker.admin.ResourceChanges;
import io.rulemaker.admin.TicketChanges;
import io.rulemaker.admin.ValueSet;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.TicketAction;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.ConfigurationFiles;
import io.rulemaker.admin.common.ConfigurationSource;
import io.rulemaker.admin.recipe.Recipe;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.membership.Command;
import io.rulemaker.simulator.CibQueries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The operations of the simulated operator. {@code OperatorCoverageTest} fails if the admin API has
 * an operation that is missing here.
 */
final class AdminOperations {
  private static final List<AdminOperation> ALL = new ArrayList<>();

  static final AdminOperation CLEAN_UP =
      define(
          "ResourceChanges.cleanup",
          4,
          t -> ResourceChanges.cleanup(t.resourceOrAll(), t.nodeOrAll()));
  static final AdminOperation REFRESH =
      define(
          "ResourceChanges.refresh",
          4,
          t -> ResourceChanges.refresh(t.resourceOrAll(), t.nodeOrAll()));
  static final AdminOperation MOVE =
      define(
          "ResourceChanges.move",
          2,
          t -> ResourceChanges.move(t.resource(), t.anyNode(), null, false));
  static final AdminOperation BAN =
      define(
          "ResourceChanges.ban",
          2,
          t -> ResourceChanges.ban(t.resource(), t.node(), null, false),
          followUp(
              "ResourceChanges.clear",
              t -> ResourceChanges.clear(t.topLevelResource(), null, false)));
  static final AdminOperation UNMANAGE =
      define(
          "ResourceChanges.unmanage",
          2,
          t -> ResourceChanges.unmanage(t.resources()),
          followUp(
              "ResourceChanges.manage",
              t -> ResourceChanges.manage(List.of(t.topLevelResource()))));
  static final AdminOperation RESOURCE_MAINTENANCE =
      define(
          "ValueSet.set maintenance",
          1,
          t -> ValueSet.META_ATTRIBUTES.set(t.topLevelResource(), entry("maintenance", "true")),
          followUp(
              "ValueSet.set end of maintenance",
              t -> ValueSet.META_ATTRIBUTES.set(t.topLevelResource(), entry("maintenance", null))));
  static final AdminOperation NODE_MAINTENANCE =
      define(
          "NodeChanges.maintenance",
          2,
          t -> NodeChanges.maintenance(t.nodes()),
          followUp("NodeChanges.ready", t -> NodeChanges.ready(t.nodes())));
  static final AdminOperation CLUSTER_MAINTENANCE = property("maintenance-mode", "true");
  static final AdminOperation DISABLE_PROBES = property("enable-startup-probes", "false");
  static final AdminOperation LIMIT_FENCING_ATTEMPTS = property("stonith-max-attempts", "1");
  static final AdminOperation LIMIT_DISCOVERY =
      define("ConfigurationChanges.define resource-discovery", 3, AdminOperations::limitDiscovery);
  static final AdminOperation SET_SHUTDOWN =
      define(
          "NodeChanges.setTransientAttributes shutdown",
          2,
          t ->
              NodeChanges.setTransientAttributes(
                  t.node(), entry("shutdown", t.random().percent(80) ? "1" : null)));
  static final AdminOperation LEAVE =
      define("MemberChanges.leave", 2, t -> MemberChanges.leave(t.node()));
  static final AdminOperation DELETE_NODE =
      define("NodeChanges.delete", 2, t -> NodeChanges.delete(t.nodes()));
  static final AdminOperation DELETE_EXECUTOR =
      define(
          "NodeChanges.delete executor",
          6,
          t -> t.machine().votes() ? null : NodeChanges.delete(t.nodes()),
          DELETE_NODE);

  /** The caller must keep the machine off until the command can no longer take effect. */
  static final AdminOperation CONFIRM_DOWN =
      followUp(
          "FencingChanges.confirmDown",
          t -> t.isOutdatedPeer() ? null : FencingChanges.confirmDown(t.node()));

  /** Only {@link RemedyDrill} releases a resource, after it has stopped it. */
  static final AdminOperation RELEASE = followUp("ResourceChanges.release", t -> null);

  private static final AdminOperation UNDO =
      define("ConfigurationChanges.undo", 2, t -> ConfigurationChanges.undo(null));
  static final AdminOperation RESTORE =
      define(
          "ConfigurationChanges.undo to a version",
          2,
          t ->
              t.versions().isEmpty()
                  ? null
                  : ConfigurationChanges.undo(t.random().pick(t.versions())));
  static final AdminOperation DELETE =
      define(
          "ConfigurationChanges.delete",
          2,
          t -> ConfigurationChanges.delete(List.of(t.service())),
          UNDO);
  static final AdminOperation RENAME =
      define(
          "ConfigurationChanges.rename",
          2,
          t ->
              ConfigurationChanges.rename(
                  t.coin() ? t.service() : t.topLevelResource(), "r" + t.number()),
          UNDO);
  static final AdminOperation RETYPE =
      define("DocumentChanges.load retype", 2, AdminOperations::retype);
  static final AdminOperation CHANGE_GROUP =
      define("DocumentChanges.replace regroup", 2, t -> replace(REGROUP, t));
  static final AdminOperation CHANGE_CLONE =
      define("DocumentChanges.replace clone", 2, t -> replace(RECLONE, t));

  static final AdminOperation SET_PARAMETER =
      define(
          "ValueSet.set parameter",
          2,
          t -> ValueSet.PARAMETERS.set(t.service(), entry("number", t.number())));

  /** The change that the operator applies with an undo delay, and then confirms. */
  static final AdminOperation TENTATIVE_CHANGE =
      define(
          "ValueSet.set with an undo delay",
          2,
          t -> ValueSet.PARAMETERS.set(t.service(), entry("number", t.number())),
          define(
              "ConfigurationChanges.confirm",
              10,
              t ->
                  UnconfirmedChange.of(t.cib()).isEmpty() ? null : ConfigurationChanges.confirm()));

  static {
    defineResourceOperations();
    defineNodeOperations();
    defineConfigurationOperations();
    defineClusterOperations();
  }

  private AdminOperations() {}

  static List<AdminOperation> all() {
    return Collections.unmodifiableList(ALL);
  }

  private static void defineResourceOperations() {
    AdminOperation start =
        followUp(
            "ResourceChanges.start", t -> ResourceChanges.start(List.of(t.topLevelResource())));
    define("ResourceChanges.stop", 2, t -> ResourceChanges.stop(t.resources()), start);
    define("ResourceChanges.restart", 1, t -> ResourceChanges.restart(t.resource(), null));
    define(
        "ValueSet.set demotion",
        3,
        t -> requestRole(t, "Unpromoted"),
        followUp("ValueSet.set promotion", t -> requestRole(t, "Promoted")));
    define(
        "ResourceChanges.move promoted role",
        3,
        t ->
            t.promotable() == null
                ? null
                : ResourceChanges.move(t.promotable(), t.anyNode(), null, true));
    define(
        "Command.SubmitEvent failure",
        1,
        t -> send(new Command.SubmitEvent(new Event.FailureReported(t.service(), t.node()))));
  }

  private static void defineNodeOperations() {
    define(
        "NodeChanges.standby",
        2,
        t -> NodeChanges.standby(t.nodes(), t.coin()),
        followUp("NodeChanges.online", t -> NodeChanges.online(t.nodes())));
    define(
        "NodeChanges.setTransientAttributes",
        2,
        t -> {
          String name = t.random().pick(ConfigurationRepair.NODE_RESTRICTIONS);
          return NodeChanges.setTransientAttributes(
              t.node(), entry(name, name.startsWith("#health") ? "red" : "true"));
        });
    define(
        "NodeChanges.setReportedAttributes",
        1,
        t -> NodeChanges.setReportedAttributes(List.of(reportedLoad(t))));
    define(
        "Command.Dampen",
        1,
        t -> send(new Command.Dampen(reportedLoad(t), t.random().between(0, 3_000))));
    define(
        "Command.OnBehalfOf",
        1,
        t ->
            send(
                new Command.OnBehalfOf(
                    "root",
                    List.of(),
                    new Command.SubmitEvent(new Event.HistoryCleared(null, t.node(), false)))));
    define("FencingChanges.fence", 1, t -> FencingChanges.fence(t.node(), t.coin() ? "off" : null));
    define("FencingChanges.clearHistory", 2, t -> FencingChanges.clearHistory(t.nodeOrAll()));
  }

  private static void defineConfigurationOperations() {
    define("DocumentChanges.load monitor interval", 1, AdminOperations::changeInterval);
    define(
        "ConfigurationChanges.applyRecipe",
        1,
        t -> ConfigurationChanges.applyRecipe(Recipe.read("address"), entry("ip", "192.0.2.1")));
    define(
        "ConfigurationChanges.delete fence device",
        1,
        t -> ConfigurationChanges.delete(List.of("fencing")),
        UNDO);
    define(
        "DocumentChanges.load",
        1,
        t ->
            DocumentChanges.load(
                files(
                    new ConfigurationSource(
                        "new.crm",
                        "primitive q" + t.number() + " ocf:sim:Dummy op monitor interval=10s"))));
    define("DocumentChanges.saveEdited retype", 1, AdminOperations::retypeInEditor);
    define("DocumentChanges.replace", 1, t -> replace(t.coin() ? REGROUP : RECLONE, t));
    define(
        "DocumentChanges.saveEdited",
        1,
        t -> DocumentChanges.saveEdited(t.cib(), edited(t.coin() ? REGROUP : RECLONE, t), true));
    define(
        "DocumentChanges.erase",
        2,
        t -> hasDefaultSafetySettings(t) ? DocumentChanges.erase() : null,
        UNDO);
  }

  private static void defineClusterOperations() {
    property("stop-all-resources", "true");
    property("symmetric-cluster", "false");
    define(
        "TicketChanges.of",
        1,
        t -> TicketChanges.of("site", t.random().pick(List.of(TicketAction.values()))));
    define("PolicyChanges.enable", 4, t -> PolicyChanges.enable(List.of()));
    define(
        "MemberChanges.removeWitness",
        12,
        t -> t.cluster().witness() == null ? null : MemberChanges.removeWitness(),
        followUp("MemberChanges.addWitness", t -> MemberChanges.addWitness(members -> "w")));
    define(
        "ConfigurationChanges.addIntegration",
        1,
        t ->
            ConfigurationChanges.addIntegration(
                "log", "syslog", false, entry("server", "192.0.2.2:514")),
        followUp(
            "ConfigurationChanges.delete integration",
            t -> ConfigurationChanges.delete(List.of("log"))));
    define(
        "ConsoleChanges.enable",
        1,
        t -> ConsoleChanges.enable(8443),
        followUp("ConsoleChanges.disable", t -> ConsoleChanges.disable()));
    define(
        "ConsoleChanges.addUser",
        1,
        t -> ConsoleChanges.addUser("ann", new ConsoleSettings.Account("viewer", "0".repeat(64))),
        followUp("ConsoleChanges.removeUser", t -> ConsoleChanges.removeUser("ann")));
  }

  private static AdminOperation define(String name, int weight, Function<Targets, Change> factory) {
    return define(name, weight, factory, null);
  }

  private static AdminOperation define(
      String name, int weight, Function<Targets, Change> factory, AdminOperation followUp) {
    AdminOperation operation = new AdminOperation(name, weight, factory, followUp);
    ALL.add(operation);
    return operation;
  }

  /** Defines an operation that is never chosen at random. */
  private static AdminOperation followUp(String name, Function<Targets, Change> factory) {
    return define(name, 0, factory);
  }

  /** Defines an operation that sets a cluster property, and a follow-up that removes it. */
  private static AdminOperation property(String name, String value) {
    String method = "ConfigurationChanges.setProperties ";
    return define(
        method + name + "=" + value,
        2,
        t -> ConfigurationChanges.setProperties(entry(name, value)),
        followUp(
            method + name + " unset", t -> ConfigurationChanges.setProperties(entry(name, null))));
  }

  /** Disables the probes of the service on its node, with or without a ban. */
  private static Change limitDiscovery(Targets t) {
    String rule =
        switch (t.random().between(0, 3)) {
          case 0, 1 -> "exclusive 100: " + t.anyNode();
          case 2 -> "never -inf: " + t.node();
          default -> "never 0: " + t.node();
        };
    String statement =
        "location discovery-%s %s resource-discovery=%s"
            .formatted(t.service(), t.topLevelResource(), rule);
    return ConfigurationChanges.define(List.of(statement.split(" ")));
  }

  private static Change replace(ResourceEdits.Kind kind, Targets t) {
    return DocumentChanges.replace(files(edited(kind, t)));
  }

  private static Change load(Element object) {
    return DocumentChanges.load(files(source(object)));
  }

  private static Change requestRole(Targets t, String role) {
    String clone = t.promotable();
    return clone == null ? null : ValueSet.META_ATTRIBUTES.set(clone, entry("target-role", role));
  }

  private static Change changeInterval(Targets t) {
    String interval = t.random().between(5, 9) + "s";
    Element primitive = t.primitive();
    Element operations = primitive == null ? null : primitive.child("operations");
    Element monitor = operations == null ? null : operations.child("op", "name", "monitor");
    if (monitor == null) {
      return null;
    }
    monitor.set("interval", interval);
    return load(primitive);
  }

  private static Change retype(Targets t) {
    Element primitive = t.primitive();
    return primitive == null ? null : load(primitive.set("type", "Type" + t.number()));
  }

  private static Change retypeInEditor(Targets t) {
    Element primitive = t.primitive();
    if (primitive == null) {
      return null;
    }
    String xml = CibWriter.write(primitive.copy().set("type", "Type" + t.number()));
    return DocumentChanges.saveEdited(
        List.of(primitive), new ConfigurationSource("edited.crm", "xml " + xml.replace("\n", "")));
  }

  /** Returns whether erasing the properties keeps the settings that the checkers rely on. */
  private static boolean hasDefaultSafetySettings(Targets t) {
    String policy = CibQueries.property(t.cib(), "no-quorum-policy");
    return t.cluster().fences()
        && !t.cluster().hasWatchdogs()
        && t.cluster().witness() == null
        && (policy == null || policy.equals("stop"));
  }

  private static ConfigurationSource edited(ResourceEdits.Kind kind, Targets t) {
    try {
      return source(ResourceEdits.apply(kind, t));
    } catch (EditException e) {
      throw AdminException.of(e);
    }
  }

  private static ConfigurationSource source(Element xml) {
    return new ConfigurationSource("cluster.xml", CibWriter.write(xml));
  }

  private static Event.AttributeChanged reportedLoad(Targets t) {
    return new Event.AttributeChanged(t.node(), "load", t.number());
  }

  /** Returns a change that sends a command that only the low-level tools use. */
  private static Change send(Command command) {
    return context -> context.submit(command, "Sent the command");
  }

  /** Returns a map with one entry, whose value may be null. */
  private static Map<String, String> entry(String name, String value) {
    return Collections.singletonMap(name, value);
  }

  private static ConfigurationFiles files(ConfigurationSource source) {
    return new ConfigurationFiles(source.name(), List.of(source), List.of(), false);
  }
}
