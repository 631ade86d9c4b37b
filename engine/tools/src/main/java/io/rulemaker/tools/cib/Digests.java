package io.rulemaker.tools.cib;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.DigestText;
import io.rulemaker.tools.common.CibXml;
import java.util.List;

/** Computes the MD5 digests by which Pacemaker's tools compare documents. */
final class Digests {
  /** Attributes that record who made a change, and are not part of the content. */
  private static final List<String> BOOKKEEPING =
      List.of(
          "crm-debug-origin", CibVersion.WRITTEN, "update-origin", "update-client", "update-user");

  private Digests() {}

  /** Returns the digest that accompanies a stored CIB. */
  static String onDisk(Element document) {
    return DigestText.md5(" " + compact(document) + "\n");
  }

  /** Returns the digest that a patch carries. */
  static String versioned(Element document) {
    Element content = document.copy();
    content.walk(element -> BOOKKEEPING.forEach(name -> element.set(name, null)));
    return document.has("crm_feature_set") ? DigestText.md5(compact(content)) : onDisk(content);
  }

  private static String compact(Element document) {
    return CibXml.text(document).replaceAll(">\n *", ">");
  }
}
