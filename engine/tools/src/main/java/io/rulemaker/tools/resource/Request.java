package io.rulemaker.tools.resource;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.tools.common.CibFile;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.ToolException;
import io.rulemaker.tools.common.ToolOutput;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One call of {@code crm_resource}: its options, its output and the initial cluster state. */
final class Request {
  final Invocation call;
  final ToolOutput output;
  final ResourceOptions options;
  private final Mode mode;
  private Cluster cluster;

  Request(Invocation call, ToolOutput output, ResourceOptions options, Mode mode) {
    this.mode = mode;
    this.call = call;
    this.output = output;
    this.options = options;
  }

  /** Returns an error whose only message is the description of its exit code. */
  static ToolException failure(ExitStatus status) {
    return status.exception("");
  }

  /** Returns the ID under which a resource is configured. */
  static String configuredId(Resource resource) {
    return InstanceIds.stripInstanceNumber(resource.id);
  }

  /** Returns the nodes on which a resource or one of its parts is active. */
  static List<Node> activeNodes(Resource resource) {
    return resource.subtree().stream()
        .flatMap(part -> part.seen.activeOn.stream())
        .distinct()
        .toList();
  }

  /** Returns the current CIB. */
  Element cib() {
    Admin admin = call.admin();
    try {
      return admin.state().cib();
    } catch (ToolException e) {
      throw failure(e.status());
    }
  }

  /** Returns the current location constraints. */
  List<Element> locations() {
    return cib().child("configuration").childrenOf("constraints", "rsc_location");
  }

  /** Returns the cluster as it was at the first call of this method. */
  Cluster cluster() {
    if (cluster == null) {
      Element cib = cib();
      if (!CibSchema.isEnabled(cib)) {
        call.process().printError(CibSchema.DISABLED + "\n");
      }
      cluster = Cibs.observe(cib);
      if (options.resource == null || find(cluster, options.resource).isPresent()) {
        node(); // Every command rejects an unknown node, but reports an unknown resource first.
      }
    }
    return cluster;
  }

  /**
   * Returns the resource given by {@code -r}. The ID of a cloned resource without an instance
   * number selects the first instance.
   */
  Resource resource() {
    String id = options.resource;
    if (id == null) {
      throw ExitStatus.USAGE.exception("Must supply a resource id with -r");
    }
    return find(cluster(), id)
        .filter(found -> mode.acceptsBaseName() || !found.isUnique() || id.equals(found.id))
        .orElseThrow(() -> ExitStatus.NOSUCH.exception("Resource '%s' not found", id));
  }

  static Optional<Resource> find(Cluster cluster, String id) {
    return cluster.resources.stream()
        .flatMap(top -> top.subtree().stream())
        .flatMap(
            part ->
                part instanceof Bundle bundle && bundle.inner() != null
                    ? bundle.inner().subtree().stream()
                    : Stream.of(part))
        .filter(
            part ->
                id.equals(part.id)
                    || id.equals(configuredId(part))
                    || id.equals(part.seen.historyName()))
        .findFirst()
        .or(() -> Optional.ofNullable(cluster.resource(id)));
  }

  /**
   * Returns the resource given by {@code -r}, for a command that cannot act on a single clone
   * instance.
   */
  Resource wholeResource() {
    Resource resource = resource();
    if (resource.parent instanceof Clone && options.resource.contains(":")) {
      throw ExitStatus.INVALID_PARAM.exception(
          "Cannot operate on clone resource instance '%s'", options.resource);
    }
    return resource;
  }

  /** Returns the node given by {@code -N}, if any. */
  Optional<Node> node() {
    Node node = options.node == null ? null : cluster().nodes.named(options.node);
    if (options.node != null && node == null) {
      throw ExitStatus.NOSUCH.exception("Node '%s' not found", options.node);
    }
    return Optional.ofNullable(node);
  }

  Node requiredNode() {
    return node().orElseThrow(() -> ExitStatus.USAGE.exception("Must supply a node name with -N"));
  }

  /** Begins a list. Its title and bullets are printed only with {@code --text-fancy}. */
  OutlineWriter list(String title) {
    OutlineWriter out = new OutlineWriter(output::line, !output.isFancy());
    out.begin(title);
    return out;
  }

  /** Prints a value, which is the only item of the named list in XML. */
  void printValue(String listName, String name, String value) {
    output.line(value);
    XmlNode list = output.xml().add("list").set("name", listName).set("count", 1);
    list.add("item").set("name", name).text(value);
  }

  /** Prints a line unless {@code --quiet} is given. */
  void inform(String text, Object... arguments) {
    if (!options.quiet) {
      output.line(text, arguments);
    }
  }

  /** Edits the {@code configuration} element without checking agents or policies. */
  void edit(Consumer<Element> step) {
    edit(List.of(step));
  }

  /**
   * Applies several edits. A file gets a new version for each. The cluster gets a single change, so
   * that it never acts on an intermediate state.
   */
  void edit(List<Consumer<Element>> steps) {
    Optional<CibFile> file = call.file();
    if (file.isPresent()) {
      steps.forEach(step -> editFile(file.get(), step));
      return;
    }
    String subject = Objects.requireNonNullElse(options.resource, "constraints");
    Change.Edit edit = asEdit(steps, "crm_resource changed " + subject);
    apply(context -> context.editAsStep(edit), ChangeOptions.DEFAULT);
  }

  /** Combines steps into one edit, which must not introduce a violation of the schema. */
  static Change.Edit asEdit(List<Consumer<Element>> steps, String description) {
    return (edit, state) -> {
      steps.forEach(step -> step.accept(edit.result()));
      if (CibSchema.violation(Cibs.with(state.cib(), edit.result().copy())).isPresent()
          && CibSchema.violation(state.cib()).isEmpty()) {
        throw failure(ExitStatus.CONFIG);
      }
      return description;
    };
  }

  void apply(Change change, ChangeOptions how) {
    call.admin().apply(change, how, call.warningPrinter());
  }

  private static void editFile(CibFile file, Consumer<Element> step) {
    try {
      file.edit(cib -> step.accept(cib.child("configuration")));
    } catch (ToolException e) {
      throw failure(e.status());
    }
  }

  /** Returns the definition of a resource in a {@code configuration} element. */
  static Optional<Element> definition(Element configuration, String id) {
    return Optional.ofNullable(configuration.child("resources")).stream()
        .flatMap(section -> section.findAll(each -> id.equals(each.id())).stream())
        .findFirst();
  }
}
