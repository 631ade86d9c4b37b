package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.OUTDATED;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.ConfigurationFiles;
import io.rulemaker.admin.common.ConfigurationSource;
import io.rulemaker.admin.common.ConfigurationText;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.IdPreserver;
import io.rulemaker.cib.edit.AgentEntries;
import io.rulemaker.cib.edit.ChangeReverter;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationMerger;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.XmlPatch;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.leader.replication.Housekeeping;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Changes that apply a whole document of XML or crmsh statements to the configuration. None of them
 * changes the console section; see {@link ConsoleChanges}.
 */
public final class DocumentChanges {
  private static final String CONSOLE_HINT =
      "Use 'rulemaker cluster console' and 'rulemaker cluster user' instead.";

  private DocumentChanges() {}

  /** Produces a complete {@code configuration} element. */
  interface Replacement {
    Element create(Reply.State state) throws EditException;
  }

  /** Adds new objects and replaces those with the same ID. */
  public static Change load(ConfigurationFiles files) {
    return fromSources(
        files.sources(),
        context ->
            context.edit(
                (edit, state) -> {
                  files.addTo(edit.result());
                  new AgentEntries(Cibs.configuration(state.cib()), edit.result()).addMissing();
                  PolicyChanges.check(
                      context, Cibs.with(state.cib(), edit.result()), files.policies());
                  return "Loaded " + files.name();
                }));
  }

  /**
   * Makes the configuration and the active policies match the files in one change, and reports the
   * plan first. Keeps the entries that the cluster maintains, and the parts that files cannot
   * declare: integrations and the console section.
   */
  public static Change sync(ConfigurationFiles files) {
    return fromSources(
        files.sources(),
        context -> {
          context.showPlan();
          replaceWith(
                  "Synchronized the configuration with " + files.name(),
                  state -> {
                    Element declared = declared(files, Cibs.configuration(state.cib()));
                    PolicyChanges.check(
                        context, Cibs.with(state.cib(), declared), files.policies());
                    return declared;
                  })
              .run(context);
        });
  }

  /**
   * Returns the configuration that the files declare, or the current configuration if the two are
   * equivalent.
   */
  private static Element declared(ConfigurationFiles files, Element current) throws EditException {
    Element declared = empty(current);
    for (PolicySource policy : ConfiguredPolicies.in(current)) {
      if (files.policies().stream().noneMatch(each -> each.file().equals(policy.file()))) {
        ConfiguredPolicies.remove(declared, policy.file());
      }
    }
    ConfigurationMerger.keepNodes(declared, current);
    files.addTo(declared);
    Housekeeping.keep(current, declared);
    ConfigurationMerger.keepOrder(declared, current);
    IdPreserver.restore(declared, current);
    return ConfigurationText.isEquivalent(current, declared) ? current : declared;
  }

  /** Merges XML into existing objects. Attributes that the XML omits keep their values. */
  public static Change merge(ConfigurationSource source) {
    Element xml = source.requireXml("--merge", INVALID_ARGUMENT);
    Element given = xml.is("cib") || xml.is("configuration") ? source.configuration() : xml;
    return fromSources(
        List.of(source),
        Change.edit(
            (edit, state) -> {
              ConfigurationMerger.overlayOnto(edit.result(), given);
              requireSameConsole(source, state, edit.result());
              return "Merged " + source.name();
            }));
  }

  /**
   * Replaces the whole configuration, except that existing nodes are kept. If the source contains
   * only one section or object, replaces only that part.
   *
   * @param rejectOutdated whether to fail if the source is a CIB with an older configuration
   *     version
   */
  public static Change replace(ConfigurationSource source, boolean rejectOutdated) {
    Element xml = source.configuration();
    return replaceFrom(
        source,
        "Replaced the configuration with " + source.name(),
        state -> {
          if (rejectOutdated) {
            requireNotOlder(source, CibVersion.of(state.cib()));
          }
          Element current = Cibs.configuration(state.cib());
          if (source.isPart()) {
            if (source.isSection()) {
              current.getOrCreateChild(xml.children().get(0).name()).removeChildren(child -> true);
            }
            ConfigurationMerger.into(current, xml);
            new AgentEntries(Cibs.configuration(state.cib()), current).addMissing();
            return current;
          }
          Element replacement = xml == null ? empty(current) : xml.copy();
          ConfigurationMerger.keepNodes(replacement, current);
          if (xml == null) {
            source.applyTo(replacement);
          }
          Housekeeping.keep(current, replacement);
          return replacement;
        });
  }

