package io.rulemaker.tools.resource;

import io.rulemaker.cib.option.OptionGroup;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OptionMetadata;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** {@code crm_resource}: selects the command and passes it to the class that implements it. */
@CommandLine.Command(description = "Query, change, move or manually run resources.")
public final class CrmResource extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();
  @Mixin private final ResourceOptions options = new ResourceOptions();

  public CrmResource() {
    for (Mode each : Mode.values()) {
      commands.add(each.syntax, each.description, value -> execute(each, value));
    }
  }

  /** Adds the meaning of the exit code to each error that is not a usage error. */
  @Override
  protected String errorText(ToolException failure) {
    if (failure.status() == ExitStatus.USAGE) {
      return super.errorText(failure);
    }
    String detail = failure.getMessage().isEmpty() ? "" : failure.getMessage() + "\n";
    return "%s: %sError performing operation: %s"
        .formatted(call.tool(), detail, failure.status().description());
  }

  @Override
  protected ExitStatus run() {
    if (!commands.run()) {
      execute(Mode.LIST, null);
    }
    return ExitStatus.OK;
  }

  private void checkUsage(Mode mode) {
    List<String> operands = options.operands;
    if (!operands.isEmpty() && !mode.runsAgent() && mode != Mode.DIGESTS) {
      StringBuilder text = new StringBuilder("non-option ARGV-elements:\n");
      for (int i = 0; i < operands.size(); i++) {
        text.append("[%d of %d] %s\n".formatted(i + 1, operands.size(), operands.get(i)));
      }
      throw ExitStatus.USAGE.exception(text.toString());
    }
    if (options.agentParameters.stream().anyMatch(word -> word.indexOf('=') < 1)) {
      throw ExitStatus.USAGE.exception("Error parsing option --option");
    }
    if (options.expired && mode != Mode.CLEAR) {
      throw ExitStatus.USAGE.exception("--expired requires --clear or -U");
    }
    if (options.namesAgent() && options.resource != null) {
      throw ExitStatus.USAGE.exception(
          "--resource cannot be used with --class, --agent, and --provider");
    }
    if (options.namesAgent() && !mode.runsAgent()) {
      throw ExitStatus.USAGE.exception(
          "--class, --agent, and --provider can only be used with --validate and --force-*");
    }
  }

  private static OptionMetadata optionList(String name) {
    return switch (name) {
      case "primitive" ->
          new OptionMetadata(
              "primitive-meta", "Meta-attributes of primitives", OptionGroup.PRIMITIVE.options());
      case "fencing" ->
          new OptionMetadata(
              "fence-attributes",
              "Parameters of every fence device",
              OptionGroup.FENCING.options());
      default ->
          throw ExitStatus.USAGE.exception(
              "Invalid --list-options value '%s': expected primitive or fencing", name);
    };
  }

  private void execute(Mode mode, String argument) {
    checkUsage(mode);
    Request request = new Request(call, output, options, mode);
    switch (mode) {
      case LIST -> new Listings(request).tree();
      case LIST_RAW -> new Listings(request).ids();
      case QUERY_XML, QUERY_RAW_XML -> new Listings(request).definition(mode == Mode.QUERY_XML);
      case LOCATE -> new Listings(request).locate();
      case ACTIVE_OPERATIONS, ALL_OPERATIONS ->
          new OperationListing(request).print(mode == Mode.ACTIVE_OPERATIONS);
      case OPTIONS -> optionList(argument).print(output, options.all);
      case STANDARDS -> new AgentCatalog(request).standards();
      case PROVIDERS, ALTERNATIVES -> new AgentCatalog(request).providers(argument);
      case AGENTS -> new AgentCatalog(request).agents(argument);
      case METADATA -> new AgentCatalog(request).metadata(argument);
      case GET -> new Attributes(request, argument).get();
      case SET -> new Attributes(request, argument).set(options.value);
      case UNSET -> new Attributes(request, argument).delete();
      case GET_PROPERTY -> new Definitions(request).getProperty(argument);
      case SET_PROPERTY -> new Definitions(request).setProperty(argument);
      case DELETE -> new Definitions(request).delete();
      case CONSTRAINTS, STACK ->
          new ConstraintTree(request, options.recursive || mode == Mode.STACK).print();
      case WHY -> new Reasons(request).print();
      case DIGESTS -> new DigestReport(request).print();
      case MOVE -> new Moves(request).move();
      case BAN -> new Moves(request).ban();
      case CLEAR -> new Moves(request).clear();
      case CLEANUP, REFRESH -> new Cleanup(request, mode == Mode.CLEANUP).run();
      case FAIL -> new Cleanup(request, true).fail();
      case RESTART -> new Restart(request).restart();
      case WAIT -> new Restart(request).awaitIdle();
      case VALIDATE, FORCE_CHECK, FORCE_START, FORCE_STOP, FORCE_PROMOTE, FORCE_DEMOTE ->
          new ManualRun(request, mode, argument).run();
    }
  }
}
