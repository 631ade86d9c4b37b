package io.rulemaker.tools.attribute;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.cib.option.OptionGroup;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import io.rulemaker.tools.common.OptionMetadata;
import io.rulemaker.tools.common.OptionalValue;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.ToolException;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code crm_attribute}: reads and changes cluster options, defaults and node attributes. */
@CommandLine.Command(description = "Read and change cluster options and node attributes.")
public final class CrmAttribute extends AttributeTool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();
  @Mixin final WaitOption waitOption = new WaitOption();

  @Option(
      names = {"-P", "--pattern"},
      paramLabel = "REGEX",
      description =
          "Select all attributes whose names match this regular expression. With the"
              + " schemas of Pacemaker 2, changes require --lifetime=reboot.")
  private String pattern;

  @Option(
      names = {"-s", "--set-name"},
      paramLabel = "ID",
      description = "Select the attribute set with this XML ID.")
  private String set;

  @Option(
      names = {"-d", "--default"},
      paramLabel = "VALUE",
      description = "Print this value if the queried attribute is not set.")
  private String defaultValue;

  @Option(
      names = {"-!", "--inhibit-policy-engine"},
      description = "Accepted for compatibility; the scheduler runs after every change.")
  boolean inhibitScheduler;

  @Option(
      names = {"-L", "--list-options"},
      paramLabel = "cluster",
      description = "Describe the cluster options.")
  private String optionList;

  @Option(
      names = {"-a", "--all"},
      description = "With --list-options, also print the advanced options. XML always has them.")
  private boolean all;

  @Option(
      names = "--score",
      description = "Accepted for compatibility; value++ and value+=N are always expanded.")
  boolean score;

  private String name;
  private String promoted;
  private boolean utilization;

  @Option(
      names = {"-n", "--name", "--attr-name"},
      paramLabel = "NAME",
      description =
          "Name of the attribute or cluster option. If omitted, a query prints all attributes.")
  void name(String text) {
    name = text;
  }

  @Option(
      names = {"-p", "--promotion"},
      paramLabel = "[RESOURCE]",
      preprocessor = OptionalValue.class,
      description =
          "Query or change the promotion score of this resource (default: the resource of"
              + " the calling agent).")
  void promotion(String resource) {
    promoted = resource;
    name = null;
  }

  @Option(
      names = {"-t", "--type"},
      paramLabel = "SECTION",
      description =
          "Select the section: crm_config, rsc_defaults, op_defaults, nodes, status or tickets.")
  void type(String section) {
    lifetime = section;
  }

  @Option(
      names = {"-z", "--utilization"},
      description = "Operate on the node's utilization attributes.")
  void utilization(boolean selected) {
    utilization = true;
    lifetime = "forever";
  }

  @Override
  PairSelector selector(Section section, KnownNode target) {
    return new PairSelector(section, target, utilization, set, id, name);
  }

  @Override
  protected ExitStatus run() {
    if (optionList != null) {
      return listOptions();
    }
    if (pattern != null) {
      call.process().requireOwnProcess(); // A match can take exponential time.
    }
    if (promoted != null && name == null) {
      name = "master-" + resourceOrCaller(promoted).orElseThrow(CrmAttribute::noResource);
    }
    Section ofNode = node == null ? Section.CRM_CONFIG : Section.NODES;
    Section section = section(promoted == null ? ofNode : Section.STATUS);
    AttributeCommand command = command(section);
    boolean isChange = action == Action.UPDATE || action == Action.DELETE;
    if (pattern == null) {
      if (isChange && name == null) {
        throw ExitStatus.USAGE.exception(
            "Error: must specify attribute name or pattern to "
                + action.name().toLowerCase(Locale.ROOT));
      }
      return perform(command, defaultValue);
    }
    if (!isChange) {
      command.query(matcher(pattern), command.find(any -> true).isEmpty() ? defaultValue : null);
    } else if (PacemakerRelease.isVersion3()) {
      command.forNames(matcher(pattern)).forEach(each -> perform(each, null));
    } else if (section == Section.STATUS) {
      changeMatches(command);
    } else {
      throw ExitStatus.USAGE.exception(
          "Error: pattern can only be used with query, or with till-reboot update or delete");
    }
    return ExitStatus.OK;
  }

  private ExitStatus listOptions() {
    if (!optionList.equals("cluster")) {
      throw ExitStatus.USAGE.exception(
          "Invalid --list-options value '%s': expected cluster", optionList);
    }
    new OptionMetadata("cluster-options", "Cluster properties", OptionGroup.clusterProperties())
        .print(output, all);
    return ExitStatus.OK;
  }

  /**
   * On a CIB file, Pacemaker 2 fails to update a node that has no attributes, and changes nothing
   * on a node that has only one.
   */
  private void changeMatches(AttributeCommand command) {
    int count = command.find(any -> true).size();
    if (call.isOnFile() && count == 0 && action == Action.UPDATE) {
      throw ExitStatus.NOSUCH.exception(AttributeCommand.NOT_FOUND);
    }
    if (!call.isOnFile() || count > 1) {
      command.forNames(matcher(pattern)).forEach(each -> perform(each, null));
    }
  }

  static Predicate<String> matcher(String pattern) {
    try {
      return Pattern.compile(pattern).asPredicate();
    } catch (PatternSyntaxException e) {
      throw ExitStatus.NOSUCH.exception(AttributeCommand.NOT_FOUND);
    }
  }

  private static ToolException noResource() {
    return ExitStatus.USAGE.exception(
        "-p/--promotion must be called from an OCF resource agent or with a resource ID specified");
  }
}
