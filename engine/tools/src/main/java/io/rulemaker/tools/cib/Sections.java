package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.Element;

/** The parts of a CIB that {@code --scope} selects, and the empty CIB. */
final class Sections {

  private Sections() {}

  /** Returns a section, or null if it is absent. Any other name selects the whole CIB. */
  static Element find(Element cib, String scope) {
    Element parent = parentOf(cib, scope);
    return !isSection(scope) ? cib : parent == null ? null : parent.child(scope);
  }

  /** Returns a section, which is added if it is absent. */
  static Element findOrCreate(Element cib, String scope) {
    return isSection(scope) ? parentOf(cib, scope).getOrCreateChild(scope) : cib;
  }

  private static boolean isSection(String scope) {
    return isTopLevel(scope) || (scope != null && CibSchema.SECTIONS.contains(scope));
  }

  private static boolean isTopLevel(String scope) {
    return "status".equals(scope) || "configuration".equals(scope);
  }

  private static Element parentOf(Element cib, String scope) {
    return isTopLevel(scope) ? cib : cib.child("configuration");
  }

  /** Returns a CIB that has only the required sections. */
  static Element emptyCib(String schema, int epoch) {
    return CibDocument.empty()
        .set("crm_feature_set", CibSchema.FEATURE_SET)
        .set("validate-with", schema)
        .set("epoch", Integer.toString(epoch))
        .set("num_updates", "0")
        .set("admin_epoch", "0");
  }
}
