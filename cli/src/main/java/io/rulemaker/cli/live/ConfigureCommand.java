package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.cli.console.OutputFile;
import io.rulemaker.engine.admin.ChangeReverter;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.admin.ConfigurationMerger;
import io.rulemaker.engine.admin.ConfigurationTree;
import io.rulemaker.engine.admin.EditException;
import io.rulemaker.engine.admin.XmlPatch;
import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.CibWriter;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.crmsh.CrmshLoader;
import io.rulemaker.engine.crmsh.CrmshPrinter;
import io.rulemaker.engine.crmsh.IdPreserver;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Problem;
import io.rulemaker.engine.model.Problem.Severity;
import io.rulemaker.engine.policy.ConfiguredPolicies;
import io.rulemaker.engine.verify.ConfigurationVerifier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that operate on the whole configuration. */
@Command(
    name = "configure",
    description = "Show and change the configuration, as XML or in crmsh syntax.")
final class ConfigureCommand extends ClusterChangeCommand {

  @Command(
      name = "show",
      description = {
        "Show the configuration, or selected objects, in crmsh syntax. Select objects"
            + " by ID. 'primitive', 'property', 'rsc_defaults' and so on select all statements"
            + " of that kind. 'related:NAME' selects those that refer to a resource or agent."
            + " 'obscure:passw*' hides the values of matching names.",
        "XML output is the whole CIB with its version, but without the status."
      })
  static void show(
      @Mixin LiveSession session,
      @Mixin Output output,
      @Parameters(arity = "0..*", paramLabel = "ID") List<String> ids)
      throws CommandFailure {
    Element cib = session.state().cib();
    Element configuration = configuration(cib);
    if (ids != null && ids.removeIf(id -> hide(configuration, id)) && ids.isEmpty()) {
      session.line(new CrmshPrinter(configuration).all().stripTrailing());
      return;
    }
    if (ids == null || ids.isEmpty()) {
      output.show(
          session.console(),
          () -> session.line(new CrmshPrinter(configuration).all().stripTrailing()),
          () -> ElementJson.of(withoutStatus(cib)),
          () -> withoutStatus(cib));
      return;
    }
    for (String id : ids) {
      String verb = id.replaceFirst("^type:", "");
      if (CrmshLoader.VERBS.contains(verb)) {
        statements(configuration, words -> words.startsWith(verb + " ")).forEach(session::line);
        continue;
      }
      if (id.startsWith("related:")) {
        String named = Pattern.quote(id.substring("related:".length()));
        Pattern pattern = Pattern.compile("(?s).*[\\s:]" + named + "(?![\\w.-]).*");
        statements(configuration, words -> pattern.matcher(words).matches()).forEach(session::line);
        continue;
      }
      Element element = find(cib, id);
      output.show(
          session.console(),
          () -> session.line(new CrmshPrinter(configuration).one(id).stripTrailing()),
          () -> ElementJson.of(element),
          () -> element);
    }
  }

  /**
   * Handles {@code obscure:passw*} by masking the values of matching names. Returns whether the
   * word was such a directive.
   */
  private static boolean hide(Element configuration, String word) {
    if (!word.startsWith("obscure:")) {
      return false;
    }
    String glob = word.substring("obscure:".length());
    Pattern names = Pattern.compile("\\Q" + glob.replace("*", "\\E.*\\Q") + "\\E");
    configuration.walk(
        element -> {
          if (element.is("nvpair") && names.matcher(element.get("name", "")).matches()) {
            element.set("value", "******");
          }
        });
    return true;
  }

  /** Returns the statements that match the filter; continuation lines begin with a tab. */
  private static List<String> statements(Element configuration, Predicate<String> wanted) {
    return Pattern.compile("\\n(?!\\s)")
        .splitAsStream(new CrmshPrinter(configuration).all().stripTrailing())
        .filter(wanted)
        .toList();
  }

