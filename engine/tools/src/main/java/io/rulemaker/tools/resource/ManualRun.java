package io.rulemaker.tools.resource;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.agents.AgentEnvironment;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.ResolvedSecrets;
import io.rulemaker.agents.SecretStore;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.cib.value.HashOrder;
import io.rulemaker.cib.value.ResultText;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.scheduler.config.OperationSettings;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.tools.common.Agents;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Runs one action of an agent on this machine, without notifying the cluster. */
final class ManualRun {

  private static final String REASON_PREFIX = "ocf-exit-reason:";
  private static final List<String> INHERITED_VARIABLES =
      List.of(
          "PATH",
          "CIB_file",
          "CIB_shadow",
          "CIB_shadow_dir",
          "HA_RSCTMP",
          "OCF_TRACE_RA",
          "OCF_TRACE_FILE");

  private final Request request;
  private final ResourceOptions options;
  private final Mode mode;
  private final String level;
  private final Map<String, String> parameters = new HashMap<>();
  private final Map<String, String> meta = new HashMap<>();
  private AgentId agent;

  /** The ID that the agent sees, or null if the command line names only an agent. */
  private String instance;

  ManualRun(Request request, Mode mode, String level) {
    this.request = request;
    this.options = request.options;
    this.mode = mode;
    this.level = level == null || level.isEmpty() ? null : level;
  }

  static AgentSettings settings(Request request) {
    Map<String, String> environment = AgentEnvironment.base(Map.of());
    environment.put("OCF_ROOT", AgentSettings.standard().ocfRoot().toString());
    INHERITED_VARIABLES.forEach(
        name ->
            request.call.process().variable(name).ifPresent(value -> environment.put(name, value)));
    environment.put("HA_debug", request.options.verbose.length > 0 ? "1" : "0");
    if (request.options.verbose.length > 1) {
      environment.put("OCF_TRACE_RA", "1");
      environment.putIfAbsent("OCF_TRACE_FILE", "/dev/stderr");
    }
    environment.put("OCF_OUTPUT_FORMAT", request.output.isXml() ? "xml" : "text");
    return AgentSettings.standard().withEnvironment(environment);
  }

  void run() {
    if (mode == Mode.VALIDATE && options.namesAgent() && options.timeout == null) {
      // pcs makes this call for each new resource. The default timeout bounds its duration.
      request.call.process().requireOwnProcessUnlessRoot();
    } else {
      request.call.process().requireOwnProcess();
    }
    if (level != null && !level.matches("\\d+")) {
      throw ExitStatus.USAGE.exception("Invalid check level setting: %s", level);
    }
    Map<String, String> overrides = options.overrides();
    if (options.namesAgent()) {
      useNamedAgent();
    } else {
      useResource(request.resource());
    }
    parameters.putAll(overrides);
    if (level != null) {
      parameters.put("OCF_CHECK_LEVEL", level);
    }
    XmlNode xml =
        request
            .output
            .xml()
            .add("resource-agent-action")
            .set("action", mode.word())
            .set("class", agent.standard())
            .set("type", agent.type())
            .set("rsc", instance)
            .set("provider", agent.provider());
    XmlNode list = xml.add("overrides");
    for (String name : HashOrder.ofTickets(overrides.keySet())) {
      list.add("override").set("name", name).set("value", overrides.get(name)).set("rsc", instance);
      request.output.line(
          "Overriding the cluster configuration%s with '%s' = '%s'",
          instance == null ? "" : " for '" + instance + "'", name, overrides.get(name));
    }
    ResolvedSecrets secrets = new ResolvedSecrets(SecretStore.standard());
    parameters.putAll(secrets.resolve(parameters));
    if (secrets.problem().isPresent()) {
      throw ExitStatus.ERROR.exception("%s failed: %s", title(), secrets.problem().get());
    }
    report(secrets.redact(Agents.run(process())), xml);
  }

  private void useNamedAgent() {
    if (options.standard == null
        || options.agent == null
        || !AgentCatalog.isInstalled(options.standard, options.provider, options.agent)) {
      throw ExitStatus.USAGE.exception(
          "%s:%s:%s is not a known resource",
          Objects.toString(options.standard, ""),
          Objects.toString(options.provider, ""),
          Objects.toString(options.agent, ""));
    }
    agent = new AgentId(options.standard, options.provider, options.agent);
    parameters.putAll(ResourceOptions.pairs(options.agentParameters));
  }

