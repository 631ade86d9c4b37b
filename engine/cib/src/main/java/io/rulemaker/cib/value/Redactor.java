package io.rulemaker.cib.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes secrets from text: known values, and anything that looks like a password. The text may
 * come from an attacker, so every pattern takes linear time.
 */
public final class Redactor {
  /** The text that replaces a secret. */
  public static final String HIDDEN = "******";

  /** The minimum length of a presumed password. Shorter values would match unrelated text. */
  private static final int MIN_LENGTH = 4;

  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "(?i)(?<!by|com)pass(?!ive|through)|pwd|(?<![a-z])(pw|psk|kg|sig|signature)(?![a-z])|secret|token"
              + "|credential|community|jaas|masterauth|webhook|cookie"
              + "|(private|access|api|auth|keystore)[_.-]?key|(?<!transition|operation|public)[_.-]key$");

  /** Matches the end of a name such as {@code password_file}, whose value is not the secret. */
  private static final Pattern INDIRECT_NAME = Pattern.compile("(?i)(file|path|dir|timeout)$");

  /** Matches a word (group 1), and the assignment operator after it if there is one (group 2). */
  private static final Pattern WORD =
      Pattern.compile(
          "(?!(?<=\\{)secret:)(?<![\\w.-])([\\w.-]++)((?:[\"']|&quot;)?\\s*+[=:])?\\s*+");

  private static final Pattern VALUE =
      Pattern.compile("\"[^\"]*+\"|'[^']*+'|&quot;.{0,256}?&quot;|[^\\s\"',;&<>]++");

  /** Matches the {@code user:password} part of a URL, even if the password is not escaped. */
  private static final Pattern URL_CREDENTIALS =
      Pattern.compile("://([^\\s/?#\"<>]+|[^\\s/:@\"<>]++:(?!\\d++/)[^\\s@\"<>]{1,256}+)(?=@)");

  private static final Pattern RESERVED_IN_URL = Pattern.compile("[^\\w.~-]++");

  /** Matches {@code user/password@database} and {@code -U user%password}. Group 1 is the secret. */
  private static final List<Pattern> LOGINS =
      List.of(
          Pattern.compile("(?<![^\\s\"'=])[\\w$#-]{1,128}+/([^\\s/@\"']{1,128}+)(?=@(?!sha256:))"),
          Pattern.compile(
              "(?<![^\\s\"'=])(?:-U ?|--user(?:name)?[ =])[^\\s%]{1,128}+%([^\\s\"']++)"));

  /** Matches other password notations. Group 1 is the secret. */
  private static final List<Pattern> NOTATIONS =
      List.of(
          LOGINS.get(0),
          LOGINS.get(1),
          Pattern.compile("(?i)[?&](?:amp;)?(?:key|code|auth)=([^\\s&\"'<>]++)"),
          Pattern.compile(
              "(?s)(-----BEGIN [A-Z ]{0,32}PRIVATE KEY-----.*?(?:-----END [A-Z ]{0,32}-----|$))"),
          Pattern.compile("(?<![^\\s\"'])-p(\"[^\"]*+\"|'[^']*+'|[^\\s\"']++)"),
          Pattern.compile("(?:sshpass -p|(?:ipmitool .{0,200}?)-P|redis-cli .{0,200}?-a) (\\S++)"),
          Pattern.compile("(?<!\\S)(?:-u|--user)[ =][^\\s:]++:([^\\s\"']++)"),
          Pattern.compile("(?i)Authorization: ?(?:Bearer|Basic) ([^\\s\"']++)"),
          Pattern.compile("https?://(?=\\S{0,200}hook)[^\\s/]++/([^\\s\"'<>]++)"));

  /** The known secrets, longest first because one secret may contain another. */
  private final Set<String> values =
      new TreeSet<>(
          Comparator.comparingInt(String::length).reversed().thenComparing(String::compareTo));

  /** Returns whether the name of a parameter suggests that its value is a secret. */
  public static boolean isSecretName(String name) {
    return SECRET_NAME.matcher(name).find() && !INDIRECT_NAME.matcher(name).find();
  }

  /** Adds a value that is certainly a secret, with the encodings in which programs print it. */
  public void add(String secret) {
    for (String line : secret.lines().map(String::strip).filter(each -> !each.isEmpty()).toList()) {
      values.add(line);
      values.add(percentEncoded(line));
      values.add(line.replace("\\", "\\\\").replace("\"", "\\\""));
      values.add(
          line.replace("&", "&amp;")
              .replace("<", "&lt;")
              .replace(">", "&gt;")
              .replace("\"", "&quot;"));
    }
  }

  private static String percentEncoded(String text) {
    HexFormat hex = HexFormat.of().withPrefix("%").withUpperCase();
    return RESERVED_IN_URL
        .matcher(text)
        .replaceAll(run -> hex.formatHex(run.group().getBytes(UTF_8)));
  }

  /** Adds a presumed password, unless it is too common to be distinguished from other text. */
  public void addPassword(String value) {
    if (value.length() >= MIN_LENGTH
        && !value.matches("(?i)true|false|\\*+")
        && !SecretReference.isEntire(value)) {
      add(value);
    }
  }

  /** Adds the passwords in the URLs and name-value pairs of a text. */
  public void addPasswordsIn(String text) {
    URL_CREDENTIALS
        .matcher(text)
        .results()
        .map(credentials -> credentials.group(1).split(":", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> addPassword(parts[1]));
    LOGINS.forEach(
        login -> login.matcher(text).results().forEach(each -> addPassword(each.group(1))));
    replaceAssignedValues(
        text,
        value -> {
          String bare = value.replaceAll("^[\"']|[\"']$", "");
          addPassword(bare);
          if (!bare.equals(value)) {
            addPasswordsIn(bare); // A quoted value may itself contain name-value pairs.
          }
          return value;
        });
  }

  /** Returns the text with the known secrets redacted. */
  public String withoutKnownValues(String text) {
    String clean = text;
    for (String value : values) {
      clean = clean.replace(value, HIDDEN);
    }
    return clean;
  }

  /** Returns the text with the known secrets and all apparent passwords redacted. */
  public String without(String text) {
    return withoutApparentPasswords(withoutKnownValues(text));
  }

  /** Returns the text with anything that looks like a password or a private key redacted. */
  public static String withoutApparentPasswords(String text) {
    String clean = URL_CREDENTIALS.matcher(text).replaceAll(Redactor::hideGroup);
    for (Pattern notation : NOTATIONS) {
      clean = notation.matcher(clean).replaceAll(Redactor::hideGroup);
    }
    return replaceAssignedValues(clean, value -> SecretReference.isEntire(value) ? value : HIDDEN);
  }

  /** Returns the replacement for a match that ends with its first group. */
  private static String hideGroup(MatchResult match) {
    return Matcher.quoteReplacement(
        match.group().substring(0, match.start(1) - match.start()) + HIDDEN);
  }

  /** Replaces the values in {@code password=x}, {@code password: 'x'} and {@code --password x}. */
  private static String replaceAssignedValues(String text, UnaryOperator<String> replacement) {
    StringBuilder result = new StringBuilder();
    Matcher word = WORD.matcher(text).useTransparentBounds(true);
    Matcher value = VALUE.matcher(text);
    int copied = 0;
    while (word.find()) {
      boolean assigns = word.group(2) != null || word.group(1).startsWith("--");
      if (assigns
          && isSecretName(word.group(1))
          && value.region(word.end(), text.length()).lookingAt()) {
        result.append(text, copied, value.start()).append(replacement.apply(value.group()));
        copied = value.end();
        word.region(copied, text.length());
      }
    }
    return result.append(text, copied, text.length()).toString();
  }
}
