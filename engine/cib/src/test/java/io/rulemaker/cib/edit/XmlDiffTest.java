package io.rulemaker.cib.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class XmlDiffTest {
  private static final String BEFORE =
      """
      <cib admin_epoch="0" epoch="3" num_updates="1"><configuration>
        <resources>
          <group id="g" description="old">
            <primitive id="a" type="A"/><primitive id="b"/><primitive id="c"/><primitive id="d"/>
          </group>
        </resources>
        <alerts><alert id="x"><attribute name="one"/><attribute name="two"/></alert></alerts>
      </configuration></cib>
      """;

  /**
   * Differs from {@link #BEFORE} in attribute values, in children without IDs, and in one deleted,
   * one created and one moved element.
   */
  private static final String AFTER =
      """
      <cib admin_epoch="0" epoch="4" num_updates="0"><configuration>
        <resources>
          <group id="g">
            <primitive id="d"/><primitive id="e"/><primitive id="a" type="B"/><primitive id="c"/>
          </group>
        </resources>
        <alerts><alert id="x"><attribute name="one"/><attribute name="three"/></alert></alerts>
      </configuration></cib>
      """;

  private static Element parse(String xml) throws Exception {
    return CibReader.parse(xml, "test");
  }

  @Test
  void patchTurnsSourceIntoTarget() throws Exception {
    XmlPatch patch = new XmlPatch(XmlDiff.between(parse(BEFORE), parse(AFTER), true));
    Element configuration = parse(BEFORE).child("configuration");

    patch.apply(configuration);

    assertEquals("0.3", patch.source());
    assertEquals(
        CibWriter.write(parse(AFTER).child("configuration")), CibWriter.write(configuration));
  }

  @Test
  void ignoresVersionFieldsInUnversionedPatch() throws Exception {
    Element diff = XmlDiff.between(parse(BEFORE), parse(BEFORE).set("epoch", "9"), false);

    assertNull(diff.child("version"));
    assertNull(diff.child("change"));
  }

  @Test
  void crmDiffAppliesGeneratedPatch(@TempDir Path directory) throws Exception {
    Path program = Path.of("/usr/sbin/crm_diff");
    assumeTrue(Files.isExecutable(program), "pacemaker-cli-utils is not installed");
    String patch = CibWriter.write(XmlDiff.between(parse(BEFORE), parse(AFTER), true));
    Path before = Files.writeString(directory.resolve("before.xml"), BEFORE);
    Path file = Files.writeString(directory.resolve("patch.xml"), patch);

    Process process =
        new ProcessBuilder(program + "", "--cib", "-o", before + "", "-p", file + "").start();

    Element patched = CibReader.read(process.getInputStream(), "output of crm_diff");
    assertTrue(patched.contentEquals(parse(AFTER)), CibWriter.write(patched));
  }
}
