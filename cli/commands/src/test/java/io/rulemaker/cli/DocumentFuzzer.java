package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.XmlPatch;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.membership.configuration.CibValidator;
import java.io.ByteArrayInputStream;

/** Fuzzes the formats in which clients send a configuration. */
class DocumentFuzzer {
  private static final Element CIB = new FakeCluster().cib;

  @FuzzTest(maxDuration = "10m")
  void cibXml(byte[] data) throws CibException {
    Element cib;
    try {
      cib = CibReader.read(new ByteArrayInputStream(data), "input");
      CibValidator.problem(cib.copy());
      SchemaUpgrade.upgrade(cib.copy(), notice -> {});
    } catch (CibException rejected) {
      return;
    }
    // Other members must be able to read what the leader has accepted.
    String written = CibWriter.write(cib);
    assertEquals(written, CibWriter.write(CibReader.parse(written, "output")));
  }

  @FuzzTest(maxDuration = "10m")
  void cibPatch(byte[] data) {
    Element cib = CIB.copy();
    try {
      new XmlPatch(CibReader.read(new ByteArrayInputStream(data), "input", "diff"))
          .applyToDocument(cib);
    } catch (CibException | EditException rejected) {
      return;
    }
    CibWriter.write(cib);
  }

  @FuzzTest(maxDuration = "10m")
  void crmText(byte[] data) {
    Element cib;
    try {
      cib = ClusterReader.parse(new String(data, UTF_8), "input", ClusterReader.Status.NONE);
    } catch (CibException rejected) {
      return;
    }
    new CrmshPrinter(cib.getOrCreateChild("configuration")).all();
  }
}
