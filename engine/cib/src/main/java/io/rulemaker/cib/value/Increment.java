package io.rulemaker.cib.value;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates the values {@code value++} and {@code value+=N}, which add to the current score. */
public final class Increment {
  private static final Pattern SYNTAX = Pattern.compile("value(?:\\+\\+|\\+=(-?\\w+))");

  private Increment() {}

  /** Returns whether a value, which may be null, is an increment. */
  public static boolean matches(String value) {
    return value != null && SYNTAX.matcher(value).matches();
  }

  /** Returns the value to store. Both arguments may be null. */
  public static String apply(String before, String requested) {
    Matcher increment = SYNTAX.matcher(Objects.toString(requested, ""));
    if (!increment.matches()) {
      return requested;
    }
    int amount = increment.group(1) == null ? 1 : Score.parse(increment.group(1)).orElse(0);
    return Score.text(Score.add(Score.parse(before).orElse(0), amount));
  }
}
