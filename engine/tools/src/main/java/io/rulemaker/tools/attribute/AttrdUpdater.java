package io.rulemaker.tools.attribute;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scheduler.config.NodeReader;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code attrd_updater}: reads and changes transient attributes in the running cluster. */
@CommandLine.Command(description = "Read and change transient node attributes.")
public final class AttrdUpdater extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();
  @Mixin final WaitOption waitOption = new WaitOption();

  @Option(
      names = {"-n", "--name"},
      paramLabel = "NAME",
      description = "Name of the attribute to query or change.")
  private String name;

  @Option(
      names = {"-P", "--pattern"},
      paramLabel = "REGEX",
      description = "Change all attributes of the node whose names match this regular expression.")
  private String pattern;

  @Option(
      names = {"-U", "--update", "-v", "-B", "--update-both"},
      paramLabel = "VALUE",
      description = "Set the attribute to this value.")
  private String value;

  @Option(
      names = {"-Y", "--update-delay"},
      description = "Change the delay of an attribute; only --delay=0 is supported.")
  private boolean updateDelay;

  @Option(
      names = {"-Q", "--query"},
      description = "Print the value of the attribute (the default action).")
  private boolean query;

  @Option(
      names = {"-D", "--delete"},
      description = "Delete the attribute.")
  private boolean delete;

  @Option(
      names = {"-R", "--refresh"},
      description = "Accepted for compatibility; values are never cached.")
  private boolean refresh;

  @Option(
      names = {"-d", "--delay"},
      paramLabel = "DURATION",
      description = "Delay the change by this duration, unless a later change replaces it.")
  private String delay = "0";

  @Option(
      names = {"-N", "--node"},
      paramLabel = "NODE",
      description = "Query or change the attribute on this node.")
  private String node;

  @Option(
      names = {"-A", "--all"},
      description = "Print the value of the attribute on every node.")
  private boolean all;

  @Option(
      names = {"-p", "--private"},
      description = "Create the attribute as private, which hides it from the scheduler.")
  private boolean hidden;

  @Option(
      names = {"-s", "--set"},
      paramLabel = "ID",
      description = "Create the attribute in the attribute set with this ID.")
  private String set;

  @Option(
      names = {"-z", "--utilization"},
      description = "Create the attribute as a capacity of the node; overrides --set.")
  private boolean utilization;

  @Option(
      names = {"-l", "--lifetime", "-S", "--section"},
      paramLabel = "LIFETIME",
      description = "Accepted for compatibility; the attribute is always transient.")
  String lifetime;

  @Option(
      names = {"-V", "--verbose", "-q", "--quiet"},
      description = "Accepted for compatibility; there is no debug output.")
  boolean[] verbosity;

  @Override
  protected ExitStatus run() {
    if (Stream.of(value != null, updateDelay, query, delete, refresh).filter(on -> on).count()
        > 1) {
      throw ExitStatus.USAGE.exception("Specify only one command");
    }
    if (name != null && pattern != null) {
      throw ExitStatus.USAGE.exception("Specify either --name or --pattern");
    }
    if (name == null && !refresh && (pattern == null || (value == null && !delete))) {
      throw ExitStatus.USAGE.exception("Command requires --name argument");
    }
    long delayMs =
        Durations.interval(delay)
            .orElseThrow(() -> ExitStatus.USAGE.exception("Invalid delay '%s'", delay));
    if (updateDelay && delayMs > 0) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
          "A stored delay is not supported; pass --delay with each update");
    }
    Element cib = call.live().admin().state().cib();
    if (value != null || delete) {
      String target = KnownNode.canonicalName(cib, TargetNode.name(call, node));
      String setId = utilization ? NodeReader.utilizationSet(target) : set;
      for (String each : pattern == null ? List.of(name) : matchingNames(cib, target)) {
        new LiveAttributes(call.live(), cib)
            .set(new LiveAttributes.Update(target, each, value, setId, hidden, delayMs));
      }
    } else if (!refresh && !updateDelay) {
      print(cib);
    }
    return ExitStatus.OK;
  }

  private List<String> matchingNames(Element cib, String target) {
    call.process().requireOwnProcess(); // A match can take exponential time.
    return NodeState.of(cib, target).attributes().keySet().stream()
        .filter(CrmAttribute.matcher(pattern))
        .toList();
  }

  private void print(Element cib) {
    Map<String, String> values = LiveAttributes.values(cib, name, true);
    values.putAll(LiveAttributes.values(cib, name, false));
    if (values.isEmpty()) {
      throw ExitStatus.CONFIG.exception(
          "Could not query value of %s: attribute does not exist", name);
    }
    for (String host :
        all ? values.keySet() : Set.of(KnownNode.canonicalName(cib, TargetNode.name(call, node)))) {
      String found = values.getOrDefault(host, "");
      output.line("name=\"%s\" host=\"%s\" value=\"%s\"", name, host, found);
      output.xml().add("attribute").set("name", name).set("value", found).set("host", host);
    }
  }
}