  private void useResource(Resource named) {
    boolean activates =
        Set.of(Mode.FORCE_START, Mode.FORCE_PROMOTE, Mode.FORCE_DEMOTE).contains(mode);
    if (named instanceof Clone
        && activates
        && !options.force
        && !Request.activeNodes(named).isEmpty()) {
      request.output.error(
          "It is not safe to %s %s here: the cluster claims it is already active"
              .formatted(mode.word(), named.id));
      request.output.error("Try setting target-role=Stopped first or specifying the force option");
      throw Request.failure(ExitStatus.UNSAFE);
    }
    Resource resource =
        named instanceof Clone clone && !clone.instances.isEmpty() ? clone.instances.get(0) : named;
    if (!(resource instanceof Primitive primitive) || resource.enclosingBundle() != null) {
      request.output.error(
          "Sorry, the %s option doesn't support %s resources"
              .formatted(mode.word(), resource instanceof Group ? "group" : "bundled"));
      throw Request.failure(ExitStatus.UNIMPLEMENT_FEATURE);
    }
    AgentName name = primitive.config.agent();
    agent = new AgentId(name.agentClass(), name.provider(), name.type());
    instance = options.resource;
    parameters.putAll(Parameters.of(request.cluster(), primitive, null));
    meta.putAll(primitive.config.meta());
    meta.putAll(
        OperationSettings.meta(
            request.cluster(),
            primitive,
            OperationSettings.find(primitive, task(), 0, false),
            task(),
            0));
  }

  private String task() {
    return switch (mode) {
      case VALIDATE -> "validate-all";
      case FORCE_CHECK -> "monitor";
      default -> mode.word().substring("force-".length());
    };
  }

  private ProcessSpec process() {
    long timeoutMs =
        options
            .timeoutMs()
            .orElse(
                Durations.timeout(meta.getOrDefault("timeout", ""))
                    .orElse(OperationRequest.DEFAULT_TIMEOUT_MS));
    meta.remove("timeout");
    AgentSettings settings = settings(request);
    Path script = settings.script(agent);
    if (script == null) {
      request.output.error(
          "%s could not be executed (Error: Manual execution of the %s standard is unsupported)"
              .formatted(title(), agent.standard()));
      throw Request.failure(ExitStatus.UNIMPLEMENT_FEATURE);
    }
    if (agent.standard().equals("lsb")) {
      return new ProcessSpec(
          List.of(script.toString(), mode == Mode.FORCE_CHECK ? "status" : task()),
          settings.environment(),
          "",
          timeoutMs);
    }
    OperationRequest operation =
        new OperationRequest(
            Objects.requireNonNullElse(instance, "test"),
            agent,
            task(),
            0,
            request.call.live().localNode(),
            parameters,
            meta,
            timeoutMs,
            0);
    return new ProcessSpec(
        List.of(script.toString(), task()),
        AgentEnvironment.ocf(settings, operation),
        "",
        timeoutMs);
  }

  private String title() {
    return "Operation %s%s (%s)"
        .formatted(mode.word(), instance == null ? "" : " for " + instance, agent);
  }

  private void report(ProcessOutcome outcome, XmlNode xml) {
    if (outcome.ending() != ProcessOutcome.Ending.EXITED) {
      boolean late = outcome.ending() == ProcessOutcome.Ending.TIMED_OUT;
      request.output.error(
          "%s could not be executed (%s)"
              .formatted(title(), late ? "Timed Out" : "Not installed: No such file or directory"));
      throw Request.failure(late ? ExitStatus.ERROR : ExitStatus.NOT_INSTALLED);
    }
    int code = exitCode(outcome);
    String text = PacemakerRelease.isVersion3() ? ExitText.of(code) : ResultText.ofExitCode(code);
    String reason =
        outcome
            .errors()
            .lines()
            .filter(line -> line.startsWith(REASON_PREFIX))
            .map(line -> line.substring(REASON_PREFIX.length()))
            .reduce((first, last) -> last)
            .orElse(null);
    request.inform(
        "%s returned %d (%s%s)", title(), code, text, reason == null ? "" : ": " + reason);
    xml.add("agent-status")
        .set("code", code)
        .set("message", text)
        .set("execution_code", 0)
        .set("execution_message", PacemakerRelease.isVersion3() ? "Done" : "complete")
        .set("reason", reason);
    if (!outcome.output().isEmpty() || !outcome.errors().isEmpty()) {
      XmlNode command = xml.add("command").set("code", code);
      printStream(command, "stdout", outcome.output());
      printStream(command, "stderr", outcome.errors());
    }
    if (code != 0) {
      throw Request.failure(ExitStatus.of(code).orElse(ExitStatus.ERROR));
    }
  }

  /** Returns the OCF exit code. The status action of an init script has codes of its own. */
  private int exitCode(ProcessOutcome outcome) {
    boolean status = agent.standard().equals("lsb") && mode == Mode.FORCE_CHECK;
    if (!status || outcome.exitCode() == 0) {
      return outcome.exitCode();
    }
    return outcome.exitCode() <= 3 ? ExitCode.NOT_RUNNING : ExitCode.ERROR;
  }

  private void printStream(XmlNode command, String source, String text) {
    if (text.isEmpty()) {
      return;
    }
    request.output.line(text);
    Optional<Element> structured =
        source.equals("stdout") && text.startsWith("<") ? CibXml.parse(text) : Optional.empty();
    XmlNode stream = command.add("output").set("source", source);
    structured.ifPresentOrElse(element -> stream.add(XmlNode.of(element)), () -> stream.text(text));
  }
}
