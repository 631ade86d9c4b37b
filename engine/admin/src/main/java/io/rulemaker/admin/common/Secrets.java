package io.rulemaker.admin.common;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Redacts passwords, keys and private agent parameters from text that will be shared. Once a secret
 * has been collected from any input, it is redacted wherever else it appears.
 */
public final class Secrets {
  private static final String HIDDEN = "******";

  /** The minimum length of a secret to collect. Shorter values could match unrelated text. */
  private static final int MIN_SECRET_LENGTH = 4;

  private static final String NAMES =
      "[\\w.-]*(?:pass(?:w(?:or)?d|phrase|wd)?|secret|token|credential|community|jaas|masterauth"
          + "|private[_-]?key|access[_-]?key|api[_-]?key|auth[_-]?key)[\\w.-]*";

  private static final Pattern NAME = Pattern.compile("(?i)" + NAMES);

  /** Matches {@code password=x}, {@code password: 'x'} and {@code --password x}. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?i)(%1$s[\"']?\\s*[=:]\\s*|--%1$s\\s+)".formatted(NAMES)
              + "(\"[^\"]*\"|'[^']*'|[^\\s\"',;&<>]+)");

  /** Matches the {@code user:password} part of a URL. */
  private static final Pattern URL_CREDENTIALS = Pattern.compile("(?<=://)[^\\s/?#\"<>]+(?=@)");

  private static final Pattern PRIVATE_KEY =
      Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|$)");

  /**
   * The parameter digests to remove from a CIB. An attacker could use a digest to verify a guessed
   * password.
   */
  private static final List<String> DIGESTS = List.of("op-digest", "op-restart-digest");

  private final Set<String> names = new HashSet<>();

  /** The known secret values, longest first because one secret may contain another. */
  private final TreeSet<String> values =
      new TreeSet<>(
          Comparator.comparingInt(String::length).reversed().thenComparing(String::compareTo));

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
    cib.walk(
        element -> {
          if (isSecret(element)) {
            learn(element.get("value", ""));
          }
        });
  }

  /** Collects the secrets in a text of name-value pairs, such as {@code node.yaml}. */
  public void collectFromText(String text) {
    Matcher assignment = ASSIGNMENT.matcher(text);
    while (assignment.find()) {
      String value = assignment.group(2);
      String bare = value.replaceAll("^[\"']|[\"']$", "");
      learn(bare);
      if (!bare.equals(value)) {
        collectFromText(bare); // A quoted value may itself contain name-value pairs.
      }
    }
  }

  private void learn(String value) {
    if (value.length() >= MIN_SECRET_LENGTH && !value.equals(HIDDEN)) {
      values.add(value);
    }
  }

  private boolean isSecret(Element element) {
    String name = element.get("name", "");
    return element.is("nvpair")
        && (names.contains(name)
            || NAME.matcher(name).matches()
            || isWebhookUrl(element.parent(), name));
  }

  /**
   * Returns whether a parameter is an integration's URL. The URL is a secret, because anyone who
   * knows it can call the webhook.
   */
  private static boolean isWebhookUrl(Element parent, String name) {
    return parent != null && parent.is("integration") && name.equals("url");
  }

  /** Returns the value of an integration parameter with secrets redacted. */
  public static String shown(String name, String value) {
    String clean = URL_CREDENTIALS.matcher(value).replaceAll(HIDDEN);
    if (name.equals("url")) {
      return clean.replaceFirst("^(\\w+://[^/?#]*).*$", "$1/" + HIDDEN);
    }
    return NAME.matcher(name).matches() ? HIDDEN : clean;
  }

  /** Returns the text with secrets redacted. */
  public String without(String text) {
    String clean = PRIVATE_KEY.matcher(text).replaceAll(HIDDEN);
    clean = URL_CREDENTIALS.matcher(clean).replaceAll(HIDDEN);
    clean = ASSIGNMENT.matcher(clean).replaceAll("$1" + Matcher.quoteReplacement(HIDDEN));
    for (String value : values) {
      clean = clean.replace(value, HIDDEN);
      clean = clean.replace(xmlEscaped(value), HIDDEN);
    }
    return clean;
  }

  private static String xmlEscaped(String value) {
    String element = CibWriter.write(new Element("e").set("v", value));
    return element.substring(element.indexOf('"') + 1, element.lastIndexOf('"'));
  }

  /** Returns the CIB as XML with secrets redacted and digests removed. */
  public String without(Element cib) {
    Element clean = cib.copy();
    clean.walk(
        element -> {
          if (isSecret(element) && element.has("value")) {
            element.set("value", HIDDEN);
          }
          DIGESTS.forEach(digest -> element.set(digest, null));
          element.removeChildren(child -> child.get("name", "").startsWith("#digests-"));
        });
    return without(CibWriter.write(clean));
  }
}
