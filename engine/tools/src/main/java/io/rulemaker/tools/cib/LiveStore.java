package io.rulemaker.tools.cib;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.DocumentChanges;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.tools.common.CibSchema;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.ToolException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Applies the operations of {@code cibadmin} to the running cluster. Only the configuration can be
 * changed, because the leader maintains the status and the attributes of the root element.
 */
record LiveStore(Admin admin, String tool) implements CibStore {

  private static final String STATUS_CHANGE = "Changing the status";

  /** Ignores status updates, which a change to the configuration cannot overwrite. */
  static final Comparator<CibVersion> BY_CONFIGURATION =
      Comparator.comparingLong(CibVersion::adminEpoch).thenComparingLong(CibVersion::epoch);

  @Override
  public Element read() {
    return presented(admin.state().cib());
  }

  /**
   * Returns a copy of a CIB as the emulated Pacemaker release would present it. crmsh needs an
   * installed schema, and DRBD's fence handlers do not understand membership timestamps.
   */
  private static Element presented(Element original) {
    Element cib = CibSchema.withoutExtensions(original);
    cib.set("validate-with", CibSchema.LATEST).set("crm_feature_set", CibSchema.FEATURE_SET);
    List.of("crm_config", "nodes", "resources", "constraints")
        .forEach(cib.getOrCreateChild("configuration")::getOrCreateChild);
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      replaceTimestamp(state, "in_ccm", "true", "false");
      replaceTimestamp(state, "crmd", "online", "offline");
    }
    return cib;
  }

  private static void replaceTimestamp(Element state, String attribute, String up, String down) {
    String since = state.get(attribute, "");
    if (since.matches("\\d+")) {
      state.set(attribute, since.equals("0") ? down : up);
    }
  }

  @Override
  public Comparator<CibVersion> versionOrder() {
    return BY_CONFIGURATION;
  }

  @Override
  public void update(Edit edit) {
    configure(
        cib -> {
          Element changed = CibXml.withoutComments(edit.apply(cib.copy()));
          Element empty = new Element("configuration");
          if (!Cibs.with(changed, empty).contentEquals(Cibs.with(cib, empty))) {
            throw unsupported("Changing the status or the attributes of <cib>");
          }
          return changed;
        });
  }

  @Override
  public void replace(Element replacement) {
    configure(
        cib -> {
          requireCurrent(replacement, cib);
          if (editsStatus(replacement, cib)) {
            throw unsupported(STATUS_CHANGE + " (use --scope configuration)");
          }
          return replacement;
        });
  }

  @Override
  public void patch(Patch patch) {
    if (patch.isLegacy()) {
      throw unsupported("A patch in format 1");
    }
    configure(
        cib -> {
          patch.requireApplicableTo(CibVersion.of(cib), BY_CONFIGURATION);
          Element changed = cib.copy();
          patch.applyTo(changed);
          if (!status(changed).contentEquals(status(cib))) {
            throw unsupported(STATUS_CHANGE);
          }
          return changed;
        });
  }

  /**
   * Returns whether a replacement would change the tickets, or has node states that were edited.
   * Node states from another version are merely outdated, and the cluster keeps the current ones.
   */
  private static boolean editsStatus(Element replacement, Element cib) {
    Element status = status(replacement);
    boolean sameVersion = CibVersion.of(replacement).equals(CibVersion.of(cib));
    return !status
            .getOrCreateChild("tickets")
            .contentEquals(status(cib).getOrCreateChild("tickets"))
        || (sameVersion
            && status.child("node_state") != null
            && !status(replacement).contentEquals(status(cib)));
  }

  private static Element status(Element cib) {
    Element status = cib.child("status");
    return status == null ? new Element("status") : CibXml.withoutComments(status.copy());
  }

  /** Commits the configuration of an edited CIB. The edit must not change its argument. */
  private void configure(Edit edit) {
    admin.apply(
        context ->
            context.editUnvalidated(
                (draft, state) -> {
                  Element changed = CibXml.withoutComments(edit.apply(presented(state.cib())));
                  requireAcceptable(state.cib(), changed);
                  Element former = draft.result().copy();
                  draft.result().removeChildren(section -> true);
                  changed
                      .childrenOf("configuration")
                      .forEach(section -> draft.result().add(section.copy()));
                  ConfiguredPolicies.keep(former, draft.result());
                  return "Changed the configuration with " + tool;
                }),
        ChangeOptions.DEFAULT);
  }

  private static void requireAcceptable(Element before, Element after) {
    if (CibVersion.of(after).adminEpoch() != CibVersion.of(before).adminEpoch()) {
      throw unsupported("Changing admin_epoch");
    }
    if (Stream.of("remote-tls-port", "remote-clear-port")
        .anyMatch(port -> after.has(port) && !before.has(port))) {
      throw unsupported("Remote access to the CIB");
    }
    if (after.child("configuration") != null
        && after.child("configuration").child(ConsoleSettings.SECTION) != null) {
      throw unsupported("Changing the console section");
    }
    // A configuration that already violates the schema must remain repairable.
    if (after.child("configuration") == null || (!conforms(after) && conforms(before))) {
      throw ExitStatus.CONFIG.exception(CibSchema.VIOLATION);
    }
  }

  /** Validates a configuration, except for the sections that only Rulemaker has. */
  private static boolean conforms(Element cib) {
    Element candidate = Cibs.with(Sections.emptyCib(CibSchema.LATEST, 1), Cibs.configuration(cib));
    return CibSchema.violation(CibSchema.withoutExtensions(candidate)).isEmpty();
  }

  @Override
  public void bumpEpoch() {
    throw unsupported("Incrementing the epoch without a change");
  }

  @Override
  public void erase() {
    admin.apply(DocumentChanges.erase(), ChangeOptions.DEFAULT.withForce(true));
  }

  /** Does nothing, because the cluster upgrades a configuration whenever it reads one. */
  @Override
  public void upgrade() {
    admin.status(); // Fails if the cluster is unreachable.
  }

  private static ToolException unsupported(String operation) {
    return ExitStatus.UNIMPLEMENT_FEATURE.exception(
        "%s is not supported in a running cluster", operation);
  }
}
