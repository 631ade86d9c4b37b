package io.rulemaker.tools.cib;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import java.util.Comparator;

/** The CIB on which {@code cibadmin} and {@code crm_shadow} operate: a file or the cluster's. */
interface CibStore {

  /** A change to a copy of the CIB. It is repeated after a conflict with a concurrent change. */
  @FunctionalInterface
  interface Edit {
    /** Returns the changed CIB, which may be the argument. */
    Element apply(Element cib);
  }

  /** Returns a copy of the part of the CIB that the caller may read. */
  Element read();

  /** Returns the version comparator that determines whether an input is outdated. */
  Comparator<CibVersion> versionOrder();

  /** Applies an edit of selected elements. */
  void update(Edit edit);

  /** Applies an edit that adds an object which {@code --modify} did not find. */
  default void add(Edit edit) {
    update(edit);
  }

  /** Replaces the whole CIB, unless the replacement is outdated. */
  void replace(Element replacement);

  /** Applies a patch, unless it was made for another version. */
  void patch(Patch patch);

  default void bumpEpoch() {
    update(cib -> cib.set("epoch", Long.toString(CibVersion.of(cib).epoch() + 1)));
  }

  void erase();

  void upgrade();

  /** Fails if a replacement is older than the current CIB. */
  default void requireCurrent(Element replacement, Element current) {
    if (versionOrder().compare(CibVersion.of(replacement), CibVersion.of(current)) < 0) {
      throw Failure.OUTDATED.exception();
    }
  }
}
