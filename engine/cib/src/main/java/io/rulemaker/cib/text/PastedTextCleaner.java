package io.rulemaker.cib.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Strips artifacts of terminals, scripts, emails and web pages from pasted statements: prompts,
 * here-document delimiters, email quote markers and typographic quotes. Line numbers are preserved.
 */
final class PastedTextCleaner {
  private static final String COMMAND = "(?=(?:sudo\\s+)?crm\\s)";

  /** Matches a shell prompt that ends in $, %, &gt; or # and precedes a crm command. */
  private static final Pattern PROMPT = Pattern.compile("^[^\"'=\\\\]{0,80}?[$%>#]\\s+" + COMMAND);

  /** Matches the root prompt, {@code #}, which can also begin a comment. */
  private static final Pattern ROOT = Pattern.compile("(?m)^\\s*#\\s+" + COMMAND);

  /** Matches the continuation prompt of a shell or of crm. */
  private static final Pattern CONTINUATION_PROMPT = Pattern.compile("^\\s*>\\s+");

  private static final Pattern EMAIL_QUOTE_PREFIX = Pattern.compile("^\\s*(?:>\\s?)+");

  private static final Pattern TYPOGRAPHIC_QUOTES =
      Pattern.compile("(?<=[=\\s])[“”„″]([^“”„″\"]*)[“”″]|(?<=[=\\s])[‘’‚′]([^‘’‚′']*)[‘’′]");

  private static final Pattern HERE_DOCUMENT =
      Pattern.compile("^(?=.*\\bcrm\\b).*<<-?\\s*['\"]?(\\w+)['\"]?.*$");

  private static final Pattern TRAILING_COMMENT =
      Pattern.compile("^(\\s*(?:sudo\\s+)?crm\\s(?:[^\"'#]|\"[^\"]*\"|'[^']*'|#\\S)*?)\\s#\\s.*$");

  private PastedTextCleaner() {}

  /** Returns the cleaned text, treating lines that begin with {@code #} as comments. */
  static String clean(String text) {
    List<String> lines = new ArrayList<>();
    boolean mail = text.stripLeading().startsWith(">");
    boolean continued = false;
    String end = null;
    for (String written : text.split("\\R", -1)) {
      String line = mail ? EMAIL_QUOTE_PREFIX.matcher(written).replaceFirst("") : written;
      if (continued) {
        line = CONTINUATION_PROMPT.matcher(line).replaceFirst("\t");
      } else if (!line.stripLeading().startsWith("#")) {
        line = PROMPT.matcher(line).replaceFirst("");
      }
      line = TYPOGRAPHIC_QUOTES.matcher(line).replaceAll(PastedTextCleaner::withPlainQuotes);
      line = TRAILING_COMMENT.matcher(line).replaceFirst("$1");
      Matcher document = HERE_DOCUMENT.matcher(line);
      if (end == null && document.matches()) {
        end = document.group(1);
        line = "";
      } else if (line.strip().equals(end)) {
        end = null;
        line = "";
      }
      continued = line.stripTrailing().endsWith("\\");
      lines.add(line);
    }
    return String.join("\n", lines);
  }

  /** Returns the cleaned text, treating {@code #} before a command as the root prompt. */
  static String cleanWithRootPrompt(String text) {
    return clean(ROOT.matcher(text).replaceAll(""));
  }

  private static String withPlainQuotes(MatchResult quoted) {
    return Matcher.quoteReplacement(
        quoted.group(1) == null ? "'" + quoted.group(2) + "'" : '"' + quoted.group(1) + '"');
  }
}
