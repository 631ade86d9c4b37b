package io.rulemaker.admin.common;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that reports contain no passwords, keys or private agent parameters. */
class SecretsTest {
  private static final String CIB =
      "<cib><configuration><resources><primitive id='f'><instance_attributes id='i'>"
          + "<nvpair id='1' name='ip' value='10.0.0.9'/>"
          + "<nvpair id='2' name='passwd' value='Tr&amp;s7 &lt;me'/>"
          + "<nvpair id='3' name='hush' value='behind the door'/>"
          + "</instance_attributes></primitive></resources></configuration><status>"
          + "<lrm_rsc_op id='o' op-secure-params=' hush ' op-digest='d1' op-restart-digest='d2' op-secure-digest='d3'"
          + " exit-reason='cannot log in with Tr&amp;s7 &lt;me'/></status></cib>";

  private static Secrets secrets() throws CibException {
    Secrets secrets = new Secrets();
    secrets.learn(CibReader.parse(CIB, "the test"));
    return secrets;
  }

  @Test
  void redactsSecretValuesAndDigestsFromCib() throws CibException {
    String shown = secrets().without(CibReader.parse(CIB, "the test"));
    for (String secret : new String[] {"Tr&", "&lt;me", "behind", "d1", "d2", "d3"}) {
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

  private static Element withParameter(String name, String value) {
    Element cib = new Element("cib");
    cib.add("instance_attributes", "i").addPair("p", name, value);
    return cib;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          url       | http://user:hunter2@host/x
          dsn       | postgres://user:hunter2@db:5432/x
          dsn       | postgres://user:a/b#hunter2@db/x
          options   | user="a" password="hunter2"
          options   | {"password": "hunter2"}
          options   | Server=db;Pwd=hunter2;
          options   | PGPASSWORD='hunter2'
          command   | mysql -u root -phunter2
          command   | sshpass -p hunter2 ssh host
          command   | ipmitool -U admin -P hunter2 power off
          command   | curl -u bob:hunter2 https://host
          command   | curl -H 'Authorization: Bearer hunter2' https://host
          db_pwd    | hunter2
          DB_PW     | hunter2
          url       | https://host/path?a=1&sig=hunter2
          url       | https://host/path?key=hunter2
          connect   | scott/hunter2@orcl
          command   | sqlplus -s scott/hunter2@//db:1521/x
          command   | smbclient -U bob%hunter2 //host/share
          command   | net --user=bob%hunter2 ads join
          notify    | https://hooks.example.org/services/T0/hunter2
          """)
  void redactsSecretInsideParameterValue(String name, String value) throws CibException {
    Element cib = withParameter(name, value);
    Secrets secrets = new Secrets();
    secrets.learn(cib);

    String xml = secrets.without(cib);
    assertFalse(xml.contains("hunter2"), xml);
    assertEquals(1, CibReader.parse(xml, "the report").children().size());
    for (String log : List.of("rejected " + value, CibWriter.write(cib))) {
      assertFalse(secrets.without(log).contains("hunter2"), secrets.without(log));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"hexadecimal_kg", "erlang_cookie", "routing_key", "license-key"})
  void redactsKeysAndCookiesFromCibAndLogs(String name) {
    Element cib = withParameter(name, "hunter2");
    Secrets secrets = new Secrets();
    secrets.learn(cib);
    assertFalse(secrets.without(cib).contains("hunter2"));
    assertEquals("rejected ******", secrets.without("rejected hunter2"));
  }

  @Test
  void removesFreeTextFromCibAndKeepsPolicyDisabled() {
    Element cib = new Element("cib");
    Element configuration = cib.getOrCreateChild("configuration");
    configuration.add("primitive", "p").set("description", "log in with hunter2");
    configuration.add("recipient", "r").set("value", "hunter2@example.org");
    PolicySource policy =
        new PolicySource("a.drl", "// it's hunter2\nrule \"a//b\" /* hunter2\n */ end");
    ConfiguredPolicies.put(configuration, policy);
    PolicyRecord.NONE
        .with(new DisabledPolicy("a.drl", policy.digest(), false, "failed"))
        .writeTo(cib);

    String xml = new Secrets().without(cib);

    assertFalse(xml.contains("hunter2"), xml);
    Element shown = assertDoesNotThrow(() -> CibReader.parse(xml, "the report"));
    assertEquals(" \nrule \"a//b\"  \n  end", ConfiguredPolicies.of(shown).get(0).text());
    assertEquals(List.of(), ConfiguredPolicies.enabled(shown));
  }

  @Test
  void redactsUrlOfAlertRecipient() {
    Element cib = new Element("cib");
    cib.add("alert", "a").add("recipient", "r").set("value", "https://chat.example.org/hunter2");
    Secrets secrets = new Secrets();
    secrets.learn(cib);
    assertFalse(secrets.without(cib).contains("hunter2"), secrets.without(cib));
  }

  @Test
  void redactsEncodedFormsOfPassword() {
    Secrets secrets = new Secrets();
    secrets.learn(withParameter("password", "gr\u00fc\"ne"));
    assertEquals(
        "****** ****** ******", secrets.without("gr\u00fc\"ne gr%C3%BC%22ne gr\u00fc\\\"ne"));
  }

  @Test
  void keepsSecretReferences() {
    String xml = new Secrets().without(withParameter("password", "{secret:db}"));
    assertTrue(xml.contains("\"{secret:db}\""), xml);
  }

  /** With quadratic cost, each of these inputs would take minutes or hours. */
  @ParameterizedTest
  @ValueSource(
      strings = {"a", "pass", "a://b:", "-----BEGIN ", "ipmitool ", "a  ", "-u ", "a/", "-U "})
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Tag("system")
  void redactsLongTextInLinearTime(String unit) {
    String text = unit.repeat(300_000 / unit.length());
    Secrets secrets = new Secrets();
    secrets.collectFromText(text);
    assertEquals(text, secrets.without(text));
  }
}