  private static void requireNotOlder(ConfigurationSource source, CibVersion current) {
    Element root = source.requireXml("a version check", INVALID_INPUT);
    CibVersion given = CibVersion.of(root);
    if (root.has("epoch")
        && given.compareTo(current) < 0
        && !given.configuration().equals(current.configuration())) {
      throw OUTDATED.exception(
          "The input has version %s, but the current version is %s. To discard the newer changes,"
              + " use 'rulemaker configure replace FILE'.",
          given.configuration(), current.configuration());
    }
  }

  /**
   * Applies the changes that turn {@code base} into {@code source}. Both XML documents must cover
   * the same part of the configuration. Fails if they conflict with a concurrent change.
   */
  public static Change applyDifference(ConfigurationSource base, ConfigurationSource source) {
    base.requireXml("--base", INVALID_ARGUMENT);
    source.requireXml("--base", INVALID_ARGUMENT);
    if (!base.describeScope().equals(source.describeScope())) {
      throw INVALID_ARGUMENT.exception(
          "The files must have the same scope, but '%s' covers %s and '%s' covers %s.",
          base.name(), base.describeScope(), source.name(), source.describeScope());
    }
    Element before = base.configuration();
    Element after = source.configuration();
    return replaceFrom(
        source,
        "Applied the differences between " + base.name() + " and " + source.name(),
        state -> {
          Element configuration = Cibs.configuration(state.cib());
          List<String> conflicts = ChangeReverter.apply(configuration, after, before);
          if (!conflicts.isEmpty()) {
            throw OUTDATED.exception(
                "Another client has also changed %s, so nothing was changed. Repeat your edit on a"
                    + " current copy of the configuration.",
                String.join(", ", conflicts));
          }
          return configuration;
        });
  }

  /**
   * Applies a patch in the format of {@code crm_diff}. Unless {@code anyVersion} is true, fails if
   * the patch was created for another configuration version.
   */
  public static Change patch(ConfigurationSource source, boolean anyVersion) {
    Element xml = source.requireXml("a patch", INVALID_INPUT);
    return Change.editFromInput(
        (edit, state) -> {
          XmlPatch patch = new XmlPatch(xml);
          String current = CibVersion.of(state.cib()).configuration();
          if (!anyVersion && patch.source() != null && !patch.source().equals(current)) {
            throw OUTDATED.exception(
                "The patch applies to version %s, but the current version is %s. Create it again,"
                    + " or use --any-version.",
                patch.source(), current);
          }
          patch.apply(edit.result());
          requireSameConsole(source, state, edit.result());
          return "Applied the patch " + source.name();
        });
  }

  /**
   * Replaces the configuration with an edited copy, and fails if the configuration has changed
   * since the copy was made.
   *
   * @param original the CIB from which the copy was made
   * @param xml whether the copy is XML rather than crmsh statements
   */
  public static Change saveEdited(Element original, ConfigurationSource edited, boolean xml) {
    return replaceFrom(
        edited,
        "Edited the configuration",
        state -> {
          requireUnchanged(original, state.cib());
          Element before = Cibs.configuration(original);
          if (xml) {
            edited.requireXml("--xml", INVALID_INPUT);
            return edited.configuration();
          }
          Element replacement = empty(before);
          edited.applyTo(replacement);
          IdPreserver.restore(replacement, before);
          return replacement;
        });
  }

