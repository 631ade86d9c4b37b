package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Applies {@code xml <…>}, the statement for elements that crmsh syntax cannot express. */
record XmlStatement(Sections sections, StatementCursor words) {
  private static final Pattern ROOT = Pattern.compile("(?s)\\s*<([\\w-]+).*");

  /** Sections that are replaced as a whole. */
  private static final Set<String> REPLACEABLE_SECTIONS =
      Set.of(
          "crm_config",
          "rsc_defaults",
          "op_defaults",
          "fencing-topology",
          "tags",
          "alerts",
          "acls");

  /** Returns whether the text of an {@code xml} statement defines a constraint. */
  static boolean isConstraint(String raw) {
    Matcher root = ROOT.matcher(raw.substring("xml".length()));
    return root.matches() && "constraints".equals(Sections.of(root.group(1)));
  }

  void execute(String raw) throws EditException {
    Element element = read(raw.substring("xml".length()));
    if (REPLACEABLE_SECTIONS.contains(element.name())) {
      sections.replaceSection(element);
      return;
    }
    Element replaced =
        element.id() == null ? null : sections.replaced(words, element.id(), element.name());
    // An option set can be replaced but not created, because its tag does not show which section it
    // belongs in.
    boolean part = replaced != null && REPLACEABLE_SECTIONS.contains(replaced.parent().name());
    if (element.id() == null || Sections.of(element.name()) == null && !part) {
      throw words.error("<" + element.name() + "> cannot be configured on its own");
    }
    sections.put(element, replaced);
  }

  private Element read(String xml) throws EditException {
    Matcher root = ROOT.matcher(xml);
    if (!root.matches()) {
      throw words.error("an element is missing after xml; expected xml <…>");
    }
    try {
      return CibReader.parse(xml.strip(), "xml statement", root.group(1));
    } catch (CibException e) {
      throw words.error(e.getMessage());
    }
  }
}
