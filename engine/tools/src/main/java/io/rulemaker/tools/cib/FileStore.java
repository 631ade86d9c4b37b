package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.tools.common.CibFile;
import io.rulemaker.tools.common.ExitStatus;
import java.util.Comparator;

/** Applies the operations of {@code cibadmin} to a CIB file. */
record FileStore(CibFile file) implements CibStore {

  @Override
  public Element read() {
    return file.read();
  }

  @Override
  public Comparator<CibVersion> versionOrder() {
    return Comparator.naturalOrder();
  }

  @Override
  public void update(Edit edit) {
    file.replace(checked(edit), true);
  }

  /** Pacemaker 2 does not increment the epoch for this operation. */
  @Override
  public void add(Edit edit) {
    file.replace(checked(edit), PacemakerRelease.isVersion3());
  }

  private Element checked(Edit edit) {
    Element changed = edit.apply(file.document());

    if (LiveStore.BY_CONFIGURATION.compare(CibVersion.of(changed), CibVersion.of(file.document()))
        < 0) {
      throw Failure.OUTDATED.exception();
    }
    return changed;
  }

  @Override
  public void replace(Element replacement) {
    update(
        cib -> {
          requireCurrent(replacement, cib);
          replacement.getOrCreateChild("status");
          return replacement;
        });
  }

  @Override
  public void patch(Patch patch) {
    update(
        cib -> {
          patch.requireApplicableTo(CibVersion.of(cib), versionOrder());
          patch.applyTo(cib);
          patch.requireDigestOf(cib);
          return cib;
        });
  }

  @Override
  public void erase() {
    update(
        cib -> {
          Element empty = Sections.emptyCib(CibSchema.LATEST, 0);
          cib.forEachAttribute(empty::set);
          return empty.set("admin_epoch", Long.toString(CibVersion.of(cib).adminEpoch() + 1));
        });
  }

  @Override
  public void upgrade() {
    update(
        cib -> {
          String schema = cib.get("validate-with", "");
          if (!schema.matches(".*\\d") || CibSchema.compare(schema, CibSchema.LATEST) >= 0) {
            return cib;
          }
          try {
            SchemaUpgrade.upgradeToSeries3(cib, notice -> {});
          } catch (CibException e) {
            throw ExitStatus.CONFIG.exception(e.getMessage());
          }
          if (PacemakerRelease.isVersion3()) {
            SchemaUpgrade.conformToSeries4(cib.child("configuration"));
          }
          new CibVersion(CibVersion.of(cib).adminEpoch() + 1, 1, 1).writeTo(cib);
          return cib.set("validate-with", CibSchema.LATEST);
        });
  }
}
