package io.rulemaker.admin.common;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Redactor;
import io.rulemaker.cib.value.SecretReference;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Redacts passwords, keys and private agent parameters from text that will be shared. Once a secret
 * has been collected from any input, it is redacted wherever else it appears.
 */
public final class Secrets {
  /**
   * The parameter digests to remove from a CIB. An attacker could use a digest to verify a guessed
   * password.
   */
  private static final List<String> DIGESTS = List.of("op-digest", "op-restart-digest");

  private final Set<String> names = new HashSet<>();
  private final Redactor redactor = new Redactor();

  /** Collects the secrets in a CIB, with or without a status section. */
  public void learn(Element cib) {
    cib.walk(
        element -> {
          for (String name : element.get("op-secure-params", "").split(" ")) {
            if (!name.isEmpty()) {
              names.add(name);
            }
          }
        });
    for (Element element : cib.findAll(each -> each.has("value"))) {
      redactor.addPasswordsIn(element.get("value"));
      if (isSecret(element)) {
        redactor.addPassword(element.get("value"));
      }
    }
  }

  /** Collects the secrets in a text of name-value pairs, such as {@code node.yaml}. */
  public void collectFromText(String text) {
    redactor.addPasswordsIn(text);
  }

  private boolean isSecret(Element element) {
    String name = element.get("name", "");
    String value = element.get("value");
    if (value == null || SecretReference.isEntire(value)) {
      return false;
    }
    return (element.is("nvpair") && (names.contains(name) || Redactor.isSecretName(name)))
        || (value.matches("https?://.*") && isNotificationTarget(element));
  }

  /** Anyone who knows the URL of an integration or an alert can call it, so it is a secret. */
  private static boolean isNotificationTarget(Element element) {
    return element != null
        && (element.is("integration")
            || element.is("alert")
            || isNotificationTarget(element.parent()));
  }

  /** Returns the value of an integration parameter with secrets redacted. */
  public static String shown(String name, String value) {
    if (Redactor.isSecretName(name) && !SecretReference.isEntire(value)) {
      return Redactor.HIDDEN;
    }
    String clean = Redactor.withoutApparentPasswords(value);
    return name.equals("url")
        ? clean.replaceFirst("^(\\w+://[^/?#]*).*$", "$1/" + Redactor.HIDDEN)
        : clean;
  }

  /** Returns the text with secrets redacted. */
  public String without(String text) {
    return redactor.without(text);
  }

  /** Redacts only the collected secrets, so that source code keeps its syntax. */
  public String withoutKnownValues(String text) {
    return redactor.withoutKnownValues(text);
  }

  /** Returns the CIB as XML with secrets redacted and digests removed. */
  public String without(Element cib) {
    return CibWriter.write(redacted(cib));
  }

  /** Returns a copy of the CIB with secrets redacted and digests removed. */
  public Element redacted(Element cib) {
    Element clean = cib.copy();
    clean.walk(
        element -> {
          if (isSecret(element)) {
            element.set("value", Redactor.HIDDEN);
          }
          DIGESTS.forEach(digest -> element.set(digest, null));
          element.removeChildren(child -> child.get("name", "").startsWith("#digests-"));
          element
              .copyWithoutChildren()
              .forEachAttribute((name, value) -> element.set(name, without(value)));
        });
    return clean;
  }
}
