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
import io.rulemaker.analysis.verify.ConfigurationVerifier;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.common.OutputFile;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Severity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that operate on the whole configuration. */
@Command(
    name = "configure",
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
      description = {
        "Load configuration files and policies as one change. Adds new objects and"
            + " replaces objects with the same ID. Other objects are kept unless --sync is"
            + " given.",
        "A file contains XML, crmsh statements or a policy (.drl); - means standard"
            + " input. XML can also be passed directly instead of a file name. A directory is"
            + " searched recursively for .crm, .crmsh, .xml and .drl files."
      })
  static int load(
      @Mixin ChangeSession session,
      @Mixin OptionChecks checks,
      @Option(
              names = "--merge",
              description = "Merge one XML file into existing objects instead of replacing them.")
          boolean merge,
      @Option(
              names = "--sync",
              description =
                  "Also delete the objects, options and policies that the files omit. First shows"
                      + " the diff, the resulting actions and the effect on fault tolerance.")
          boolean sync,
      @Option(
              names = "--check",
              description = "Like --dry-run, but exit with 1 if the files would change anything.")
          boolean check,
      @Parameters(
              arity = "1..*",
              paramLabel = "FILE|DIR",
              description = "Files or directories to apply, or - for standard input.")
          List<String> paths) {
    checks.onlyIf(paths.size() == 1 && !sync, "with one file and without --sync", "--merge");
    checks.onlyIf(!check, "without --check", "--wait", "--undo-after");
    Change change;
    if (merge) {
      change = DocumentChanges.merge(ConfigurationSource.read(paths.get(0)));
    } else {
      ConfigurationFiles files = ConfigurationFiles.read(paths);
      change = sync ? DocumentChanges.sync(files) : DocumentChanges.load(files);
    }
    ChangeOptions options = session.options();
    ChangeResult result = session.execute(change, check ? options.withDryRun(true) : options);
    session.output.show(result);
    return check && result.changed() ? ExitCodes.PROBLEM_FOUND : ExitCodes.OK;
  }

  @Command(
      name = "replace",
      description = {
        "Replace the configuration with the contents of a file. Existing nodes are kept. If the"
            + " file is the XML of one section, such as <resources>, the other sections are kept.",
        "The file contains XML or crmsh statements; - means standard input."
      })
  static void replace(
      @Mixin ChangeSession session,
      @Mixin OptionChecks checks,
      @Option(
              names = "--base",
              paramLabel = "FILE",
              description =
                  "Original CIB from which the input was derived. Only the differences are"
                      + " applied, so other changes made since then are kept.")
          String base,
      @Option(
              names = "--scope",
              paramLabel = "SECTION",
              description = "Replace only this section, such as constraints. The file must be XML.")
          String scope,
      @Option(
              names = "--reject-outdated",
              description =
                  "Fail if the file is a CIB that is older than the active configuration.")
          boolean rejectOutdated,
      @Parameters(paramLabel = "FILE", description = "File to apply, or - for standard input.")
          String file) {
    checks.onlyIf(base == null && scope == null, "without --base and --scope", "--reject-outdated");
    ConfigurationSource given = ConfigurationSource.read(file);
    ConfigurationSource source = scope == null ? given : given.within(scope);
    session.apply(
        base == null
            ? DocumentChanges.replace(source, rejectOutdated)
            : DocumentChanges.applyDifference(ConfigurationSource.read(base), source));
  }

  @Command(
      name = "patch",
      description = {
        "Apply a patch in crm_diff format (<diff format=\"2\">); - means standard input.",
        "The patch is rejected (exit code 103) if it was created from a different configuration"
            + " version."
      })
  static void patch(
      @Mixin ChangeSession session,
      @Option(
              names = "--any-version",
              description =
                  "Apply the patch even if it was made for another configuration version.")
          boolean anyVersion,
      @Parameters(paramLabel = "FILE", description = "File to apply, or - for standard input.")
          String file) {
    session.apply(DocumentChanges.patch(ConfigurationSource.read(file), anyVersion));
  }

  @Command(
      name = "save",
      description =
          "Save the configuration to a file (- for standard output). Writes crmsh statements, or"
              + " the whole CIB including the status. Omits the console settings and users.")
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
            ? CibWriter.write(CibSchema.exported(Cibs.upgraded(cib)))
            : new CrmshPrinter(Cibs.configuration(cib)).all();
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

  @Command(
      name = "verify",
      description = "Validate the active configuration; exit with 1 if it has errors.")
  static int verify(@Mixin LiveSession session) {
    List<Problem> problems = session.admin().configuration().verify();
    ConfigurationVerifier.notes(Cibs.upgraded(session.admin().state().cib()))
        .forEach(session.output::progress);
    session.output.list(problems, Problem::toString);
    if (problems.isEmpty()) {
      session.output.progress("The configuration is valid.");
    }
    boolean errors = problems.stream().anyMatch(problem -> problem.severity() == Severity.ERROR);
    return errors ? ExitCodes.PROBLEM_FOUND : ExitCodes.OK;
  }
}
