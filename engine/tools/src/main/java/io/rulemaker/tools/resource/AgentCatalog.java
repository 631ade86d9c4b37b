package io.rulemaker.tools.resource;

import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.agents.AgentEnvironment;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.tools.common.Agents;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.ToolOutput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the agents that are installed on this machine, and prints their metadata. */
final class AgentCatalog {
  private static final long METADATA_TIMEOUT_MS = 30_000;
  private static final Path SYSTEMD_RUNTIME = Path.of("/run/systemd/system");

  private final Request request;
  private final ToolOutput output;

  AgentCatalog(Request request) {
    this.request = request;
    this.output = request.output;
  }

  void standards() {
    List<String> names =
        Stream.of("ocf", "lsb", "service", "systemd", "stonith")
            .filter(name -> !name.equals("systemd") || hasSystemd())
            .toList();
    print(
        names,
        output.xml().add("list").set("name", "standards").set("count", names.size()),
        "item",
        "Standards");
  }

  private static boolean hasSystemd() {
    return Files.isDirectory(SYSTEMD_RUNTIME);
  }

  /** Prints the providers of an agent, or all providers if it is null. */
  void providers(String agent) {
    List<String> names;
    try (InstalledAgents installed = InstalledAgents.standard()) {
      names =
          installed.providers().stream()
              .filter(provider -> agent == null || installed.list("ocf", provider).contains(agent))
              .toList();
    }
    if (names.isEmpty()) {
      throw ExitStatus.NOSUCH.exception(
          "No OCF providers found" + (agent == null ? "" : " for " + agent));
    }
    print(
        names,
        output
            .xml()
            .add("providers")
            .set("standard", agent == null ? "ocf" : null)
            .set("for", agent),
        "provider",
        "Providers");
  }

  void agents(String specification) {
    String[] parts = specification.split(":", 2);
    String provider = parts.length > 1 ? parts[1] : null;
    List<String> names = names(parts[0], provider);
    if (names.isEmpty()) {
      throw ExitStatus.ERROR.exception(
          "No agents found for standard '%s'%s",
          parts[0], provider == null ? "" : " and provider '" + provider + "'");
    }
    print(
        names,
        output.xml().add("agents").set("standard", parts[0]).set("provider", provider),
        "agent",
        "Agents");
  }

  private static List<String> names(String standard, String provider) {
    try (InstalledAgents installed = InstalledAgents.standard()) {
      Stream<String> names =
          switch (standard) {
            case "ocf" ->
                installed.providers().stream()
                    .filter(each -> provider == null || provider.equals(each))
                    .flatMap(each -> installed.list(standard, each).stream());
            case "lsb", "stonith" -> installed.list(standard, null).stream();
            case "systemd" ->
                hasSystemd() ? installed.list(standard, null).stream() : Stream.empty();
            case "service" ->
                Stream.of("lsb", "systemd").flatMap(each -> names(each, null).stream());
            default -> Stream.empty();
          };
      return names.toList();
    }
  }

  private void print(List<String> names, XmlNode list, String tag, String title) {
    OutlineWriter out = request.list(title);
    for (String name : names) {
      out.item(name);
      list.add(tag).text(name);
    }
  }

  void metadata(String specification) {
    if (specification.startsWith("stonith:")) {
      request.call.process().requireOwnProcessUnlessRoot();
      if (!FenceAgents.isName(specification.substring("stonith:".length()))) {
        request.call.process().requireOwnProcess(); // Not every fence_* program is an agent.
      }
    }
    String[] parts = specification.split(":", specification.startsWith("ocf:") ? 3 : 2);
    if (parts.length < (parts[0].equals("ocf") ? 3 : 2)) {
      throw ExitStatus.NOSUCH.exception("'%s' is not a valid agent specification", specification);
    }
    String provider = parts.length == 3 ? parts[1] : null;
    String type = parts[parts.length - 1];
    if (!isInstalled(parts[0], provider, type)) {
      throw ExitStatus.NOSUCH.exception(
          "Metadata query for %s failed: No such device or address", specification);
    }
    String text =
        switch (parts[0]) {
          case "ocf" ->
              ask(
                  specification,
                  List.of(
                      AgentSettings.standard()
                          .script(new AgentId("ocf", provider, type))
                          .toString(),
                      "meta-data"));
          case "stonith" ->
              Agents.completeFenceMetadata(
                  ask(
                      specification,
                      FenceAgents.metadataCommand(AgentSettings.FENCE_AGENTS, type)));
          default -> serviceMetadata(type);
        };
    output.print(text.endsWith("\n") ? text : text + "\n");
    output.xml().add("metadata").cdata(text);
  }

  /** A unit need not have a file of its name: it may be generated, or an instance of a template. */
  static boolean isInstalled(String standard, String provider, String type) {
    String file = standard.equals("service") ? type.replaceFirst("@.+", "@") : type;
    return standard.equals("ocf") == (provider != null)
        && (standard.equals("systemd") ? hasSystemd() : names(standard, provider).contains(file));
  }

  private String ask(String agent, List<String> command) {
    // The node service may run the agent as root, so it must inherit nothing from the caller.
    Map<String, String> environment = AgentEnvironment.base(Map.of());
    environment.put("OCF_ROOT", AgentSettings.standard().ocfRoot().toString());
    environment.put("OCF_RESOURCE_INSTANCE", agent.substring(agent.lastIndexOf(':') + 1));
    ProcessOutcome outcome =
        Agents.run(new ProcessSpec(command, environment, "", METADATA_TIMEOUT_MS));
    if (!outcome.succeeded() || outcome.output().isBlank()) {
      throw ExitStatus.ERROR.exception("Metadata query for %s failed: Input/output error", agent);
    }
    return outcome.output();
  }

  /** Returns metadata for an init script or systemd unit, which cannot describe itself. */
  private static String serviceMetadata(String name) {
    XmlNode agent = new XmlNode("resource-agent").set("name", name).set("version", "0.1");
    agent.add("version").text("1.1");
    agent.add("longdesc").set("lang", "en").text("The system service " + name);
    agent.add("shortdesc").set("lang", "en").text(name);
    agent.add("parameters");
    XmlNode actions = agent.add("actions");
    Stream.of("start", "stop", "status")
        .forEach(action -> actions.add("action").set("name", action).set("timeout", "100s"));
    actions.add("action").set("name", "monitor").set("timeout", "100s").set("interval", "60s");
    actions.add("action").set("name", "meta-data").set("timeout", "5s");
    return "<?xml version=\"1.0\"?>\n" + agent;
  }
}