  /** Replaces objects with their edited crmsh statements, unless one of them has changed. */
  public static Change saveEdited(List<Element> originals, ConfigurationSource edited) {
    return Change.editFromInput(
        (edit, state) -> {
          originals.forEach(original -> requireStillPresent(original, edit.result()));
          originals.forEach(edit::removePrintedOptions);
          edited.applyTo(edit.result());
          return "Edited "
              + originals.stream()
                  .map(each -> each.get("uname", each.id()))
                  .collect(Collectors.joining(", "));
        });
  }

  /** Fails unless the configuration contains an identical copy of the object. */
  private static void requireStillPresent(Element object, Element configuration) {
    String xml = CibWriter.write(object);
    if (configuration.descendants(object.name()).stream()
        .map(CibWriter::write)
        .noneMatch(xml::equals)) {
      throw TRY_AGAIN.exception(
          "Another client has changed '%s' in the meantime.", object.get("uname", object.id()));
    }
  }

  /** Deletes all configuration objects except the nodes and the console section. */
  public static Change erase() {
    return replaceWith(
        "Erased the configuration",
        state -> {
          Element configuration = state.cib().copy().getOrCreateChild("configuration");
          for (Element section : configuration.children()) {
            section.removeChildren(child -> !section.is("nodes"));
          }
          return configuration;
        });
  }

  /** Wraps a change so that it first warns about the parts of each source that are ignored. */
  private static Change fromSources(List<ConfigurationSource> sources, Change change) {
    return context -> {
      for (ConfigurationSource source : sources) {
        source.upgradeWarnings().forEach(context::warn);
        if (source.hasConsoleSection()) {
          context.warn("Ignored the console section in " + source.name() + ". " + CONSOLE_HINT);
        }
      }
      context.checkSchema();
      change.run(context);
    };
  }

  /** Fails if a patch or a fragment has changed an element of the console section. */
  private static void requireSameConsole(
      ConfigurationSource source, Reply.State state, Element result) {
    if (!ConsoleSettings.of(result)
        .equals(ConsoleSettings.of(state.cib().child("configuration")))) {
      throw INVALID_INPUT.exception(
          "Invalid input '%s': it cannot change the console section. %s",
          source.name(), CONSOLE_HINT);
    }
  }

  private static Change replaceFrom(
      ConfigurationSource source, String description, Replacement replacement) {
    return fromSources(List.of(source), replaceWith(description, replacement));
  }

  /**
   * Replaces the configuration, except the console section. Removing all resources requires the
   * force option, because it stops every service.
   */
  static Change replaceWith(String description, Replacement replacement) {
    return context ->
        context.edit(
            (edit, state) -> {
              int resources = edit.result().childrenOf("resources").size();
              overwrite(edit, replacement.create(state));
              ConsoleSettings.keep(state.cib().child("configuration"), edit.result());
              if (resources > 0
                  && edit.result().childrenOf("resources").isEmpty()
                  && !context.options().force()
                  && !context.options().dryRun()) {
                throw INVALID_CONFIGURATION.exception(
                    "This would stop and remove all %s resources, so nothing was changed. Use"
                        + " --force to apply the change anyway.",
                    resources);
              }
              return description;
            });
  }

  static void overwrite(ConfigurationEdit edit, Element configuration) {
    edit.result().removeChildren(child -> true);
    configuration.children().forEach(section -> edit.result().add(section.copy()));
  }

  /**
   * Fails if the configuration has changed since {@code original} was read. Compares the write time
   * as well as the version, because two partitions can assign the same version to different
   * configurations.
   */
  static void requireUnchanged(Element original, Element current) {
    if (!CibVersion.of(original).configuration().equals(CibVersion.of(current).configuration())
        || !Objects.equals(original.get(CibVersion.WRITTEN), current.get(CibVersion.WRITTEN))) {
      throw TRY_AGAIN.exception("Another client has changed the configuration in the meantime.");
    }
  }

  /** Returns a configuration that keeps the policies but has all other sections empty. */
  private static Element empty(Element configuration) {
    Element empty = new Element("configuration");
    ConfiguredPolicies.keep(configuration, empty);
    configuration.children().forEach(section -> empty.getOrCreateChild(section.name()));
    return empty;
  }
}
