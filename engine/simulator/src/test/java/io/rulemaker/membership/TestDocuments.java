package io.rulemaker.membership;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;

/** Parses configurations that are defined inline in tests. */
final class TestDocuments {
  private TestDocuments() {}

  /** Parses a CIB and removes its status section, giving the form that a member persists. */
  static Element parse(String text) {
    try {
      Element cib =
          CibReader.read(
              new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "the test");
      SchemaUpgrade.upgrade(cib, notice -> {});
      cib.child("status").detach();
      return cib;
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }
}
