package io.rulemaker.cib.crmsh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which provider an agent gets if a statement names none. */
class AgentProvidersTest {
  @Test
  void selectsAnInstalledProvider() throws EditException {
    assertEquals("acme", provider("Dummy", "acme"));
    assertEquals("pacemaker", provider("Dummy", "acme", "pacemaker"));
    assertEquals("heartbeat", provider("ping", "acme", "heartbeat", "pacemaker"));
  }

  @Test
  void selectsTheUsualProviderOfAnAgentThatIsNotInstalled() throws EditException {
    assertEquals("pacemaker", provider("ping"));
    assertEquals("linbit", provider("drbd"));
    assertEquals("heartbeat", provider("IPaddr2"));
  }

  private static String provider(String type, String... installed) throws EditException {
    Element configuration = new Element("configuration");
    new CrmshLoader(configuration, false, wanted -> List.of(installed)).load("primitive p " + type);
    return configuration.descendants("primitive").get(0).get("provider");
  }
}
