package io.rulemaker.tools.cib;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.XPathSearch;
import io.rulemaker.controller.acl.AccessControl;
import io.rulemaker.tools.cib.CibadminOptions.Operation;
import io.rulemaker.tools.common.CibFile;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.xpath.XPathExpressionException;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** {@code cibadmin}: queries and changes the CIB as XML. */
public final class Cibadmin extends Tool {
  @Mixin private final CibadminOptions options = new CibadminOptions();

  private Element input;

  public Cibadmin() {
    for (Operation each : Operation.values()) {
      commands.add(each.syntax, each.description, value -> choose(each, value));
    }
  }

  private void choose(Operation operation, String schema) {
    options.operation = operation;
    if (schema != null && !schema.isEmpty()) {
      options.schema = schema;
    }
  }

  @Override
  protected CommandLine parser() {
    CommandLine parser = super.parser();
    // In Pacemaker 2, --sco is an abbreviation of --scope.
    if (PacemakerRelease.isVersion3()) {
      parser
          .getCommandSpec()
          .addOption(
              CommandLine.Model.OptionSpec.builder("--score")
                  .description(
                      "Accepted for compatibility; NAME++ and NAME+=N are always expanded.")
                  .build());
    }
    return parser.setAbbreviatedOptionsAllowed(true);
  }

  @Override
  protected String errorText(ToolException failure) {
    return failure.getMessage();
  }

  @Override
  protected ExitStatus run() {
    checkOptions();
    input = readInput();
    switch (options.operation) {
      case EMPTY ->
          print(Sections.emptyCib(Objects.requireNonNullElse(options.schema, CibSchema.LATEST), 1));
      case DIGEST, VERSIONED_DIGEST -> printDigest();
      default -> perform(connect());
    }
    return ExitStatus.OK;
  }

