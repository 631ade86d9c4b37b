package io.rulemaker.admin.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import org.junit.jupiter.api.Test;

/** Verifies that reports contain no passwords, keys or private agent parameters. */
class SecretsTest {
  private static final String CIB =
      "<cib><configuration><resources><primitive id='f'><instance_attributes id='i'>"
          + "<nvpair id='1' name='ip' value='10.0.0.9'/>"
          + "<nvpair id='2' name='passwd' value='Tr&amp;s7 &lt;me'/>"
          + "<nvpair id='3' name='hush' value='behind the door'/>"
          + "</instance_attributes></primitive></resources></configuration><status>"
          + "<lrm_rsc_op id='o' op-secure-params=' hush ' op-digest='d1' op-restart-digest='d2'"
          + " exit-reason='cannot log in with Tr&amp;s7 &lt;me'/></status></cib>";

  private static Secrets secrets() throws CibException {
    Secrets secrets = new Secrets();
    secrets.learn(CibReader.parse(CIB, "the test"));
    return secrets;
  }

  @Test
  void redactsSecretValuesAndDigestsFromCib() throws CibException {
    String shown = secrets().without(CibReader.parse(CIB, "the test"));
    for (String secret : new String[] {"Tr&", "&lt;me", "behind", "d1", "d2"}) {
      assertFalse(shown.contains(secret), shown);
    }
    assertTrue(shown.contains("10.0.0.9"), shown);
  }

  @Test
  void redactsCibSecretsFromLogs() throws CibException {
    String log =
        "fence_x -p Tr&s7 <me -a 10.0.0.9; <nvpair value=\"Tr&amp;s7 &lt;me\"/>; behind the door";
    assertEquals(
        "fence_x -p ****** -a 10.0.0.9; <nvpair value=\"******\"/>; ******",
        secrets().without(log));
  }

  @Test
  void redactsSecretPatternsFromAnyText() {
    Secrets secrets = new Secrets();
    secrets.collectFromText(
        "bus:\n  sasl.jaas.config: 'x required username=\"a\" password=\"k4fka!\";'\n");
    for (String[] text :
        new String[][] {
          {"mysql --password=abc -u root", "mysql --password=****** -u root"},
          {"mysql --password abc -u root", "mysql --password ****** -u root"},
          {"PGPASSWORD='a b' psql", "PGPASSWORD=****** psql"},
          {"GET https://bob:p%40ss@db.example/x?to=a@b", "GET https://******@db.example/x?to=a@b"},
          {"redis://:a@b@host:6379", "redis://******@host:6379"},
          {"http://host:80/a@b", "http://host:80/a@b"},
          {"token: abc", "token: ******"},
          {"login with k4fka! failed", "login with ****** failed"},
          {"-----BEGIN RSA PRIVATE KEY-----\nMII\n-----END RSA PRIVATE KEY-----\nx", "******\nx"},
          {"the password was wrong", "the password was wrong"},
        }) {
      assertEquals(text[1], secrets.without(text[0]));
    }
  }

  @Test
  void hidesCredentialsInDisplayedUrl() {
    assertEquals("https://******@host/******", Secrets.shown("url", "https://bob:pw@host/hook"));
    assertEquals("smtp://******@host", Secrets.shown("uri", "smtp://bob:pw@host"));
  }
}
