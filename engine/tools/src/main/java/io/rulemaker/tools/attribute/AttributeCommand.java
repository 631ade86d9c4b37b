package io.rulemaker.tools.attribute;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.KnownNode;
import io.rulemaker.tools.common.Retry;
import io.rulemaker.tools.common.ToolException;
import io.rulemaker.tools.common.ToolOutput;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Queries, updates or deletes the pairs that a selector matches, and reports the result. */
record AttributeCommand(
    Invocation call, ToolOutput output, boolean quiet, Element cib, PairSelector selector) {
  static final String NO_SUCH_OBJECT = "No such device or address";
  static final String NOT_FOUND = "Error performing operation: " + NO_SUCH_OBJECT;

  /** Reads the CIB, and resolves the node that the options name. */
  static AttributeCommand of(
      Invocation call, ToolOutput output, AttributeTool options, Section section) {
    Element cib = read(call.admin());
    KnownNode node =
        section.needsNode() ? TargetNode.find(cib, TargetNode.name(call, options.node)) : null;
    return new AttributeCommand(call, output, options.quiet, cib, options.selector(section, node));
  }

  private static Element read(Admin admin) {
    try {
      return admin.state().cib().copy();
    } catch (ToolException e) {
      throw failed(e);
    }
  }

  private static ToolException failed(ToolException cause) {
    // Pacemaker has no message for the error code that it returns for a schema violation here.
    String text = cause.getMessage().replace(CibSchema.VIOLATION, "Unknown error 1016");
    return cause.status().exception("Error performing operation: " + text);
  }

  /** Returns one command for each existing attribute whose name satisfies a condition. */
  List<AttributeCommand> forNames(Predicate<String> names) {
    return find(names).stream()
        .map(
            pair ->
                new AttributeCommand(call, output, quiet, cib, selector.named(pair.get("name"))))
        .toList();
  }

  List<Element> find(Predicate<String> names) {
    return selector.find(cib).stream().filter(pair -> names.test(pair.get("name", ""))).toList();
  }

  /**
   * Prints the matching values, or the default value if none match. Fails if there is no default.
   */
  void query(Predicate<String> names, String defaultValue) {
    List<Element> pairs = find(names);
    pairs.forEach(pair -> print(pair.get("name"), pair.get("value")));
    if (pairs.isEmpty()) {
      if (defaultValue == null) {
        throw ExitStatus.NOSUCH.exception(NOT_FOUND);
      }
      print(selector.name(), defaultValue)
          .set(
              "host",
              selector.node() == null || PacemakerRelease.isVersion3()
                  ? null
                  : selector.node().name());
    }
  }

  /** Prints a value, and returns its element of the XML result. */
  XmlNode print(String name, String value) {
    String shown = Objects.toString(value, "(null)");
    output.line(
        quiet
            ? shown
            : "scope=%s %s %s value=%s"
                .formatted(
                    selector.section(), field("id=", selector.id()), field("name=", name), shown));
    return output
        .xml()
        .add("attribute")
        .set("name", name)
        .set("value", Objects.toString(value, ""))
        .set("scope", selector.section())
        .set("id", selector.id());
  }

  void update(String value) {
    if (isLiveStatus()) {
      send(value);
    } else if (isAmbiguous()) {
      throw ExitStatus.MULTIPLE.exception(
          "Please choose from one of the matches below and supply the 'id' with --attr-id");
    } else {
      store(value);
    }
  }

  private void store(String value) {
    try {
      edit(
          "Set ",
          document -> {
            Element pair = selector.set(document, value);
            if (!call.isOnFile() && selector.find(cib).isEmpty()) {
              PairSelector.requireValidIds(document, pair); // A file is checked against its schema.
            }
          });
    } catch (ToolException e) {
      String set = selector.find(cib).isEmpty() ? selector.newSetId() : selector.setId();
      output.error(
          "Error setting %s=%s (section=%s, set=%s): %s"
              .formatted(
                  selector.name(),
                  value,
                  selector.section(),
                  Objects.toString(set, "<null>"),
                  e.getMessage()));
      throw failed(e);
    }
  }

  void delete() {
    if (isLiveStatus()) {
      send(null);
    } else if (!selector.find(cib).isEmpty() && !isAmbiguous()) {
      try {
        edit("Deleted ", document -> selector.find(document).forEach(Element::detach));
      } catch (ToolException e) {
        throw failed(e);
      }
      inform(
          "Deleted %s %s: id=%s%s name=%s"
              .formatted(
                  selector.section(),
                  selector.node() == null ? "option" : "attribute",
                  selector.id() == null ? selector.find(cib).get(0).id() : "(null)",
                  field(" set=", selector.setId()),
                  selector.name()));
    }
  }

  /** Lists the matching pairs if there are several. */
  private boolean isAmbiguous() {
    List<Element> pairs = selector.find(cib);
    if (pairs.size() > 1) {
      inform("Multiple attributes match name=" + selector.name());
      pairs.forEach(
          pair -> inform("  Value: %s \t(id=%s)".formatted(pair.get("value"), pair.id())));
    }
    return pairs.size() > 1;
  }

  private boolean isLiveStatus() {
    return !call.isOnFile() && !selector.section().isConfiguration();
  }

  private void send(String value) {
    if (selector.section() == Section.TICKETS) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
          "--type=tickets is not supported on a running cluster; use crm_ticket");
    }
    if (selector.utilization() || selector.id() != null) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
          "--utilization and --id are not supported for transient attributes");
    }
    new LiveAttributes(call.live(), cib)
        .set(
            new LiveAttributes.Update(
                selector.node().name(), selector.name(), value, selector.setId(), false, 0));
  }

  private void edit(String verb, Consumer<Element> editor) {
    if (call.isOnFile()) {
      call.file().orElseThrow().edit(editor);
      return;
    }
    Change.Edit change =
        (edit, state) -> {
          Element document = new Element("cib");
          document.add(edit.result());
          editor.accept(document);
          edit.result().detach();
          return verb + selector.name() + " in " + place();
        };
    if (isAgentData()) {
      Retry.apply(call.admin(), context -> context.editUnvalidated(change));
    } else {
      Retry.apply(call.admin(), context -> context.editAsStep(change), call.warningPrinter());
    }
  }

  /**
   * Returns whether the pair is in a place where agents store data. It is not validated, because an
   * agent cannot fix errors and must finish within its timeout.
   */
  private boolean isAgentData() {
    return selector.section() == Section.NODES
        || (selector.section() == Section.CRM_CONFIG
            && selector.setId() != null
            && !selector.setId().equals("cib-bootstrap-options"));
  }

  private String place() {
    return selector.section() == Section.NODES
        ? "node " + selector.node().name()
        : selector.section().toString();
  }

  private void inform(String line) {
    if (!quiet) {
      output.line(line);
    }
  }

  private static String field(String label, String value) {
    return value == null ? "" : label + value;
  }
}