  /** Returns the element with the given ID, or else the node with that name. */
  private static Element find(Element cib, String id) throws CommandFailure {
    ConfigurationTree tree = new ConfigurationEdit(cib).tree();
    Element element = tree.find(id);
    try {
      return element != null ? element : tree.node(id);
    } catch (EditException e) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING,
          "there is no [" + id + "] in the configuration; 'configure show' lists what there is",
          e);
    }
  }

  private static Element configuration(Element cib) {
    return new ConfigurationEdit(cib).result();
  }

  /**
   * Returns a configuration with the same sections in the same order, all empty except for the
   * policies.
   */
  private static Element empty(Element cib) {
    Element empty = new Element("configuration");
    ConfiguredPolicies.keep(configuration(cib), empty);
    configuration(cib).children().forEach(section -> empty.getOrCreateChild(section.name()));
    return empty;
  }

  /** Returns the configuration with one section, or one element of a section, replaced. */
  private static Element withPart(Element configuration, Element part, boolean section)
      throws EditException {
    if (section) {
      configuration.getOrCreateChild(part.children().get(0).name()).removeChildren(child -> true);
    }
    ConfigurationMerger.into(configuration, part);
    return configuration;
  }

  private static Element withoutStatus(Element cib) {
    Element copy = cib.copy();
    copy.removeChildren(child -> child.is("status"));
    return copy;
  }

  @Command(
      name = "load",
      description = {
        "Load a file into the configuration. Adds new objects, replaces objects with"
            + " the same ID and keeps the rest.",
        "The file contains XML or crmsh statements; - means standard input. XML can"
            + " also be passed directly instead of a file name."
      })
  static int load(
      @Mixin ChangeSession session,
      @Option(
              names = "--merge",
              description =
                  "For XML, change only the specified attributes instead of replacing objects"
                      + " with the same ID.")
          boolean merge,
      @Parameters(paramLabel = "FILE") String file)
      throws CommandFailure {
    ConfigurationSource source = ConfigurationSource.read(file);
    if (merge) {
      Element xml = source.requireXml("--merge", ExitCodes.USAGE);
      Element given = xml.is("cib") ? source.configuration() : xml;
      return session.change(
          (edit, state) -> {
            ConfigurationMerger.overlayOnto(edit.result(), given);
            return "changed by " + source.name();
          });
    }
    Element loaded = source.configuration();
    return session.change(
        (edit, state) -> {
          if (loaded == null) {
            source.applyTo(edit.result());
          } else {
            ConfigurationMerger.into(edit.result(), loaded);
          }
          return "loaded " + source.name();
        });
  }

  @Command(
      name = "replace",
      description = {
        "Replace the configuration with the contents of a file. Existing nodes are"
            + " kept. If the file is the XML of one section, such as <resources>, the other"
            + " sections are kept.",
        "The file contains XML or crmsh statements; - means standard input."
      })
  static int replace(
      @Mixin ChangeSession session,
      @Option(
              names = "--base",
              paramLabel = "FILE",
              description =
                  "Apply only the differences from this CIB, from which the file was derived.")
          String base,
      @Option(
              names = "--scope",
              paramLabel = "SECTION",
              description = "Replace only this section, such as constraints. The file must be XML.")
          String scope,
      @Parameters(paramLabel = "FILE") String file)
      throws CommandFailure {
    ConfigurationSource given = ConfigurationSource.read(file);
    ConfigurationSource source = scope == null ? given : given.within(scope);
    if (base != null) {
      return replaceDifference(session, ConfigurationSource.read(base), source);
    }
    Element loaded = source.configuration();
    return session.replace(
        "the configuration was replaced by " + source.name(),
        state -> {
          if (source.isPart()) {
            return withPart(configuration(state.cib()), loaded, source.isSection());
          }
          Element fresh = loaded == null ? empty(state.cib()) : loaded.copy();
          ConfigurationMerger.keepNodes(fresh, configuration(state.cib()));
          if (loaded == null) {
            source.applyTo(fresh);
          }
          return fresh;
        });
  }

  private static int replaceDifference(
      ChangeSession session, ConfigurationSource base, ConfigurationSource source)
      throws CommandFailure {
    base.requireXml("--base", ExitCodes.USAGE);
    source.requireXml("--base", ExitCodes.USAGE);
    if (!base.describeScope().equals(source.describeScope())) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "[%s] covers %s and [%s] %s: give two files of the same extent"
              .formatted(base.name(), base.describeScope(), source.name(), source.describeScope()));
    }
    Element before = base.configuration();
    Element after = source.configuration();
    return session.replace(
        "what differs from " + base.name() + " was taken from " + source.name(),
        state -> {
          Element configuration = configuration(state.cib());
          ChangeReverter.apply(configuration, after, before);
          return configuration;
        });
  }

  @Command(
      name = "patch",
      description = {
        "Apply a patch in crm_diff format (<diff format=\"2\">); - means standard input.",
        "The patch is rejected (exit code 103) if it was created from a different"
            + " configuration version."
      })
  static int patch(
      @Mixin ChangeSession session,
      @Option(
              names = "--any-version",
              description = "Apply the patch without checking the CIB version.")
          boolean anyVersion,
      @Parameters(paramLabel = "FILE") String file)
      throws CommandFailure {
    ConfigurationSource source = ConfigurationSource.read(file);
    Element xml = source.requireXml("a patch", ExitCodes.BAD_INPUT);
    return session.change(
        (edit, state) -> {
          XmlPatch patch = new XmlPatch(xml);
          CibVersion version = CibVersion.of(state.cib());
          String holds = version.configuration();
          if (!anyVersion && patch.source() != null && !patch.source().equals(holds)) {
            throw new CommandFailure(
                ExitCodes.OUTDATED,
                "the patch was made from version ["
                    + patch.source()
                    + "], but ["
                    + holds
                    + "] holds; make it again, or use --any-version");
          }
          patch.apply(edit.result());
          return "patched by " + source.name();
        });
  }

  @Command(
      name = "save",
      description = {
        "Save the configuration to a file (- for standard output). Writes crmsh"
            + " statements, or the whole CIB including the status."
      })
  static void save(
      @Mixin LiveSession session,
      @Parameters(index = "0", paramLabel = "crmsh|xml") String form,
      @Parameters(index = "1", paramLabel = "FILE") String file)
      throws CommandFailure {
    if (!form.equals("xml") && !form.equals("crmsh")) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "[" + form + "] is neither xml nor crmsh; 'rulemaker configure show ID' prints a part");
    }
    Element cib = session.state().cib();
    String text =
        form.equals("xml") ? CibWriter.write(cib) : new CrmshPrinter(configuration(cib)).all();
    if (file.equals("-")) {
      session.line(text.stripTrailing());
      return;
    }
    try {
      OutputFile.write(Path.of(file), text);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.CANNOT_WRITE, "[" + file + "] cannot be written: " + e.getMessage(), e);
    }
  }

  @Command(
      name = "edit",
      description = {
        "Edit the configuration in an editor ($VISUAL, $EDITOR or vi). The saved text"
            + " replaces the configuration; concurrent changes are not overwritten. Given IDs,"
            + " edit only those objects."
      })
  static int edit(
      @Mixin ChangeSession session,
      @Option(names = "--xml", description = "Edit the configuration as XML.") boolean xml,
      @Parameters(arity = "0..*", paramLabel = "ID") List<String> ids)
      throws CommandFailure {
    Reply.State state = session.state();
    Element before = configuration(state.cib());
    if (ids != null && !ids.isEmpty()) {
      return editSelected(session, state.cib(), ids);
    }
    String text = xml ? CibWriter.write(before) : new CrmshPrinter(before).all();
    String edited = Editor.edit(text, xml ? ".xml" : ".crmsh");
    if (edited.equals(text)) {
      session.line("nothing was changed");
      return ExitCodes.OK;
    }
    ConfigurationSource source = ConfigurationSource.of("what was edited", edited);
    CibVersion version = CibVersion.of(state.cib());
    return session.replace(
        "the configuration was edited",
        now -> {
          CibVersion holds = CibVersion.of(now.cib());
          if (holds.adminEpoch() != version.adminEpoch() || holds.epoch() != version.epoch()) {
            throw new CommandFailure(
                ExitCodes.TEMPORARY,
                "another client changed the configuration meanwhile; your text is in ["
                    + Editor.keep(edited, xml ? ".xml" : ".crmsh")
                    + "]");
          }
          Element fresh = xml ? source.configuration() : empty(now.cib());
          if (fresh == null) {
            throw new CommandFailure(ExitCodes.BAD_INPUT, "what was edited is no XML any more");
          }
          if (!xml) {
            source.applyTo(fresh);
            IdPreserver.restore(fresh, before);
          }
          return fresh;
        });
  }

  private static int editSelected(ChangeSession session, Element cib, List<String> ids)
      throws CommandFailure {
    StringBuilder text = new StringBuilder();
    List<Element> printed = new ArrayList<>();
    for (String id : ids) {
      printed.add(find(cib, id));
      text.append(new CrmshPrinter(configuration(cib)).one(id));
    }
    String edited = Editor.edit(text.toString(), ".crmsh");
    if (edited.contentEquals(text)) {
      session.line("nothing was changed");
      return ExitCodes.OK;
    }
    ConfigurationSource source = ConfigurationSource.of("what was edited", edited);
    return session.change(
        (edit, now) -> {
          printed.forEach(edit::removePrintedOptions);
          source.applyTo(edit.result());
          return "edited " + String.join(", ", ids);
        });
  }

  @Command(
      name = "verify",
      description = "Validate the active configuration; exit with 1 if it has errors.")
  static int verify(@Mixin LiveSession session) throws CommandFailure {
    List<Problem> problems =
        ConfigurationVerifier.review(LiveSession.upgraded(session.state().cib()));
    problems.forEach(problem -> session.line(problem.toString()));
    if (problems.isEmpty()) {
      session.line("Nothing is wrong with this configuration.");
    }
    boolean errors = problems.stream().anyMatch(p -> p.severity() == Severity.ERROR);
    return errors ? ExitCodes.PROBLEM_FOUND : ExitCodes.OK;
  }
}
