package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.cli.report.StatusJson;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.admin.EditException;
import io.rulemaker.engine.cib.CibWriter;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.model.Primitive;
import io.rulemaker.engine.model.Resource;
import io.rulemaker.engine.model.Role;
import io.rulemaker.engine.report.OutlineWriter;
import io.rulemaker.engine.report.StatusReport;
import io.rulemaker.engine.report.StatusXml;
import io.rulemaker.engine.status.FailCounts;
import io.rulemaker.engine.value.Score;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that list resources and show their location and configuration. */
@Command(
    name = "resource",
    description = "Show, move, start, stop and configure cluster resources.")
final class ResourceCommand extends ClusterChangeCommand {

  @Command(name = "list", description = "List all resources with their state.")
  static void list(
      @Mixin LiveSession session,
      @Mixin Output output,
      @Option(names = "--ids", description = "Show only the IDs of primitives and their instances.")
          boolean ids,
      @Option(names = "--services", description = "Show only resources that are not fence devices.")
          boolean services,
      @Option(names = "--devices", description = "Show only fence devices.") boolean devices)
      throws CommandFailure {
    Cluster cluster = LiveSession.observe(session.state().cib());
    if (services || devices) {
      new StatusReport(cluster, true, Set.of())
          .writeResources(new OutlineWriter(session::line), each -> isDevice(each) == devices);
      return;
    }
    if (ids) {
      cluster.resources.stream()
          .flatMap(resource -> resource.primitives().stream())
          .forEach(primitive -> session.line(primitive.id));
      return;
    }
    output.show(
        session.console(),
        () ->
            new StatusReport(cluster, true, Set.of())
                .writeResources(new OutlineWriter(session::line)),
        () -> new StatusJson(Output.mapper()).of(cluster).get("resources"),
        () -> StatusXml.resources(cluster));
  }

  private static boolean isDevice(Resource resource) {
    return resource.primitives().stream().allMatch(each -> each.config.agent().isFenceDevice());
  }

  @Command(
      name = "where",
      aliases = "locate",
      description = {
        "Show where a resource is running.",
        "For scripts, --here and --on print nothing and exit with 0 if the resource is"
            + " fully active on that node (all members of a group, any instance of a clone),"
            + " otherwise with 1."
      })
  static int where(
      @Mixin LiveSession session,
      @Mixin Output output,
      @Parameters(paramLabel = "RESOURCE") String id,
      @Option(
              names = "--here",
              description = "Test whether the resource is running on the local node.")
          boolean here,
      @Option(
              names = "--on",
              paramLabel = "NODE",
              description = "Test whether the resource is running on this node.")
          String on,
      @Option(names = "--promoted", description = "Consider only the promoted role.")
          boolean promoted)
      throws CommandFailure {
    Reply.State state = session.state();
    Resource resource = ActiveNodes.require(LiveSession.observe(state.cib()), id);
    if (here || on != null) {
      String node = here ? state.node() : on;
      return ActiveNodes.runsOn(resource, node, promoted) ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
    }
    Map<String, Role> places = ActiveNodes.of(resource);
    if (promoted) {
      places.values().removeIf(role -> role != Role.PROMOTED);
    }
    output.show(
        session.console(),
        () -> {
          if (places.isEmpty()) {
            // Use standard error, because scripts take the last word of the output as the node
            // name.
            session.console().error("resource " + id + " is NOT running");
          }
          places.forEach(
              (node, role) ->
                  session.line(
                      "resource "
                          + id
                          + " is running on: "
                          + node
                          + (role == Role.PROMOTED ? " Promoted" : "")));
        },
        () -> json(id, places),
        () -> xml(id, places));
    return ExitCodes.OK;
  }

  @Command(
      name = "failcount",
      description = "Show resource fail counts by node; 'resource cleanup' resets them.")
  static void failures(
      @Mixin LiveSession session,
      @Option(
              names = "--on",
              paramLabel = "NODE",
              description = "Show only fail counts on this node.")
          String on,
      @Parameters(arity = "0..1", paramLabel = "RESOURCE") String id)
      throws CommandFailure {
    Cluster cluster = LiveSession.observe(session.state().cib());
    List<? extends Resource> asked =
        id == null ? cluster.resources : List.of(ActiveNodes.require(cluster, id));
    boolean none = true;
    for (Resource resource : asked) {
      for (Primitive primitive : resource.primitives()) {
        List<String> lines = new ArrayList<>();
        for (Node node : cluster.nodes) {
          int count = FailCounts.of(cluster, primitive, node, false, false);
          if (count > 0 && (on == null || on.equals(node.name))) {
            lines.add("  " + node.name + ": " + Score.text(count));
          }
        }
        if (!lines.isEmpty()) {
          session.line("Failcounts for resource '" + primitive.id + "'");
          lines.forEach(session::line);
          none = false;
        }
      }
    }
    if (none) {
      session.line(id == null ? "No failcounts" : "No failcounts for resource '" + id + "'");
    }
  }

  private static Map<String, Object> json(String id, Map<String, Role> places) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("resource", id);
    Map<String, String> nodes = new LinkedHashMap<>();
    places.forEach((node, role) -> nodes.put(node, role.text()));
    json.put("nodes", nodes);
    return json;
  }

  private static Element xml(String id, Map<String, Role> places) {
    Element xml = new Element("nodes").set("resource", id);
    places.forEach(
        (node, role) ->
            xml.add(new Element("node"))
                .set("name", node)
                .set("state", role == Role.PROMOTED ? "promoted" : null));
    return xml;
  }

  @Command(name = "show", description = "Show the configuration of a resource.")
  static void show(@Mixin LiveSession session, @Parameters(paramLabel = "RESOURCE") String id)
      throws CommandFailure {
    session.line(CibWriter.write(configured(session.state(), id)).stripTrailing());
  }

  @Command(name = "param", description = "Show or set a resource's parameters; NAME= removes one.")
  static int param(
      @Mixin ChangeSession session,
      @Mixin Output output,
      @Parameters(index = "0", paramLabel = "RESOURCE") String id,
      @Parameters(index = "1..*", paramLabel = "NAME[=VALUE]") List<String> pairs)
      throws CommandFailure {
    return ConfiguredValues.PARAMETERS.showOrSet(session, output, id, pairs);
  }

  @Command(
      name = "meta",
      description = "Show or set a resource's meta attributes; NAME= removes one.")
  static int meta(
      @Mixin ChangeSession session,
      @Mixin Output output,
      @Parameters(index = "0", paramLabel = "RESOURCE") String id,
      @Parameters(index = "1..*", paramLabel = "NAME[=VALUE]") List<String> pairs)
      throws CommandFailure {
    return ConfiguredValues.META_ATTRIBUTES.showOrSet(session, output, id, pairs);
  }

  @Command(
      name = "utilization",
      description = "Show or set a resource's utilization; NAME= removes one.")
  static int utilization(
      @Mixin ChangeSession session,
      @Mixin Output output,
      @Parameters(index = "0", paramLabel = "RESOURCE") String id,
      @Parameters(index = "1..*", paramLabel = "NAME[=VALUE]") List<String> pairs)
      throws CommandFailure {
    return ConfiguredValues.UTILIZATION.showOrSet(session, output, id, pairs);
  }

  private static Element configured(Reply.State state, String id) throws CommandFailure {
    try {
      return new ConfigurationEdit(state.cib()).tree().resource(id);
    } catch (EditException e) {
      throw LiveSession.impossible(e);
    }
  }
}
