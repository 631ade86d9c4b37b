package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.CibFile;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code crm_shadow}: manages copies of the CIB in which changes can be prepared. */
public final class CrmShadow extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();

  private static final String NEEDS_FORCE =
      "  To prevent accidental destruction of the cluster, the --force flag is required in order to proceed.";
  static final String DANGEROUS = "The supplied command is considered dangerous." + NEEDS_FORCE;

  private enum Operation {
    WHICH("-w --which", "Print the name of the active shadow CIB."),
    FILE("-F --file", "Print the file path of the active shadow CIB."),
    DISPLAY("-p --display", "Print the contents of the active shadow CIB."),
    DIFF("-d --diff", "Print the differences between the active shadow CIB and the cluster's CIB."),
    EDIT("-E --edit", "Open the active shadow CIB in $EDITOR."),
    CREATE("-c --create NAME", "Create a shadow CIB as a copy of the cluster's CIB."),
    CREATE_EMPTY("-e --create-empty NAME", "Create an empty shadow CIB."),
    RESET(
        "-r --reset NAME",
        "Discard the changes in a shadow CIB by copying the cluster's CIB again."),
    SWITCH("-s --switch NAME", "Make this shadow CIB the active one."),
    COMMIT("-C --commit NAME", "Apply the configuration of a shadow CIB to the cluster."),
    DELETE("-D --delete NAME", "Delete a shadow CIB.");

    private final String syntax;
    private final String description;

    Operation(String syntax, String description) {
      this.syntax = syntax;
      this.description = description;
    }
  }

  private Operation operation;
  private String name;

  @Option(
      names = {"-f", "--force"},
      description = "Confirm an operation that discards data.")
  private boolean force;

  @Option(
      names = {"-b", "--batch"},
      description = "Do not start a new shell after creating or switching to a shadow CIB.")
  private boolean batch;

  @Option(
      names = {"-a", "--all"},
      description =
          "With --commit, apply the whole shadow CIB instead of only its configuration."
              + " Fails if the shadow CIB is outdated.")
  private boolean all;

  @Option(
      names = {"-v", "--validate-with"},
      paramLabel = "SCHEMA",
      description = "With --create-empty, the schema version of the new shadow CIB.")
  private String schema = CibSchema.LATEST;

  @Option(
      names = {"-V", "--verbose"},
      description = "Accepted for compatibility; there is no debug output.")
  private boolean[] verbose;

  public CrmShadow() {
    for (Operation each : Operation.values()) {
      commands.add(each.syntax, each.description, shadow -> select(each, shadow));
    }
  }

  private void select(Operation selected, String shadow) {
    operation = selected;
    name = shadow;
  }

  @Override
  protected CommandLine parser() {
    return super.parser().setAbbreviatedOptionsAllowed(true);
  }

  @Override
  protected String errorText(ToolException failure) {
    return failure.getMessage();
  }

  @Override
  protected ExitStatus run() {
    if (!commands.run()) {
      throw ExitStatus.USAGE.exception("Specify a command; see 'crm_shadow --help'.");
    }
    Path directory = call.process().requireOwnProcess();
    resolveName();
    switch (operation) {
      case WHICH -> report(name + "\n");
      case FILE -> report(path() + "\n").set("file", path());
      case DISPLAY -> {
        String content = CibXml.text(read());
        report(content).add("content").cdata(content);
      }
      case DIFF -> {
        return diff();
      }
      case EDIT -> {
        return edit(directory);
      }
      case COMMIT -> commit();
      case DELETE -> delete(directory.resolve(path()));
      case SWITCH -> {
        read();
        return enter(directory, "To switch to the named shadow instance, paste");
      }
      default -> {
        create(directory.resolve(path()));
        return enter(directory, "A new shadow instance was created.  To begin using it paste");
      }
    }
    return ExitStatus.OK;
  }

  /** Prints a result as text, and returns the element for its XML form. */
  private XmlNode report(String text) {
    output.print(text);
    return output.xml().add("shadow").set("instance", name);
  }

  private void instruct(String text) {
    output.line(text);
    output.xml().add("instruction").text(text);
  }

  private void resolveName() {
    String active = call.process().variable("CIB_shadow").orElse(null);
    if (name == null && active == null) {
      throw ExitStatus.NOSUCH.exception("No active shadow configuration defined");
    }
    name = name == null ? active : name;
    boolean selectsAnother = operation == Operation.SWITCH || operation == Operation.CREATE;
    if (!force && !selectsAnother && active != null && !active.equals(name)) {
      throw ExitStatus.USAGE.exception(
          "The supplied shadow instance (%s) is not the same as the active one (%s).\n%s",
          name, active, NEEDS_FORCE);
    }
    boolean guardedReset = operation == Operation.RESET && PacemakerRelease.isVersion3();
    if (!force
        && (operation == Operation.COMMIT || operation == Operation.DELETE || guardedReset)) {
      throw ExitStatus.USAGE.exception(DANGEROUS);
    }
  }

  private String path() {
    return CibFile.shadowPath(name, call.process());
  }

  private Element read() {
    return CibXml.read(path(), call.process())
        .orElseThrow(
            () ->
                ExitStatus.NOSUCH.exception(
                    "Could not access shadow instance '%s': No such file or directory", name));
  }

  /** Returns the CIB of which the shadow is a copy. Pacemaker 2 never writes such a file. */
  private CibStore original() {
    return call.process()
        .variable("CIB_file")
        .map(path -> new CibFile(path, call.process()))
        .<CibStore>map(
            file -> new FileStore(PacemakerRelease.isVersion3() ? file : file.inMemory()))
        .orElseGet(() -> new LiveStore(call.live().admin(), call));
  }

  private void create(Path file) {
    if (operation == Operation.RESET) {
      read();
    } else if (!force && Files.exists(file)) {
      throw ExitStatus.CANTCREAT.exception(
          "A shadow instance '%s' already exists.\n%s", name, NEEDS_FORCE);
    }
    boolean empty = operation == Operation.CREATE_EMPTY;
    CibXml.write(empty ? Sections.emptyCib(schema, 0) : original().read(), path(), call.process());
    if (empty) {
      output.line("Created new %s configuration", schema);
    }
  }

  private ExitStatus enter(Path directory, String instruction) {
    output.line("Setting up shadow instance");
    Optional<String> shell = call.process().variable("SHELL");
    if (batch || shell.isEmpty()) {
      instruct(
          "%s the following into your shell:\n  CIB_shadow=%s ; export CIB_shadow"
              .formatted(instruction, name));
      return ExitStatus.OK;
    }
    output.line("Type Ctrl-D to exit the crm_shadow shell");
    return interact(
        directory,
        shell.get().endsWith("bash")
            ? List.of(shell.get(), "--norc", "--noprofile")
            : List.of(shell.get()));
  }

  private ExitStatus edit(Path directory) {
    read();
    String editor =
        call.process()
            .variable("EDITOR")
            .orElseThrow(() -> ExitStatus.NOT_CONFIGURED.exception("No value for EDITOR defined"));
    return interact(directory, List.of(editor, path()));
  }

  private ExitStatus interact(Path directory, List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).inheritIO();
    builder.environment().putAll(Map.of("CIB_shadow", name, "PS1", "shadow[" + name + "] # "));
    try {
      return ExitStatus.of(builder.start().onExit().join().exitValue()).orElse(ExitStatus.ERROR);
    } catch (IOException e) {
      throw ExitStatus.OSFILE.exception("Cannot run '%s': %s", command.get(0), e.getMessage());
    }
  }

  private ExitStatus diff() {
    Element shadow = read();
    Optional<Element> patch = PatchBuilder.between(original().read(), shadow, true);
    XmlNode result = report(patch.map(diff -> new Patch(diff).describe()).orElse(""));
    patch.ifPresent(diff -> result.add("xml-patchset").cdata(CibXml.text(diff)));
    return patch.isPresent() ? ExitStatus.ERROR : ExitStatus.OK;
  }

  private void commit() {
    Element shadow = read();
    CibStore store = original();
    try {
      if (all) {
        store.replace(shadow);
      } else {
        store.update(cib -> Cibs.with(cib, shadow.getOrCreateChild("configuration")));
      }
    } catch (ToolException e) {
      throw e.status()
          .exception("Could not commit shadow instance '%s' to the CIB: %s", name, e.getMessage());
    }
    remindToLeave();
  }

  private void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw ExitStatus.IOERR.exception("Could not remove shadow instance '%s': %s", name, e);
    }
    remindToLeave();
  }

  private void remindToLeave() {
    instruct(
        "Please remember to unset the CIB_shadow variable by pasting the following into your shell:\n  unset CIB_shadow");
  }
}
