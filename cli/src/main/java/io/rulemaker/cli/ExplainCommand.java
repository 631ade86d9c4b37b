package io.rulemaker.cli;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.cli.live.PolicyAdvice;
import io.rulemaker.cli.report.ExplainedDecision;
import io.rulemaker.engine.Decision;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.explain.ActionExplanation;
import io.rulemaker.engine.explain.Explainer;
import io.rulemaker.engine.explain.ExplanationText;
import io.rulemaker.engine.explain.ResourceExplanation;
import io.rulemaker.engine.explain.Standing;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.model.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Explains the placement of a resource or the reason for an action. */
@Command(
    name = "explain",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Explain the placement of a resource or the reason for an action. For a"
          + " resource, shows each score with its source, each ban, and the deciding"
          + " comparison. With a node, shows what would have to change for the resource to"
          + " run there. For an action such as web_stop_0, shows why it is scheduled."
    },
    exitCodeList = {
      "0:done",
      "64:wrong option",
      "65:the input cannot be read",
      "78:the configuration has an unknown schema, or a policy is refused",
      "105:there is no such resource, action or node"
    })
final class ExplainCommand implements Callable<Integer> {
  private final Console console;

  @Mixin private ClusterInput input;

  @Parameters(
      index = "0",
      paramLabel = "RESOURCE|ACTION",
      description = "Resource or action to explain.")
  private String subject;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NODE",
      description = "Explain what prevents the resource from running on this node.")
  private String nodeName;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  ExplainCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CommandFailure {
    Element cib = input.read(console);
    ExplainedDecision explained = ExplainedDecision.of(cib, input.policies(), input.now(cib));
    Decision decision = explained.decision();
    new PolicyAdvice(console).tell(decision.cluster());
    Explainer explainer = explained.explainer();
    Resource resource = explained.find(subject);
    if (resource == null) {
      explainAction(explainer);
    } else if (nodeName != null) {
      explainNode(decision, explainer, resource);
    } else {
      ResourceExplanation explanation = explainer.resource(resource);
      print(explanation, ExplanationText.of(explanation));
    }
    return ExitCodes.OK;
  }

  private void explainAction(Explainer explainer) throws CommandFailure {
    List<ActionExplanation> actions = explainer.action(subject);
    if (actions.isEmpty()) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING,
          "there is no resource and no action [%s] in this cluster; '%s' lists the resources"
              .formatted(subject, input.listing()));
    }
    if (json) {
      console.json(actions);
    } else {
      actions.forEach(action -> ExplanationText.of(action).forEach(console::line));
    }
  }

  private void explainNode(Decision decision, Explainer explainer, Resource resource)
      throws CommandFailure {
    Node node = decision.cluster().nodes.named(nodeName);
    if (node == null) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING,
          "there is no node [" + nodeName + "]; the nodes are " + decision.cluster().nodes);
    }
    Standing standing = explainer.on(resource, node);
    if (json) {
      Map<String, Object> answer = new LinkedHashMap<>();
      answer.put("resource", resource.id);
      answer.put("node", node.name);
      answer.put("runs", standing.runs());
      answer.put("answer", standing.answer());
      answer.put("points", standing.points());
      answer.put("explanation", explainer.resource(resource));
      console.json(answer);
      return;
    }
    console.line(standing.answer());
    standing.points().forEach(point -> console.line("  * " + point));
    ExplanationText.of(explainer.resource(resource)).forEach(console::line);
  }

  private void print(Object explanation, List<String> text) throws CommandFailure {
    if (json) {
      console.json(explanation);
    } else {
      text.forEach(console::line);
    }
  }
}