  private void checkOptions() {
    if (!commands.run() || (options.schema != null && options.operation != Operation.EMPTY)) {
      throw ExitStatus.USAGE.exception(
          "Specify one command and no other arguments; see 'cibadmin --help'.");
    }
    Operation operation = options.operation;
    if (!options.force
        && Set.of(Operation.ERASE, Operation.DELETE_ALL, Operation.UPGRADE).contains(operation)) {
      throw ExitStatus.UNSAFE.exception(CrmShadow.DANGEROUS);
    }
    if (options.accessStyle != null && options.user == null) {
      throw ExitStatus.USAGE.exception("The supplied command requires -U user specified.");
    }
    if (options.accessStyle != null && operation != Operation.QUERY) {
      throw ExitStatus.USAGE.exception("--show-access requires --query.");
    }
    if (options.accessStyle != null && AccessControl.isExempt(options.user)) {
      throw ExitStatus.CONFIG.exception(
          "Could not evaluate access per request (%s, error: Already in requested state)",
          options.user);
    }
    if (!call.isOnFile()
        && (options.node != null || (options.user != null && options.accessStyle == null))) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
          "--node and --user are not supported in a running cluster");
    }
    if (options.xpath != null && !AccessControl.hasLinearCost(options.xpath)) {
      call.process().requireOwnProcess();
    }
  }

  private Element readInput() {
    if (options.file != null) {
      return parsed(CibXml.read(options.file, call.process()), options.file);
    }
    if (options.text != null) {
      return parsed(CibXml.parse(options.text), "input string");
    }
    return options.pipe ? parsed(CibXml.read(null, call.process()), "STDIN") : null;
  }

  private static Element parsed(Optional<Element> xml, String source) {
    return xml.orElseThrow(
        () -> ExitStatus.CONFIG.exception("Couldn't parse input from %s.", source));
  }

  private void printDigest() {
    if (input == null) {
      throw ExitStatus.USAGE.exception("Please supply XML to process with -X, -x or -p");
    }
    boolean versioned = options.operation == Operation.VERSIONED_DIGEST;
    call.process()
        .printError(
            versioned
                ? "Versioned (%s) digest: ".formatted(input.get("crm_feature_set", "(null)"))
                : "Digest: ");
    output.line(versioned ? Digests.versioned(input) : Digests.onDisk(input));
  }

  private CibStore connect() {
    try {
      String user = options.accessStyle != null ? "root" : user();
      return CibFile.selectedBy(call.process())
          .<CibStore>map(path -> new FileStore(new CibFile(path, call.process(), user)))
          .orElseGet(() -> new LiveStore(liveAdmin(), call));
    } catch (ToolException e) {
      throw e.status()
          .exception(e.getMessage() + "\nInit failed, could not perform requested operations");
    }
  }

  private Admin liveAdmin() {
    if (options.timeout != null && !options.timeout.matches("\\d{1,9}")) {
      throw ExitStatus.USAGE.exception("Invalid timeout '%s': expected seconds", options.timeout);
    }
    int seconds = options.timeout == null ? 0 : Integer.parseInt(options.timeout);
    return seconds == 0 ? call.admin() : call.admin().withTimeout(Duration.ofSeconds(seconds));
  }

  private String user() {
    return options.user != null ? options.user : call.process().variable("CIB_user").orElse("root");
  }

  private void perform(CibStore store) {
    try {
      switch (options.operation) {
        case QUERY -> query(store.read());
        case ERASE -> store.erase();
        case BUMP -> store.bumpEpoch();
        case UPGRADE -> store.upgrade();
        case PATCH -> store.patch(new Patch(input()));
        case CREATE -> create(store);
        case MODIFY -> modify(store);
        case REPLACE -> replace(store);
        default -> store.update(this::delete);
      }
    } catch (ToolException e) {
      throw e.status().exception("Call failed: " + e.getMessage());
    }
  }

  /**
   * Returns the input. If the input is a whole CIB, returns only the section that {@code --scope}
   * selects.
   */
  private Element input() {
    Element selected =
        input != null && input.is("cib") && options.xpath == null
            ? Sections.find(input, options.scope)
            : input;
    if (selected == null) {
      throw Failure.INVALID.exception();
    }
    return selected;
  }

  /** Returns the elements that the XPath expression or the scope selects. */
  private List<Element> select(Element cib) {
    if (options.xpath == null) {
      return Stream.ofNullable(Sections.find(cib, options.scope)).toList();
    }
    try {
      return new XPathSearch(cib).owners(options.xpath);
    } catch (XPathExpressionException e) {
      throw Failure.NOT_FOUND.exception();
    }
  }

  private List<Element> require(Element cib) {
    List<Element> selected = select(cib);
    if (selected.isEmpty()) {
      throw Failure.NOT_FOUND.exception();
    }
    return selected;
  }

  private void query(Element cib) {
    List<Element> matches = require(cib);
    if (options.accessStyle != null) {
      output.printControl(
          AccessReport.render(
              CibXml.withoutComments(matches.get(0)), options.user, options.accessStyle));
    } else if (options.paths && options.xpath != null) {
      matches.forEach(match -> output.line(CibXml.path(match)));
    } else {
      Element result = new Element("xpath-query");
      matches.forEach(
          match -> result.add(options.shallow ? match.copyWithoutChildren() : match.copy()));
      print(matches.size() == 1 ? result.children().get(0) : result);
    }
  }

  private void create(CibStore store) {
    if (options.scope == null && options.xpath == null) {
      modify(store);
      return;
    }
    store.update(
        cib -> {
          Element section = Sections.find(cib, options.scope);
          for (Element object : XmlEdits.objects(input(), options.scope)) {
            if (section == null) {
              throw creationFailure(object, Failure.INVALID);
            }
            if (store instanceof FileStore local && local.file().hasUnknownUser()) {
              throw creationFailure(object, Failure.DENIED);
            }
            if (XmlEdits.existing(section, object) == null) {
              XmlEdits.add(section, object);
            } else if (!object.isComment()) {
              throw creationFailure(object, Failure.EXISTS);
            }
          }
          return cib;
        });
  }

  private ToolException creationFailure(Element object, Failure failure) {
    Element report = new Element("failed");
    report
        .add("failed_update", object.id())
        .set(PacemakerRelease.isVersion3() ? "object-type" : "object_type", object.name())
        .set("operation", "cib_create")
        .set("reason", failure.message())
        .add(object.copy());
    print(report);
    return failure.exception();
  }

  private void modify(CibStore store) {
    Element object = input();
    CibStore.Edit edit =
        cib -> {
          Element root =
              options.xpath == null
                  ? Sections.findOrCreate(cib, options.scope)
                  : require(cib).get(0);
          if (!XmlEdits.modify(root, object)) {
            if (!options.allowCreate) {
              throw Failure.NOT_FOUND.exception();
            }
            root.add(object.copy());
          }
          return cib;
        };
    if (options.allowCreate
        && select(store.read()).stream().noneMatch(root -> XmlEdits.modify(root, object))) {
      store.add(edit);
    } else {
      store.update(edit);
    }
  }

  private void replace(CibStore store) {
    Element replacement = input();
    if (replacement.is("cib")) {
      store.replace(replacement);
      return;
    }
    store.update(
        cib -> {
          Element root = require(cib).get(0);
          if (options.xpath != null && root != cib) {
            root.parent().add(replacement.copy()); // Pacemaker does not keep the position either.
            root.detach();
          } else if (!XmlEdits.replace(root, replacement)) {
            throw Failure.NOT_FOUND.exception();
          }
          return cib;
        });
  }

  private Element delete(Element cib) {
    if (options.xpath != null) {
      select(cib).stream()
          .limit(options.operation == Operation.DELETE_ALL ? Long.MAX_VALUE : 1)
          .forEach(Element::detach);
    } else {
      List<Element> objects = XmlEdits.objects(input(), options.scope);
      select(cib).forEach(root -> objects.forEach(object -> XmlEdits.delete(root, object)));
    }
    return cib;
  }

  private void print(Element xml) {
    output.print(CibXml.text(xml));
  }
}
