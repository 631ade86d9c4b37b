package io.rulemaker.tools.monitor;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.Section;
import io.rulemaker.analysis.report.Show;
import io.rulemaker.tools.common.ExitStatus;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The options that select what {@code crm_mon} displays. Options that include or exclude sections
 * are applied in command-line order.
 */
final class DisplayOptions {
  private static final Set<Section> SUMMARY =
      EnumSet.of(Section.STACK, Section.DC, Section.TIMES, Section.COUNTS, Section.MAINT_MODE);
  private static final Set<Section> FENCING =
      EnumSet.range(Section.FENCING_FAILED, Section.FENCING_SUCCEEDED);
  private static final String NAMES =
      "all, attributes, bans[:PREFIX], counts, dc, default, failcounts, failures, fencing,"
          + " fencing-failed, fencing-pending, fencing-succeeded, maint-mode, nodes, none,"
          + " operations, options, resources, stack, summary, tickets, times";

  private record Step(boolean include, String name) {}

  private final List<Step> steps = new ArrayList<>();
  private final Set<Show> options = EnumSet.of(Show.PENDING);
  private String fenceHistory = "1";

  @Option(
      names = "--node",
      paramLabel = "NODE|TAG",
      description = "Show only this node, or the nodes with this tag.")
  String node;

  @Option(
      names = "--resource",
      paramLabel = "ID|TAG",
      description = "Show only this resource, or the resources with this tag.")
  String resource;

  @Option(
      names = {"-I", "--include"},
      paramLabel = "SECTIONS",
      description = "Include these output sections (comma-separated): " + NAMES + ".")
  void include(String names) {
    Stream.of(names.split(",")).forEach(name -> steps.add(new Step(true, name)));
  }

  @Option(
      names = {"-U", "--exclude"},
      paramLabel = "SECTIONS",
      description = "Omit these output sections (comma-separated).")
  void exclude(String names) {
    Stream.of(names.split(",")).forEach(name -> steps.add(new Step(false, name)));
  }

  @Option(
      names = {"-n", "--group-by-node"},
      description = "Group active resources by the node on which they run.")
  void byNode(boolean given) {
    options.add(Show.BY_NODE);
  }

  @Option(
      names = {"-r", "--inactive"},
      description = "Also list inactive resources.")
  void inactive(boolean given) {
    options.add(Show.INACTIVE);
  }

  @Option(
      names = {"-R", "--show-detail"},
      description = "Show node IDs, clone instances and implicit resources.")
  void detail(boolean given) {
    options.addAll(List.of(Show.DETAIL, Show.FAILURE_FIELDS, Show.IMPLICIT));
    if (PacemakerRelease.isVersion3()) {
      descriptions(given);
    }
  }

  @Option(names = "--show-description", description = "Show the descriptions of resources.")
  void descriptions(boolean given) {
    options.addAll(List.of(Show.DESCRIPTIONS, Show.DESCRIPTIONS_IN_PARENTHESES));
  }

  @Option(
      names = {"-b", "--brief"},
      description = "Show the number of primitives per agent instead of listing each one.")
  void brief(boolean given) {
    options.add(Show.BRIEF);
  }

  @Option(
      names = {"-j", "--pending"},
      hidden = true)
  void pending(boolean given) {
    options.add(Show.PENDING);
  }

  @Option(
      names = {"-t", "--timing-details"},
      description = "Show the operation history of resources, with timing details.")
  void timing(boolean given) {
    options.add(Show.TIMING);
    operations(given);
  }

  @Option(
      names = {"-o", "--operations"},
      description = "Show the operation history of resources.")
  void operations(boolean given) {
    include("failcounts,operations");
  }

  @Option(
      names = {"-f", "--failcounts"},
      description = "Show fail counts.")
  void failCounts(boolean given) {
    include("failcounts");
  }

  @Option(
      names = {"-c", "--tickets"},
      description = "Show tickets.")
  void tickets(boolean given) {
    include("tickets");
  }

  @Option(
      names = {"-A", "--show-node-attributes"},
      description = "Show node attributes.")
  void attributes(boolean given) {
    include("attributes");
  }

  @Option(
      names = {"-D", "--hide-headers"},
      description = "Omit the cluster summary.")
  void hideHeaders(boolean given) {
    exclude("summary");
  }

  @Option(
      names = {"-L", "--neg-locations"},
      arity = "0..1",
      paramLabel = "PREFIX",
      description =
          "Show negative location constraints (bans). With PREFIX, show only those whose"
              + " ID starts with it.")
  void bans(String prefix) {
    steps.add(new Step(true, "bans:" + prefix));
  }

  @Option(
      names = {"-m", "--fence-history"},
      arity = "0..1",
      fallbackValue = "2",
      paramLabel = "LEVEL",
      description =
          "Set how much fencing history to show: 0 for none, 1 for failed and pending"
              + " operations, 2 to add successful ones, 3 to add repeated ones.")
  void fenceHistory(String level) {
    fenceHistory = level;
    exclude("fencing");
    if (!level.equals("0")) {
      include(level.equals("1") ? "fencing-failed,fencing-pending" : "fencing");
    }
  }

  boolean showsFullFenceHistory(boolean xml) {
    return xml || fenceHistory.equals("3");
  }

  Set<Show> options(boolean xml) {
    Set<Show> all = EnumSet.copyOf(options);
    if (xml) {
      all.addAll(List.of(Show.INACTIVE, Show.TIMING));
    }
    return all;
  }

  /** Returns the ID prefix from the last option that requested bans. */
  String banPrefix() {
    return steps.stream()
        .filter(step -> step.include() && step.name().startsWith("bans"))
        .map(step -> step.name().replaceFirst("bans:?", ""))
        .reduce("", (earlier, later) -> later);
  }

  Set<Section> sections(boolean xml, boolean html) {
    if (!fenceHistory.matches("[0-3]")) {
      throw ExitStatus.USAGE.exception("Fence history must be 0-3");
    }
    Set<Section> sections = defaults(xml);
    for (Step step : steps) {
      if (step.name().equals("none") || step.name().equals("all")) {
        boolean everything = step.include() == step.name().equals("all");
        sections = everything ? all(xml || html) : EnumSet.noneOf(Section.class);
      } else if (step.include() && step.name().equals("default")) {
        sections.addAll(defaults(xml));
      } else if (step.include()) {
        sections.addAll(named(step));
      } else {
        sections.removeAll(named(step));
      }
    }
    return sections;
  }

  private static Set<Section> all(boolean withOptions) {
    return withOptions
        ? EnumSet.allOf(Section.class)
        : EnumSet.complementOf(EnumSet.of(Section.OPTIONS));
  }

  private static Set<Section> defaults(boolean xml) {
    if (xml) {
      return all(true);
    }
    Set<Section> sections = EnumSet.of(Section.NODES, Section.RESOURCES, Section.FAILURES);
    sections.addAll(SUMMARY);
    sections.addAll(List.of(Section.FENCING_FAILED, Section.FENCING_PENDING));
    return sections;
  }

  private static Set<Section> named(Step step) {
    String name = step.name().startsWith("bans:") ? "bans" : step.name();
    return switch (name) {
      case "summary" -> SUMMARY;
      case "fencing" -> FENCING;
      default ->
          Stream.of(Section.values())
              .filter(section -> section.name().replace('_', '-').equalsIgnoreCase(name))
              .map(Set::of)
              .findFirst()
              .orElseThrow(
                  () ->
                      ExitStatus.USAGE.exception(
                          "--%s options: %s", step.include() ? "include" : "exclude", NAMES));
    };
  }
}
