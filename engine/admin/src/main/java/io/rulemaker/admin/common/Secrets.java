package io.rulemaker.admin.common;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Redactor;
import io.rulemaker.cib.value.SecretReference;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.HashSet;
import java.util.Set;

/**
 * Redacts passwords, keys and private agent parameters from text that will be shared. Once a secret
 * has been collected from any input, it is redacted wherever else it appears.
 */
public final class Secrets {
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

  /** Returns whether the value of a parameter or an attribute is, or contains, a secret. */
  boolean holdsSecret(String name, String value) {
    return !SecretReference.isEntire(value)
        && (names.contains(name)
            || Redactor.isSecretName(name)
            || !Redactor.withoutApparentPasswords(value).equals(value));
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

  /** Returns the CIB as XML for a report: {@link #redacted}, and without its free text. */
  public String without(Element cib) {
    Element bare = cib.copy();
    ConfiguredPolicies.removeComments(bare);
    bare.walk(
        element -> {
          element.removeChildren(Element::isComment);
          if (element.has("description")) {
            element.set("description", Redactor.HIDDEN);
          }
          if (element.has("value")
              && (element.is("recipient") || "description".equals(element.get("name")))) {
            element.set("value", Redactor.HIDDEN);
          }
        });
    return CibWriter.write(redacted(bare));
  }

  /** Returns a copy of the CIB with secrets redacted and digests removed. */
  public Element redacted(Element cib) {
    Element clean = cib.copy();
    StatusDocument.removeDigests(clean);
    clean.walk(
        element -> {
          if (isSecret(element)) {
            element.set("value", Redactor.HIDDEN);
          }
          element
              .copyWithoutChildren()
              .forEachAttribute((name, value) -> element.set(name, without(value)));
        });
    return clean;
  }
}
