package io.rulemaker.tools.cib;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.DocumentChanges;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.IntegrityCheck;
import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.OperatingState;
import io.rulemaker.cib.edit.OptionAliases;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.membership.Command;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.NumericIds;
import io.rulemaker.tools.common.ToolException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Applies the operations of {@code cibadmin} to the running cluster. They can change the
 * configuration, its version and transient node attributes. The leader maintains the rest of the
 * status and the other attributes of the root element.
 */
record LiveStore(Admin admin, Invocation call) implements CibStore {

  /** Ignores status updates, which a change to the configuration cannot overwrite. */
  static final Comparator<CibVersion> BY_CONFIGURATION =
      Comparator.comparingLong(CibVersion::adminEpoch).thenComparingLong(CibVersion::epoch);

  @Override
  public Element read() {
    Element cib = admin.state().cib();
    return new NumericIds(cib).presented(CibSchema.presented(cib));
  }

  @Override
  public Comparator<CibVersion> versionOrder() {
    return BY_CONFIGURATION;
  }

  @Override
  public void update(Edit edit) {
    configure(
        cib -> {
          Element changed = edit.apply(cib.copy());
          if (!otherRootAttributes(changed).contentEquals(otherRootAttributes(cib))) {
            throw unsupported("Changing the attributes of <cib>, except admin_epoch and epoch,");
          }
          requireCurrent(changed, cib);
          return changed;
        });
  }

  private static Element otherRootAttributes(Element cib) {
    return cib.copyWithoutChildren().set("admin_epoch", null).set("epoch", null);
  }

  @Override
  public void replace(Element replacement) {
    configure(
        /* versioned= */ true,
        cib -> {
          requireCurrent(replacement, cib);
          Element changed = replacement.copy();
          Element status = changed.getOrCreateChild("status").set(OperatingState.SNAPSHOT, null);
          // The node states of another version are merely outdated, so keep the current ones.
          if (status.child("node_state") == null
              || !CibVersion.of(changed).equals(CibVersion.of(cib))) {
            if (!tickets(changed).contentEquals(tickets(cib))) {
              throw unsupported("Changing tickets (use --scope configuration)");
            }
            status.replaceWith(cib.child("status").copy());
          }
          return changed;
        });
  }

  private static Element tickets(Element cib) {
    Element tickets = cib.child("status").child("tickets");
    return tickets == null ? new Element("tickets") : CibXml.withoutComments(tickets);
  }

  @Override
  public void patch(Patch patch) {
    if (patch.isLegacy()) {
      throw unsupported("A patch in format 1");
    }
    configure(
        patch.diff().child("version") != null,
        cib -> {
          patch.requireApplicableTo(CibVersion.of(cib), BY_CONFIGURATION);
          Element changed = cib.copy();
          patch.applyTo(changed);
          return changed;
        });
  }

  private void configure(Edit edit) {
    configure(/* versioned= */ false, edit);
  }

  /**
   * Commits an edited CIB. The edit must not change its argument. Transient attributes are set
   * before the configuration changes and removed afterwards, so that an attribute such as {@code
   * standby} stays in effect while it moves between the two.
   *
   * @param versioned whether the input names the version on which it is based
   */
  private void configure(boolean versioned, Edit edit) {
    admin.apply(
        context -> {
          if (versioned) {
            context.dependOnWholeConfiguration();
          }
          List<AttributeChanged> removals = new ArrayList<>();
          context.editAsStep(
              (draft, state) -> {
                Element cib = CibSchema.presented(state.cib());
                NumericIds ids = new NumericIds(state.cib());
                Element changed =
                    ids.stored(CibXml.withoutComments(edit.apply(ids.presented(cib))));
                requireAcceptable(cib, changed);
                List<AttributeChanged> attributes =
                    StatusEdit.attributeChanges(cib, changed)
                        .orElseThrow(
                            () -> unsupported("Changing the status, except transient attributes,"));
                replaceSections(draft.result(), changed.child("configuration"));
                if (CibSchema.compare(changed.get("validate-with", ""), cib.get("validate-with"))
                    > 0) {
                  draft.result().set(CibSchema.ADOPTED, null);
                }
                IntegrityCheck.require(state::cib, draft.result());
                if (BY_CONFIGURATION.compare(CibVersion.of(changed), CibVersion.of(cib)) > 0) {
                  context.requestNewVersion(CibVersion.of(changed).adminEpoch());
                }
                removals.clear();
                attributes.forEach(
                    each -> {
                      if (each.value() == null) {
                        removals.add(each);
                      } else {
                        submit(context, each);
                      }
                    });
                return "Changed the configuration with " + call.tool();
              });
          removals.forEach(each -> submit(context, each));
        },
        ChangeOptions.DEFAULT,
        call.warningPrinter());
  }

  private static void submit(ChangeContext context, AttributeChanged change) {
    context.submit(new Command.SubmitEvent(change), "Changed " + change.name());
  }

  private static void replaceSections(Element configuration, Element replacement) {
    Element former = configuration.copy();
    configuration.removeChildren(section -> true);
    replacement.children().forEach(section -> configuration.add(section.copy()));
    ConfiguredPolicies.keep(former, configuration);
    OptionAliases.removeSupersededSince(former, configuration);
  }

  private static void requireAcceptable(Element before, Element after) {
    if (Stream.of("remote-tls-port", "remote-clear-port")
        .anyMatch(port -> after.has(port) && !before.has(port))) {
      throw unsupported("Remote access to the CIB");
    }
    Element configuration = after.child("configuration");
    if (configuration != null && configuration.child(ConsoleSettings.SECTION) != null) {
      throw unsupported("Changing the console section");
    }
    if (configuration == null
        || CibDocument.REQUIRED_SECTIONS.stream()
            .anyMatch(section -> configuration.child(section) == null)
        || CibSchema.newProblem(before.child("configuration"), configuration).isPresent()) {
      throw ExitStatus.CONFIG.exception(CibSchema.VIOLATION);
    }
  }

  @Override
  public void erase() {
    admin.apply(DocumentChanges.erase(), ChangeOptions.DEFAULT.withForce(true));
  }

  /**
   * Changes only the schema name, because the cluster upgrades every configuration that it reads.
   */
  @Override
  public void upgrade() {
    if (CibSchema.isOlder(read().get("validate-with"))) {
      configure(cib -> cib.copy().set("validate-with", CibSchema.LATEST));
    }
  }

  private static ToolException unsupported(String operation) {
    return ExitStatus.UNIMPLEMENT_FEATURE.exception(
        "%s is not supported in a running cluster", operation);
  }
}
