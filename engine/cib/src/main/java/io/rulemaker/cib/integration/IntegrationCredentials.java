package io.rulemaker.cib.integration;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.SecretReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Keeps the credentials of an integration from being sent to another address. */
public final class IntegrationCredentials {
  private static final String TRUSTED_CERTIFICATES = "ssl.truststore.certificates";

  /**
   * The parameters that determine who can obtain the credentials. The trust settings count as part
   * of the address, because weaker ones let another host pose as the peer.
   */
  private static final Set<String> ADDRESSES =
      Set.of(
          "url",
          "server",
          "brokers",
          Integration.AUTHORITY,
          "security.protocol",
          "sasl.mechanism",
          "ssl.endpoint.identification.algorithm",
          "ssl.truststore.type",
          TRUSTED_CERTIFICATES);

  private static final Set<String> CREDENTIALS =
      Set.of("password", "token", "sasl.jaas.config", "ssl.key.password", "ssl.keystore.key");

  /** Matches the credentials within a value: the user information of a URL, or a secret. */
  private static final Pattern EMBEDDED =
      Pattern.compile("(?<=://)[^/?#@]*+@|" + SecretReference.PATTERN.pattern());

  private IntegrationCredentials() {}

  /**
   * Removes the former credentials from each integration whose kind or address has changed.
   * Credentials with new values are kept.
   *
   * @param former the configuration being replaced; not modified
   * @return one warning for each integration that has lost credentials
   */
  public static List<String> discardRedirected(Element former, Element configuration) {
    List<String> warnings = new ArrayList<>();
    for (Element integration : configuration.childrenOf(Integration.SECTION)) {
      for (Element before : former.childrenOf(Integration.SECTION)) {
        if (Objects.equals(before.id(), integration.id())
            && !address(before).equals(address(integration))
            && discard(credentials(before), integration)) {
          warnings.add(
              ("The address or trust settings of integration '%s' have changed, so its"
                      + " credentials were discarded. Set them again with 'rulemaker integration"
                      + " add'.")
                  .formatted(integration.id()));
        }
      }
    }
    return warnings;
  }

  private static Map<String, String> address(Element integration) {
    Map<String, String> address = Integration.parametersOf(integration);
    address.keySet().retainAll(ADDRESSES);
    address.computeIfPresent("url", (name, url) -> withoutUser(url));
    address.put("kind", integration.get("kind", ""));
    return address;
  }

  private static String withoutUser(String address) {
    return address.replaceFirst("://[^/?#@]*+@", "://");
  }

  private static List<String> values(Element integration, Set<String> names) {
    return integration.children("nvpair").stream()
        .filter(pair -> names.contains(pair.get("name", "")))
        .map(pair -> pair.get("value", ""))
        .toList();
  }

  private static List<String> credentials(Element integration) {
    List<String> credentials = new ArrayList<>(values(integration, CREDENTIALS));
    for (Element pair : integration.children("nvpair")) {
      if (TRUSTED_CERTIFICATES.equals(pair.get("name"))
          || Integration.AUTHORITY.equals(pair.get("name"))) {
        continue; // They are never sent, and the client needs them to verify the peer.
      }
      EMBEDDED
          .matcher(pair.get("value", ""))
          .results()
          .map(MatchResult::group)
          .forEach(credentials::add);
    }
    return credentials;
  }

  /** Removes credentials from the parameters of an integration, and returns whether it had any. */
  private static boolean discard(List<String> credentials, Element integration) {
    Element original = integration.copy();
    for (Element pair : integration.children("nvpair")) {
      String value = pair.get("value", "");
      String rest =
          EMBEDDED
              .matcher(value)
              .replaceAll(part -> credentials.contains(part.group()) ? "" : "$0");
      if (CREDENTIALS.contains(pair.get("name", ""))
          && (credentials.contains(value) || !rest.equals(value))) {
        pair.detach();
      } else if (!rest.equals(value)) {
        pair.set("value", rest);
      }
    }
    return !integration.contentEquals(original);
  }
}
