package io.rulemaker.cli.live;

import io.rulemaker.admin.ClusterQueries;
import io.rulemaker.admin.ValueSet;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.Page;
import io.rulemaker.analysis.report.ResourceSection;
import io.rulemaker.analysis.report.ResourceText;
import io.rulemaker.analysis.report.ResourceXml;
import io.rulemaker.analysis.report.Selection;
import io.rulemaker.analysis.report.View;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that show resources and their settings. */
@Command(
    name = "resource",
    addMethodSubcommands = false,
    description = "Show, move, start, stop and configure cluster resources.")
public final class ResourceCommand extends ClusterChangeCommand {

  @Command(name = "list", description = "List all resources with their state.")
  static void list(
      @Mixin LiveSession session,
      @Mixin OptionChecks checks,
      @Option(names = "--ids", description = "Show only the IDs of primitives and their instances.")
          boolean ids,
      @Option(names = "--services", description = "Show only resources that are not fence devices.")
          boolean services,
      @Option(names = "--devices", description = "Show only fence devices.") boolean devices) {
    checks.exclusive("--ids", "--services", "--devices");
    ClusterQueries.ResourceList all = session.admin().cluster().resources();
    Cluster cluster = all.cluster();
    View view = View.ofNative(cluster);
    OutlineWriter text = new OutlineWriter(session::line);
    if (services || devices) {
      ClusterQueries.ResourceList filtered = all.only(devices);
      session.output.show(filtered, () -> print(view, filtered.resources(), text));
    } else if (ids) {
      session.output.list(cluster.primitives().stream().map(primitive -> primitive.id).toList());
    } else {
      session.output.show(
          all,
          () -> new ResourceSection(view, Page.ofText(text)).write(),
          () -> new ResourceXml(view).all().toElement());
    }
  }

  @Command(
      name = "where",
      aliases = "locate",
      description = {
        "Show where a resource is running.",
        "With --here or --on, prints nothing and exits with 0 if the resource runs on"
            + " that node, otherwise with 1. A group is considered running on a node only if"
            + " all its members run there."
      })
  static int where(
      @Mixin LiveSession session,
      @Mixin OptionChecks checks,
      @Parameters(paramLabel = "RESOURCE", description = "ID of the resource.") String id,
      @Option(
              names = "--here",
              description = "Exit with 0 if the resource runs on the local node, otherwise with 1.")
          boolean here,
      @Option(
              names = "--on",
              paramLabel = "NODE",
              description = "Exit with 0 if the resource runs on NODE, otherwise with 1.")
          String on,
      @Option(
              names = "--promoted",
              description = "Consider only the nodes on which the resource is promoted.")
          boolean promoted) {
    checks.exclusive("--here", "--on");
    if (here || on != null) {
      ClusterQueries.ResourcePresence presence =
          session.admin().cluster().runsOn(id, here ? null : on, promoted);
      session.output.show(presence);
      return presence.running() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
    }
    ClusterQueries.ResourceLocation location = session.admin().cluster().locate(id, promoted);
    session.output.show(location, () -> print(session, id, location.nodes()), () -> xml(location));
    return ExitCodes.OK;
  }

  private static void print(View view, List<? extends Resource> resources, OutlineWriter text) {
    Set<String> ids = resources.stream().map(resource -> resource.id).collect(Collectors.toSet());
    text.begin();
    if (!new ResourceText(view.with(new Selection(null, ids))).writeAll(text)) {
      text.item("No resources");
    }
    text.end();
  }

  private static void print(LiveSession session, String id, Map<String, String> nodes) {
    if (nodes.isEmpty()) {
      // Use standard error: scripts read the last word of standard output as the node name.
      session.output.console.error("resource " + id + " is NOT running");
    }
    nodes.forEach(
        (node, role) -> {
          String suffix = isPromoted(role) ? " Promoted" : "";
          session.line("resource " + id + " is running on: " + node + suffix);
        });
  }

  private static Element xml(ClusterQueries.ResourceLocation location) {
    Element xml = new Element("nodes").set("resource", location.resource());
    for (Map.Entry<String, String> node : location.nodes().entrySet()) {
      String state = isPromoted(node.getValue()) ? "promoted" : null;
      xml.add(new Element("node")).set("name", node.getKey()).set("state", state);
    }
    return xml;
  }

  private static boolean isPromoted(String role) {
    return role.equals(Role.PROMOTED.text());
  }

  @Command(name = "param", description = "Show, set or remove a resource's agent parameters.")
  static void param(
      @Mixin ChangeSession session,
      @Option(
              names = "--utilization",
              description = "Use the capacities that the resource needs, such as cpu, instead.")
          boolean utilization,
      @Mixin Values values) {
    ValueSet set = utilization ? ValueSet.UTILIZATION : ValueSet.PARAMETERS;
    Arguments.showOrSet(session, set, values.id, values.pairs);
  }

  @Command(
      name = "meta",
      description =
          "Show, set or remove a resource's meta attributes, such as priority. To demote all"
              + " instances of a promotable clone, set target-role=Unpromoted.")
  static void meta(@Mixin ChangeSession session, @Mixin Values values) {
    Arguments.showOrSet(session, ValueSet.META_ATTRIBUTES, values.id, values.pairs);
  }

  static final class Values {
    @Parameters(index = "0", paramLabel = "RESOURCE", description = "ID of the resource.")
    private String id;

    @Parameters(
        index = "1..*",
        paramLabel = "NAME[=VALUE]",
        description = "Settings to show (NAME), set (NAME=VALUE) or remove (NAME=).")
    private List<String> pairs;
  }
}
