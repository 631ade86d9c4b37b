package io.rulemaker.cib.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that parameters cannot reach features of the client libraries, or expose a password. */
class IntegrationTest {
  private static String problem(String kind, String pairs) {
    Map<String, String> parameters = new HashMap<>();
    for (String pair : pairs.split(" +")) {
      parameters.put(pair.split("=", 2)[0], pair.split("=", 2)[1].replace('~', ' '));
    }
    return new Integration("a", Integration.Kind.of(kind).orElseThrow(), false, parameters)
        .problem()
        .orElse("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
        kafka   | brokers=k:1 topic=t config.providers=d                    | config.providers
        kafka   | brokers=k:1 topic=t interceptor.classes=a.B               | interceptor.classes
        kafka   | brokers=k:1 topic=t ssl.keystore.location=/root/key       | ssl.keystore.location
        kafka   | brokers=k:1 topic=t sasl.mechanism=GSSAPI                 | sasl.mechanism
        kafka   | brokers=k:1 topic=t security.protocol=SASL_SSL sasl.jaas.config=a.JndiLoginModule~required; | sasl.jaas.config
        kafka   | brokers=k:1 topic=t?additionalProperties.config.providers=d | topic
        kafka   | brokers=k:1 topic=t client.id=#class:java.io.File         | client.id
        kafka   | brokers=k:1 topic=t client.id={{env:HOME}}                | client.id
        kafka   | brokers=k:1 topic=t sasl.jaas.config={secret:hunter2}               | TLS
        webhook | url=file:///etc/cron.d?fileName=hunter2                   | url
        webhook | url=bean:hunter2                                          | url
        webhook | url=http://example.org token=hunter2                      | TLS
        webhook | url=http://u:hunter2@example.org                          | TLS
        webhook | url=http://127.0.0.1.example.org user=u password=hunter2  | TLS
        mqtt    | server=example.org:1883 topic=t user=u password=hunter2   | TLS
        mqtt    | server=example.org topic=t?persistence=FILE               | topic
        mail    | server=file:///tmp from=a@b to=c@d                        | server
        mail    | server=h?mail.smtp.starttls.required=false from=a@b to=c@d | server
        """)
  void rejectsUnsafeParameter(String kind, String pairs, String expected) {
    String problem = problem(kind, pairs);
    assertTrue(problem.contains(expected), problem);
    assertFalse(problem.contains("hunter2"), problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kafka   | brokers=k:1,[::1]:2 topic=t security.protocol=SSL acks=all
          webhook | url=http://example.org/hook?key=1
          webhook | url=http://localhost:8080 token=t
          webhook | url={secret:hook} token={secret:token}
          mqtt    | server=ssl://example.org:8883 topic=a/# user=u password=#1
          mail    | server=smtps://example.org:465 from=a@b to=c@d user=u password=p
          """)
  void acceptsSafeParameters(String kind, String pairs) {
    assertEquals("", problem(kind, pairs));
  }
}
