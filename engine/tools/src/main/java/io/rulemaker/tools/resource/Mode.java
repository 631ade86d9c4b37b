package io.rulemaker.tools.resource;

/** The commands of {@code crm_resource}. If a command line has several, the last one wins. */
enum Mode {
  LIST("-L --list", "Show all resources and their state (default)."),
  LIST_RAW("-l --list-raw", "Show the ID of each primitive and instance."),
  ACTIVE_OPERATIONS(
      "-O --list-operations", "Show the operations since each resource was last started."),
  ALL_OPERATIONS("-o --list-all-operations", "Show all recorded operations."),
  OPTIONS(
      "--list-options primitive|fencing",
      "Describe the meta-attributes of primitives, or the parameters of every fence device."),
  STANDARDS("--list-standards", "Show the agent standards."),
  PROVIDERS("--list-ocf-providers", "Show the installed OCF providers."),
  AGENTS("--list-agents STANDARD[:PROVIDER]", "Show the installed agents."),
  ALTERNATIVES("--list-ocf-alternatives AGENT", "Show the providers of an OCF agent."),
  METADATA("--show-metadata AGENT", "Show the metadata of STANDARD[:PROVIDER]:TYPE."),
  QUERY_XML("-q --query-xml", "Show the resource's XML, with its template expanded."),
  QUERY_RAW_XML("-w --query-xml-raw", "Show the resource's XML as it is configured."),
  GET("-g --get-parameter NAME", "Show the value of a resource parameter."),
  SET("-p --set-parameter NAME", "Set a resource parameter to the value given by -v."),
  UNSET("-d --delete-parameter NAME", "Remove a resource parameter."),
  GET_PROPERTY("-G --get-property NAME", "Show an XML attribute of the resource."),
  SET_PROPERTY(
      "-S --set-property NAME", "Set an XML attribute of the resource; requires -t and -v."),
  LOCATE("-W --locate", "Show where the resource is active."),
  CONSTRAINTS("-a --constraints", "Show the resource's location and colocation constraints."),
  STACK("-A --stack", "Same as --constraints --recursive."),
  WHY("-Y --why", "Show settings that keep resources from running."),
  CLEANUP("-C --cleanup", "Clear failures, and probe the failed resources."),
  REFRESH(
      "-R --refresh -P --reprobe", "Clear the operation history, and probe the resources again."),
  MOVE("-M --move", "Move the resource to the given node, or away from its current node."),
  BAN("-B --ban", "Ban the resource from the given node (default: its current node)."),
  CLEAR("-U --clear", "Remove the constraints created by --move and --ban."),
  DELETE("-D --delete", "Remove the resource; requires -t."),
  FAIL("-F --fail", "Report a failure of the resource on a node."),
  RESTART("--restart", "Stop and start the resource and its dependents."),
  WAIT("--wait", "Wait until the cluster has no pending actions."),
  DIGESTS("--digests", "Show the parameter digests on a node."),
  VALIDATE("--validate [LEVEL]", "Validate the resource's parameters with its agent."),
  FORCE_CHECK("--force-check [LEVEL]", "Run the agent's monitor action on this node."),
  FORCE_START("--force-start", "Run the agent's start action on this node."),
  FORCE_STOP("--force-stop", "Run the agent's stop action on this node."),
  FORCE_PROMOTE("--force-promote", "Run the agent's promote action on this node."),
  FORCE_DEMOTE("--force-demote", "Run the agent's demote action on this node.");

  final String syntax;
  final String description;

  Mode(String syntax, String description) {
    this.syntax = syntax;
    this.description = description;
  }

  /** Returns whether the command runs the agent of a resource on this machine. */
  boolean runsAgent() {
    return this == VALIDATE || name().startsWith("FORCE_");
  }

  /** Returns the first name of the option, without dashes. */
  String word() {
    return syntax.split(" ", -1)[0].replaceFirst("^-+", "");
  }

  /** Returns whether {@code -r} may name a member of a unique clone without an instance number. */
  boolean acceptsBaseName() {
    return switch (this) {
      case QUERY_XML,
          QUERY_RAW_XML,
          GET,
          SET,
          UNSET,
          GET_PROPERTY,
          SET_PROPERTY,
          DELETE,
          FAIL,
          ACTIVE_OPERATIONS,
          ALL_OPERATIONS ->
          true;
      default -> false;
    };
  }
}
