package io.rulemaker.cib.crmsh;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Recognizes what terminals and web pages put before a statement, and commands in comments. */
@NullMarked
final class Prompts {
  private static final String COMMAND = "(?=(?:sudo\\h+)?(?:crm|pcs|crm_attribute)(?!\\S))";

  /** Matches a prompt and the words before a statement, or nothing. */
  static final Pattern PREFIX =
      Pattern.compile(
          "(?:crm\\(\\S*\\)\\S*#\\h+)?"
              + ("(?:(?!#|"
                  + String.join("\\h|", CrmshLoader.VERBS)
                  + "\\h)[^\"'=\\\\\\n]{0,80}?[$%>#]\\h+"
                  + COMMAND
                  + ")?")
              + "(?:sudo\\h+(?=pcs\\b|crm_attribute\\b))?"
              + "(?:(?:sudo\\h+)?crm(?:\\h+-\\S+)*(?!\\S)\\h*)?"
              + "(?:conf\\w*\\h+(?=\\S))?");

  /** Matches a line that feeds a here-document to crm. Group 1 is the word that ends it. */
  static final Pattern HERE_DOCUMENT =
      Pattern.compile("(?=[^=\\n]*\\bcrm\\b)[^\"'=\\n]*<<-?\\h*['\"]?(\\w+)['\"]?[^=\\n]*");

  private static final Pattern ROOT = Pattern.compile("(?m)^\\h*#\\h+" + COMMAND);

  private static final Pattern COMMENTED_CHANGE =
      Pattern.compile(
          "#\\h*(?:sudo\\h+)?(?:crm_attribute\\h+-|(?:crm(?:\\h+-\\S+)*|pcs)\\h+(?:conf\\w*|resource"
              + "|node|property|constraint|stonith|tag|acl|alert|cluster(?=\\h+setup))\\h+"
              + "(?!show|status|config|list)\\S)");

  private Prompts() {}

  /** Returns whether a comment could be a command that was pasted with the root prompt. */
  static boolean mayBeCommand(String comment) {
    return COMMENTED_CHANGE.matcher(comment).lookingAt();
  }

  /** Removes each {@code #} that precedes a command at the start of a line. */
  static String withoutRootPrompts(String text) {
    return ROOT.matcher(text).replaceAll("");
  }
}
