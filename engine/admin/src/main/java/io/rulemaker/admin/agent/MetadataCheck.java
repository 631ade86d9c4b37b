package io.rulemaker.admin.agent;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.AgentMetadata.Parameter;
import io.rulemaker.analysis.verify.OptionNames;
import io.rulemaker.analysis.verify.RoleCheck;
import io.rulemaker.analysis.verify.SpellingSuggester;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.edit.AgentUse.Parent;
import io.rulemaker.cib.value.Booleans;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Compares a resource with the metadata of its agent. Omits the problems that {@link
 * io.rulemaker.analysis.verify.ConfigurationVerifier} finds without metadata.
 *
 * @param warn receives the message and the remedy of each problem
 */
record MetadataCheck(AgentUse use, AgentMetadata metadata, BiConsumer<String, String> warn) {
  /** The tracing parameters, which every OCF agent accepts without declaring them. */
  private static final Set<String> TRACING = Set.of("trace_ra", "trace_file", "trace_dir");

  private static final String HOST_ARGUMENT = "pcmk_host_argument";
  private static final Set<String> PLUG = Set.of("plug", "port");

  void check() {
    new TreeSet<>(use.own()).forEach(this::checkDeclared);
    for (String name : new TreeSet<>(use.meta())) {
      if (declares(name) && !OptionNames.isMeta(name)) {
        report(
            "sets '%s' as a meta attribute, but it is a parameter of agent '%s'",
            name, "set it under 'params'");
      }
    }
    if (use.template()) {
      return; // The template's resources may supply the rest.
    }
    metadata.parameters().stream()
        .filter(this::isMissing)
        .map(Parameter::name)
        .forEach(this::reportMissing);
    if (use.agent().isFenceDevice()) {
      checkTarget();
    } else if (!RoleCheck.knows(use.agent().type())) {
      checkRoles();
    }
  }

  private void checkDeclared(String name) {
    boolean common =
        use.agent().isFenceDevice()
            ? name.matches("pcmk.*|provides|stonith-timeout")
            : TRACING.contains(name);
    if (common || declares(name) || OptionNames.isOnlyMeta(name)) {
      return;
    }
    String asMeta = name.replace('_', '-');
    List<String> declared = metadata.parameters().stream().map(Parameter::name).toList();
    report(
        "sets parameter '%s', which agent '%s' does not declare",
        name,
        OptionNames.isMeta(asMeta)
            ? "set " + asMeta + " under 'meta'"
            : SpellingSuggester.suggest(name, declared).orElse(agentInfo()));
  }

  private boolean isMissing(Parameter parameter) {
    return parameter.required()
        && !parameter.deprecated()
        && parameter.defaultValue() == null
        && !isSupplied(parameter.name())
        && !(parameter.obsoletes() != null && isSupplied(parameter.obsoletes()))
        && !OptionNames.isKnownAsRequired(use.agent().type(), parameter.name());
  }

  /**
   * Returns whether the configuration sets a parameter, or the cluster passes it when it fences.
   */
  private boolean isSupplied(String name) {
    if (use.given().containsKey(name)) {
      return true;
    }
    return use.agent().isFenceDevice()
        && (name.matches("action|nodename")
            || PLUG.contains(name)
            || name.equals(use.given().get(HOST_ARGUMENT)));
  }

  /** Checks that a fence agent is given the machine to fence. */
  private void checkTarget() {
    String argument = use.given().getOrDefault(HOST_ARGUMENT, "plug");
    boolean hasPlug = PLUG.contains(argument) || PLUG.stream().anyMatch(use.given()::containsKey);
    if (!PLUG.contains(argument) && !argument.matches("none|nodename") && !declares(argument)) {
      report("has pcmk_host_argument=%s, which agent '%s' does not declare", argument, agentInfo());
    } else if (declares("port_as_ip")) {
      // Agents for management boards mark 'ip' as optional, because the plug can replace it.
      boolean plugIsAddress = hasPlug && Booleans.isTrue(use.given().get("port_as_ip"));
      if (!isSupplied("ip")
          && !isSupplied("ipaddr")
          && !plugIsAddress
          && metadata.parameter("ip").filter(this::isMissing).isEmpty()) {
        reportMissing("ip");
      }
    } else if (argument.equals("none") && !hasPlug && needsPlug()) {
      report(
          "has pcmk_host_argument=%s, so agent '%s' is not told which machine to fence",
          argument, "remove pcmk_host_argument, or set 'plug'");
    }
  }

  /** An agent that declares {@code nodename} takes its target from that parameter. */
  private boolean needsPlug() {
    return !declares("nodename")
        && !use.given().containsKey("key")
        && PLUG.stream()
            .flatMap(name -> metadata.parameter(name).stream())
            .anyMatch(Parameter::required);
  }

  private void checkRoles() {
    // The example agents advertise every action but require none of them.
    boolean isExample = "pacemaker".equals(use.agent().provider());
    if (use.parent() == Parent.NOT_PROMOTABLE) {
      if (!isExample && monitorsOnlyByRole()) {
        report(
            "is not in a %s, which agent '%s' needs",
            "promotable clone", "clone it with promotable=true");
      }
    } else if (use.parent() != Parent.OTHER && !metadata.offers("promote")) {
      report(
          "is in a promotable clone, but action '%s' is not supported by agent '%s'",
          "promote", "remove promotable=true from the clone");
    } else if (use.parent() == Parent.PROMOTABLE && metadata.offers("notify") && !isExample) {
      report(
          "gets no %s, with which agent '%s' coordinates its instances",
          "notifications", "set notify=true for the clone");
    }
  }

  private boolean monitorsOnlyByRole() {
    return metadata.offers("promote")
        && metadata.offers("monitor")
        && metadata.actions().stream()
            .filter(action -> action.name().equals("monitor"))
            .allMatch(action -> action.role() != null && !action.role().equals("Started"));
  }

  private boolean declares(String name) {
    return metadata.parameter(name).isPresent();
  }

  private String agentInfo() {
    return "see 'rulemaker agent info " + use.agent() + "'";
  }

  private void reportMissing(String name) {
    report(
        "is missing parameter '%s', which agent '%s' requires",
        name, "add it to the parameters of the resource");
  }

  /** Reports a problem whose format has placeholders for a subject and for the agent. */
  private void report(String format, String subject, String remedy) {
    warn.accept(
        "resource '" + use.resource() + "' " + format.formatted(subject, use.agent()), remedy);
  }
}
