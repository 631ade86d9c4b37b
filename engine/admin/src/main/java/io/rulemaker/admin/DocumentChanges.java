package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.ConfigurationFiles;
import io.rulemaker.admin.common.ConfigurationSource;
import io.rulemaker.admin.common.ConfigurationText;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.IdPreserver;
import io.rulemaker.cib.edit.AgentEntries;
import io.rulemaker.cib.edit.ConfigurationMerger;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.OperatingState;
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
                  keepOperatingState(files, Cibs.configuration(state.cib()), edit.result());
                  PolicyChanges.check(
                      context, Cibs.with(state.cib(), edit.result()), files.policies());
                  return "Loaded " + files.name();
                }));
  }

  /**
   * Makes the configuration match the files in one change. Keeps the entries that the cluster
   * maintains, the {@link OperatingState} that the files do not set, integrations, the console
   * section and, unless the files {@linkplain ConfigurationFiles#declaresPolicies declare them},
   * the policies. A dry run also reports the effect on fault tolerance.
   *
   * @throws AdminException if the files contain only single sections or objects, because replacing
   *     the configuration with those would delete everything else
   */
  public static Change replace(ConfigurationFiles files) {
    if (!files.hasDirectory() && files.sources().stream().allMatch(ConfigurationSource::isPart)) {
      throw INVALID_INPUT.exception(
          "Invalid input '%s': expected a whole configuration. To apply a part, use 'rulemaker"
              + " configure load', or 'cibadmin --replace --scope SECTION'.",
          files.name());
    }
    return fromSources(
        files.sources(),
        context -> {
          context.predictSurvivability();
          replaceWith(
                  "Replaced the configuration with " + files.name(),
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
    Element desired = OperatingState.desired(current);
    Element declared = declaredOver(files, desired);
    boolean matches = ConfigurationText.isEquivalent(desired, OperatingState.desired(declared));
    keepOperatingState(files, current, declared);
    if (matches
        && new OperatingState(declared).settings().equals(new OperatingState(current).settings())) {
      return current;
    }
    ConfigurationMerger.keepOrder(declared, current);
    IdPreserver.restore(declared, current);
    return declared;
  }

  private static void keepOperatingState(
      ConfigurationFiles files, Element current, Element target) {
    List<String> edited =
        files.sources().stream().flatMap(each -> each.editedOperatingState().stream()).toList();
    new OperatingState(current).keepIn(target, edited);
  }

  /** Returns the content of the files, and what they leave unchanged in a configuration. */
  private static Element declaredOver(ConfigurationFiles files, Element current)
      throws EditException {
    Element declared = empty(current);
    if (files.declaresPolicies()) {
      for (PolicySource policy : ConfiguredPolicies.in(current)) {
        if (files.policies().stream().noneMatch(each -> each.file().equals(policy.file()))) {
          ConfiguredPolicies.remove(declared, policy.file());
        }
      }
    }
    ConfigurationMerger.keepNodes(declared, current);
    files.addTo(declared);
    Housekeeping.keep(current, declared);
    ConfigurationMerger.keepOrder(declared, current);
    return declared;
  }

  /**
   * Replaces the configuration with an edited copy, and fails if the configuration has changed
   * since the copy was made.
   *
   * @param original the CIB from which the copy was made
   * @param xml whether the copy is XML rather than crmsh statements
   */
  public static Change saveEdited(Element original, ConfigurationSource edited, boolean xml) {
    Replacement replacement =
        state -> {
          requireUnchanged(original, state.cib());
          Element before = Cibs.configuration(original);
          if (xml) {
            Element configuration = edited.configuration();
            if (configuration == null) {
              throw INVALID_INPUT.exception(
                  "Invalid input '%s': --xml requires XML.", edited.name());
            }
            return configuration;
          }
          Element configuration = empty(before);
          edited.applyTo(configuration);
          IdPreserver.restore(configuration, before);
          return configuration;
        };
    return fromSources(List.of(edited), replaceWith("Edited the configuration", replacement));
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
        source.ignoredCommands().forEach(context::warn);
        if (source.hasConsoleSection()) {
          context.warn(
              "Ignored the console section in "
                  + source.name()
                  + ". Use 'rulemaker cluster console' and 'rulemaker cluster user' instead.");
        }
      }
      context.checkSchema();
      change.run(context);
    };
  }

  /**
   * Replaces the configuration, except the console section. Removing all resources requires the
   * force option, because it stops every service.
   */
  static Change replaceWith(String description, Replacement replacement) {
    return context ->
        context
            .dependOnWholeConfiguration()
            .edit(
                (edit, state) -> {
                  int resources = edit.result().childrenOf("resources").size();
                  Element created = replacement.create(state);
                  edit.result().removeChildren(child -> true);
                  created.children().forEach(section -> edit.result().add(section.copy()));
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
