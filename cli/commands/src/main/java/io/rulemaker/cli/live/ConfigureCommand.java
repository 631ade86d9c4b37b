package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;

import io.rulemaker.admin.ConfigurationView;
import io.rulemaker.admin.DocumentChanges;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.ConfigurationFiles;
import io.rulemaker.admin.common.ConfigurationSource;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.edit.OperatingState;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.common.OutputFile;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that operate on the whole configuration. */
@Command(
    name = "configure",
    addMethodSubcommands = false,
    description = "Show and change the configuration, as XML or in crmsh syntax.")
public final class ConfigureCommand extends ClusterChangeCommand {

  @Command(
      name = "show",
      description = {
        "Show the configuration, or selected objects, in crmsh syntax. Select objects by"
            + " ID. 'primitive', 'property', 'rsc_defaults' and so on select all statements of"
            + " that kind. 'related:NAME' selects those that refer to a resource or agent."
            + " 'obscure:passw*' hides the values of parameters whose names match.",
        "With --output-as=xml and no ID, prints the whole CIB except its status section."
      })
  static void show(
      @Mixin LiveSession session,
      @Parameters(
              arity = "0..*",
              paramLabel = "ID",
              description = "Objects to show (default: all).")
          List<String> ids) {
    ConfigurationView view = session.admin().configuration().select(Arguments.orEmpty(ids));
    session.output.showAll(view, () -> view.statements().forEach(session::line), view::elements);
  }

  @Command(
      name = "load",
      description =
          "Load configuration files and policies as one change. Adds new objects, replaces objects"
              + " with the same ID, and keeps all others.")
  static int load(
      @Mixin ChangeSession session, @Mixin OptionChecks checks, @Mixin InputFiles files) {
    return files.apply(session, checks, DocumentChanges::load);
  }

  @Command(
      name = "replace",
      description = {
        "Make the configuration match the files. Like 'load', but also deletes the objects and"
            + " options that the files omit. Nodes and integrations are kept, and so are"
            + " maintenance and standby unless the files set them.",
        "Omitted policies are deleted only if the input includes a directory or a policy."
      })
  static int replace(
      @Mixin ChangeSession session, @Mixin OptionChecks checks, @Mixin InputFiles files) {
    return files.apply(session, checks, DocumentChanges::replace);
  }

  @Command(
      name = "save",
      description =
          "Save the configuration to a file (- for standard output). Writes crmsh statements, or"
              + " the whole CIB including the status. Omits the console settings and users."
              + " Applying the file later does not restore maintenance or standby.")
  static void save(
      @Mixin LiveSession session,
      @Parameters(
              index = "0",
              paramLabel = "crmsh|xml",
              description = "Format to write: crmsh statements, or the CIB as XML.")
          String form,
      @Parameters(
              index = "1",
              paramLabel = "FILE",
              description = "File to write, or - for standard output.")
          String file) {
    if (!form.equals("xml") && !form.equals("crmsh")) {
      throw INVALID_ARGUMENT.exception(
          "Invalid format '%s': expected xml or crmsh. To print one object, use 'rulemaker"
              + " configure show ID'.",
          form);
    }
    Element cib = session.admin().state().cib().copy();
    ConsoleSettings.removeFrom(cib.child("configuration"));
    String text =
        form.equals("xml")
            ? snapshot(cib)
            : new CrmshPrinter(OperatingState.desired(Cibs.configuration(cib))).all();
    if (file.equals("-")) {
      session.output.show(Map.of("text", text), text.stripTrailing());
      return;
    }
    session.output.rejectXml();
    try {
      OutputFile.write(Path.of(file), text);
    } catch (IOException e) {
      throw AdminException.cannotWrite(file, e);
    }
    session.output.show(Map.of("file", file));
  }

  private static String snapshot(Element cib) {
    Element exported = CibSchema.exported(Cibs.upgraded(cib));
    OperatingState.markAsSnapshot(exported);
    return CibWriter.write(exported);
  }

  @Command(
      name = "edit",
      description =
          "Edit the configuration in an editor ($VISUAL, $EDITOR or vi). The saved text"
              + " replaces the configuration, unless another client has changed it in the"
              + " meantime. If IDs are given, only those objects are replaced and checked for"
              + " concurrent changes.")
  static void edit(
      @Mixin ChangeSession session,
      @Option(
              names = "--xml",
              description = "Edit XML instead of crmsh syntax. Cannot be combined with IDs.")
          boolean xml,
      @Parameters(
              arity = "0..*",
              paramLabel = "ID",
              description = "Objects to edit (default: all).")
          List<String> ids) {
    session.output.rejectXml();
    List<String> selected = Arguments.orEmpty(ids);
    if (xml && !selected.isEmpty()) {
      throw INVALID_ARGUMENT.exception(
          "--xml cannot be combined with IDs. Omit the IDs to edit the whole configuration as XML.");
    }
    ConfigurationView view = session.admin().configuration().select(List.of());
    List<Element> objects = selected.stream().map(view::find).toList();
    Element editable = Cibs.configuration(view.cib());
    ConsoleSettings.removeFrom(editable);
    String text =
        xml
            ? CibWriter.write(editable)
            : String.join("\n", new ConfigurationView(view.cib(), selected).statements()) + "\n";
    String suffix = xml ? ".xml" : ".crmsh";
    ConfigurationSource edited =
        new ConfigurationSource("the edited text", Editor.edit(text, suffix));
    try {
      if (edited.text().equals(text)) {
        session.apply(context -> context.note("Nothing to change: the text was not edited."));
      } else if (selected.isEmpty()) {
        session.apply(DocumentChanges.saveEdited(view.cib(), edited, xml));
      } else {
        session.apply(DocumentChanges.saveEdited(objects, edited));
      }
    } catch (AdminException e) {
      if (e.kind() != TRY_AGAIN && e.kind() != AdminException.Kind.UNREACHABLE) {
        throw e;
      }
      Path saved = Editor.keep(edited.text(), suffix);
      throw e.kind().exception(e, "%s Your text is saved in %s", e.getMessage(), saved);
    }
  }

  /** The arguments that {@code load} and {@code replace} share. */
  static final class InputFiles {
    @Option(
        names = "--check",
        description = "Like --dry-run, but exit with 1 if the files would change anything.")
    private boolean check;

    @Parameters(
        arity = "1..*",
        paramLabel = "FILE|DIR",
        description =
            "Files with XML, crmsh statements or a policy (.drl); - means standard input. XML can"
                + " also be passed directly. A directory is searched recursively for .crm, .crmsh,"
                + " .xml and .drl files.")
    private List<String> paths;

    private int apply(
        ChangeSession session, OptionChecks checks, Function<ConfigurationFiles, Change> change) {
      checks.onlyIf(!check, "without --check", "--wait", "--undo-after");
      ChangeOptions options = check ? session.options().withDryRun(true) : session.options();
      ChangeResult result = session.execute(change.apply(ConfigurationFiles.read(paths)), options);
      session.output.show(result);
      return check && result.changed() ? ExitCodes.PROBLEM_FOUND : ExitCodes.OK;
    }
  }
}
