package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests configurations as people save and paste them, with both {@code -f} and {@code load}. */
class SavedConfigurationTest extends CommandInDirectory {
  private static final String CLEAN =
      """
      primitive a ocf:heartbeat:Dummy params state="/srv/büro 1"
      group shop a
      """;

  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" epoch="1" admin_epoch="0" num_updates="0"><configuration>
      <crm_config/><nodes/><resources>%s</resources><constraints/></configuration><status/></cib>
      """;

  private static final String DESCRIBED =
      CIB.formatted(
          "<primitive id='a' class='ocf' provider='heartbeat' type='Dummy' description='büro'/>");

  private String shown(String file) {
    return run(0, "-f", file, "configure", "show");
  }

  private String load(int exitCode, String file) throws IOException {
    String cib = write("target.xml", CIB.formatted(""));
    run(exitCode, "-f", cib, "configure", "load", "--force", file);
    return cib;
  }

  private void assertRejected(int loadExitCode, String file, String... cause) throws IOException {
    run(65, "-f", file, "configure", "show");
    assertMentions(cause);
    load(loadExitCode, file);
    assertMentions(cause);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\uFEFFprimitive a ocf:heartbeat:Dummy params state=\"/srv/büro 1\"\r\ngroup shop a\r\n",
        "primitive a ocf:heartbeat:Dummy params state=“/srv/büro 1”\ngroup shop a # comment",
        "primitive a ocf:heartbeat:Dummy params state=„/srv/büro 1“ # it's b=c\rgroup shop a",
        "> primitive a ocf:heartbeat:Dummy \\\n> params state=‘/srv/büro 1’\n> group shop a\t#",
        "```sh\nprimitive a ocf:heartbeat:Dummy params state='/srv/büro 1'\ngroup shop a\n```\n",
        "crm configure <<EOF\nprimitive a ocf:heartbeat:Dummy params state='/srv/büro 1'\nEOF\n"
            + "root@n1:~ # crm configure group shop \\\n> a"
      })
  void pastedTextGivesTheResultOfCleanText(String pasted) throws IOException {
    String expected = shown(write("clean.crm", CLEAN));
    assertEquals(expected, shown(write("pasted.crm", pasted)));
    assertEquals(expected, shown(load(0, write("pasted.crm", pasted))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"say “hi” # now", "run crm <<END", "“a”", "–1", "a\u00a0b"})
  void quotedValueIsNeverCorrected(String value) throws IOException {
    shown(write("a.crm", "primitive a Dummy params state=\"" + value + "\"\n"));
    assertMentions("state=\"" + value + "\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1252", "UTF-16", "x-UTF-16LE-BOM", "UTF-16LE"})
  void otherEncodingIsNamed(String encoding) throws IOException {
    assertRejected(65, write("a.crm", CLEAN, Charset.forName(encoding)), "not UTF-8");
    String script = "pcs property set site=büro\n";
    run(65, "verify", "-x", write("cluster.PCS", script, Charset.forName(encoding)));
    assertMentions("not UTF-8");
  }

  @Test
  void lookAlikeCharacterIsNamed() throws IOException {
    assertRejected(64, write("a.crm", "node n1\nproperty a=b\u200b"), "line 2", "ZERO WIDTH SPACE");
    assertRejected(64, write("a.crm", "property a=\u001b[0m"), "ESCAPE");
    assertRejected(64, write("a.crm", "rsc_defaults resource-stickiness=–1"), "EN DASH");
    assertRejected(64, write("a.crm", "primitive a Dummy params b=c #later"), "'# '");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16", "UTF-8"})
  void xmlIsReadInItsDeclaredEncoding(String encoding) throws IOException {
    String text = "<?xml version='1.0' encoding='" + encoding + "'?>" + DESCRIBED;
    String mark = encoding.equals("UTF-8") ? "\uFEFF" : "";
    String file = write("a.xml", mark + text, Charset.forName(encoding));
    shown(file);
    assertMentions("büro");
    shown(load(0, file));
    assertMentions("büro");
  }

  @Test
  void pcsScriptWithoutCommandsIsRejected() throws IOException {
    run(65, "verify", "-x", write("cluster.pcs", "#!/bin/sh\n"));
    assertMentions("no commands");
  }

  @Test
  void blankLinesMayPrecedeTheXmlDeclaration() throws IOException {
    String file = write("a.xml", "\n  <?xml version='1.0'?>" + DESCRIBED);
    assertEquals(shown(load(0, file)), shown(file));
  }

  @Test
  void xmlInAnUndeclaredEncodingIsRejected() throws IOException {
    assertRejected(65, write("a.xml", DESCRIBED, ISO_8859_1), "encoding");
  }

  @Test
  void xmlArgumentIsNotDecodedAgain() throws IOException {
    shown(load(0, "<?xml version='1.0' encoding='ISO-8859-1'?>" + DESCRIBED));
    assertMentions("büro");
  }

  @Test
  void commandAfterRootPromptIsReported() throws IOException {
    String comments = "# crm configure show\n# crm is the old tool\n";
    load(0, write("a.crm", comments + CLEAN + "# crm configure location l a -inf: n1\n"));
    assertMentionsOnce("Ignored", "line 5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node 1: n2 attributes #health-cloud=0", "property a:b=1 a#b=2"})
  void derivedIdsAreValid(String statement) throws IOException {
    run(0, "verify", "-x", write("a.crm", "node 2: n1\n" + statement));
    assertFalse(output.contains("schema"), output);
  }
}
