package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.explain.ActionExplanation;
import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.explain.ExplanationText;
import io.rulemaker.analysis.explain.ResourceExplanation;
import io.rulemaker.analysis.explain.Standing;
import io.rulemaker.analysis.survive.Suggestion;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Program;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Explains the placement of a resource or the reason for an action. */
@Command(
    name = "explain",
    description =
        "Explain the placement of a resource or the reason for an action. For a"
            + " resource, shows each score with its source, each ban, and why the chosen node"
            + " won. Given a NODE, shows why the resource does not run there. Suggests a"
            + " command only if it is safe and has the intended effect in a simulation. For an"
            + " action such as web_stop_0, shows why it is scheduled.",
    exitCodeList = {
      "0:success",
      "64:invalid option or argument",
      "65:the input cannot be read",
      "78:unknown configuration schema or invalid policy",
      "102:no file is given, and no cluster member is reachable",
      "105:unknown resource, action or node"
    })
final class ExplainCommand implements Callable<Integer> {

  @Mixin private ClusterInput input;

  @Parameters(
      index = "0",
      paramLabel = "RESOURCE|ACTION",
      description = "Resource ID, or the key of a scheduled action such as web_stop_0.")
  private String subject;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NODE",
      description = "Explain what prevents the resource from running on NODE.")
  private String nodeName;

  @Override
  public Integer call() throws CibException {
    Element cib = input.read();
    Explainer explainer =
        Explainer.of(cib, input.policies(), input.now(cib)).whileFencing(input.fencingTargets());
    Decision decision = explainer.decision();
    EffectivePolicies.warnings(decision.cluster()).forEach(input.output.console::error);
    Resource resource = explainer.find(subject);
    if (resource == null) {
      explainAction(explainer);
    } else if (nodeName != null) {
      explainNode(explainer, resource);
    } else {
      ResourceExplanation explanation = explainer.resource(resource);
      Suggestion.Commands commands = Suggestion.find(decision.cluster(), resource, null);
      List<String> lines = new ArrayList<>(ExplanationText.of(explanation));
      lines.addAll(describe(commands));
      input.output.show(new Explanation(explanation, commands.lines()), lines);
    }
    return ExitCodes.OK;
  }

  private void explainAction(Explainer explainer) {
    List<ActionExplanation> actions = explainer.action(subject);
    if (actions.isEmpty()) {
      throw NOT_FOUND.exception(
          "Unknown resource or action '%s'; list the resources with '%s'",
          subject, input.listing());
    }
    input.output.list(actions, action -> String.join("\n", ExplanationText.of(action)));
  }

  private void explainNode(Explainer explainer, Resource resource) {
    Decision decision = explainer.decision();
    Node node = decision.cluster().nodes.named(nodeName);
    if (node == null) {
      throw NOT_FOUND.exception(
          "Unknown node '%s': expected one of %s", nodeName, decision.cluster().nodes);
    }
    Standing standing = explainer.on(resource, node);
    ResourceExplanation explanation = explainer.resource(resource);
    List<String> lines = new ArrayList<>(List.of(standing.answer()));
    standing.points().forEach(point -> lines.add("  * " + point));
    Suggestion.Commands commands = Suggestion.find(decision.cluster(), resource, node);
    lines.addAll(describe(commands));
    lines.addAll(ExplanationText.of(explanation));
    NodeExplanation result =
        new NodeExplanation(
            resource.id,
            node.name,
            standing.runs(),
            standing.answer(),
            standing.points(),
            commands.lines(),
            explanation);
    input.output.show(result, lines);
  }

  private static List<String> describe(Suggestion.Commands commands) {
    List<String> lines = new ArrayList<>();
    if (!commands.lines().isEmpty()) {
      lines.add(
          "Suggested commands, tested in a simulation"
              + (commands.clearFailures() ? " (fix the cause of the failures first):" : ":"));
      commands.lines().forEach(command -> lines.add("  " + Program.NAME + " " + command));
    }
    return lines;
  }

  private record Explanation(
      @JsonUnwrapped ResourceExplanation placement, List<String> suggestion) {}

  private record NodeExplanation(
      String resource,
      String node,
      boolean runs,
      String answer,
      List<String> points,
      List<String> suggestion,
      ResourceExplanation explanation) {}
}
