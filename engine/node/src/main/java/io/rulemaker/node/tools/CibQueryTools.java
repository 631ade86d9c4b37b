package io.rulemaker.node.tools;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.MatchingObjects;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationMerger;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.command.ToolOptions;
import io.rulemaker.common.command.ToolOptions.UsageException;
import io.rulemaker.node.tools.ToolCall.Result;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.util.List;
import java.util.Set;

/**
 * Implements the tools that agents use to read cluster-wide state: the status ({@code crm_mon}),
 * the CIB ({@code cibadmin}) and the next transition ({@code crm_simulate}). {@code cibadmin} can
 * also change constraints, because the handlers of replicated disks use it to ban outdated
 * replicas.
 */
record CibQueryTools(Admin admin, AgentChanges changes) {
  /** Serializes scheduler runs, because each uses a lot of memory in a large cluster. */
  static final Object SCHEDULER_LOCK = new Object();

  private static final Set<String> CHANGES =
      Set.of("create", "modify", "replace", "delete", "delete-all");

  /** Handles {@code crm_mon}: prints the status as text or XML. */
  Result crmMon(ToolCall call) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(),
            "1/one-shot X/as-xml x/output-as: r/inactive n/group-by-node A/show-node-attributes"
                + " f/failcounts o/operations R/show-detail D/hide-headers N/brief");
    String format = options.get("output-as", options.has("as-xml") ? "xml" : "text");
    if (!format.matches("xml|text")) {
      throw new UsageException("invalid --output-as '" + format + "'; expected text or xml");
    }
    synchronized (SCHEDULER_LOCK) {
      StatusView view = admin.status();
      return Result.of(format.equals("xml") ? view.xml() : view.text());
    }
  }

  /** Handles {@code crm_simulate -L}: prints the next transition. */
  Result crmSimulate(ToolCall call) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(call.arguments(), "L/live-check s/show-scores S/simulate Q/quiet");
    if (!options.has("live-check")) {
      throw new UsageException("agents can only simulate the live cluster; use -L");
    }
    StringBuilder text = new StringBuilder("Transition Summary:\n");
    for (String line : admin.analyze(new NextTransition(admin.state().cib().copy()))) {
      text.append("  * ").append(line.strip()).append('\n');
    }
    return Result.of(text.toString());
  }

  private record NextTransition(Element cib) implements Analysis<List<String>> {
    @Override
    public List<String> run() {
      ClusterSnapshot now = new ClusterSnapshot(cib, Cibs.nowSeconds());
      return new Scheduler(PolicySet.builtIn()).schedule(now).summary().lines();
    }
  }

  /** Handles {@code cibadmin}: prints the CIB or a part of it, and changes constraints. */
  Result cibadmin(ToolCall call) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(),
            "Q/query l/local o/scope: A/xpath: n/no-children X/xml-text: C/create M/modify"
                + " R/replace D/delete d/delete-all,delete-alt c/allow-create t/timeout:"
                + " s/sync-call f/-,force !/-,force");
    String change = CHANGES.stream().filter(options::has).findFirst().orElse(null);
    String path = options.get("xpath");
    if (path != null && change != null && change.startsWith("delete")) {
      boolean all = options.has("delete-all");
      return changes.configure("delete " + path, edit -> delete(edit, path, all));
    }
    if (change != null) {
      return changeConstraint(change, options.get("xml-text", ""));
    }
    if (!options.has("query")) {
      throw new UsageException("expected --query, or one of " + CHANGES + " with --xml-text");
    }
    Element cib = admin.state().cib().copy();
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      replaceTimestamp(state, "in_ccm", "true", "false");
      replaceTimestamp(state, "crmd", "online", "offline");
    }
    return read(cib, options);
  }

  /**
   * Replaces a membership timestamp with {@code up} or {@code down}, because scripts such as the
   * DRBD fence handlers do not understand timestamps.
   */
  private static void replaceTimestamp(Element state, String attribute, String up, String down) {
    String since = state.get(attribute, "");
    if (since.matches("\\d+")) {
      state.set(attribute, since.equals("0") ? down : up);
    }
  }

  private static Result read(Element cib, ToolOptions options) {
    String scope = options.get("scope");
    Element part = cib;
    if (scope != null) {
      part = scope.equals("status") ? cib.child("status") : cib.getOrCreateChild("configuration");
      part = scope.matches("status|configuration") || part == null ? part : part.child(scope);
    }
    if (part == null) {
      return Result.notFound("the CIB has no section '" + scope + "'");
    }
    String path = options.get("xpath");
    if (path == null) {
      return Result.of(CibWriter.write(shown(part, options)));
    }
    Element all = new Element("xpath-query");
    try {
      MatchingObjects.find(part, path).forEach(found -> all.add(shown(found, options)));
    } catch (EditException e) {
      return new Result(ExitCodes.USAGE, e.getMessage());
    }
    if (all.children().isEmpty()) {
      return Result.notFound("nothing matches '" + path + "'");
    }
    return Result.of(CibWriter.write(all.children().size() == 1 ? all.children().get(0) : all));
  }

  private static Element shown(Element found, ToolOptions options) {
    return options.has("no-children") ? found.copyWithoutChildren() : found.copy();
  }

  /** Deletes the first matching element, or every match if {@code all} is set. */
  private static void delete(ConfigurationEdit edit, String path, boolean all)
      throws EditException {
    List<Element> found = MatchingObjects.find(edit, path);
    for (Element match : all || found.isEmpty() ? found : found.subList(0, 1)) {
      MatchingObjects.delete(edit, match);
    }
  }

  private Result changeConstraint(String change, String xml) throws UsageException {
    List<Element> given;
    try {
      String section = "<constraints>" + xml + "</constraints>";
      given = CibReader.parse(section, "--xml-text", "constraints").children();
    } catch (CibException e) {
      throw new UsageException(e.getMessage());
    }
    if (given.size() != 1 || !given.get(0).name().startsWith("rsc_") || given.get(0).id() == null) {
      throw new UsageException(
          "agents can only change constraints: --xml-text must contain a constraint with an id");
    }
    Element constraint = given.get(0);
    return changes.configure(
        change + " " + constraint.id(), edit -> apply(change, constraint, edit));
  }

  private static void apply(String change, Element constraint, ConfigurationEdit edit)
      throws EditException {
    Element known = edit.tree().find(constraint.id());
    if (change.startsWith("delete")) {
      if (known != null) {
        edit.delete(constraint.id());
      }
      return;
    }
    if (change.equals("create") && known != null) {
      throw new EditException(
          EditException.Kind.EXISTS, "'" + constraint.id() + "' already exists; use --modify");
    }
    Element loaded = new Element("configuration");
    loaded.add(new Element("constraints")).add(constraint.copy());
    ConfigurationMerger.into(edit.result(), loaded);
  }
}
