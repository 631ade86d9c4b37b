package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;

/** Base class for tests that apply crmsh statements to a configuration. */
abstract class CrmshTest {
  final Element configuration = new Element("configuration");

  void load(String text) throws EditException {
    new CrmshLoader(configuration, false).load(text);
  }

  void update(String text) throws EditException {
    new CrmshLoader(configuration, true).load(text);
  }

  /** Returns the contents of a section as XML. */
  String xml(String section) {
    Element found = configuration.child(section);
    StringBuilder out = new StringBuilder();
    if (found != null) {
      found.children().forEach(child -> out.append(CibWriter.write(child)));
    }
    return out.toString();
  }

  String printed() {
    return new CrmshPrinter(configuration).all();
  }

  static Element read(String xml, String root) {
    try {
      return CibReader.parse(xml, "test", root);
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }
}
