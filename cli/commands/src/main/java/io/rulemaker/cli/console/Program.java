package io.rulemaker.cli.console;

/** The program name and debug setting of this process, and the quoting of its arguments. */
public final class Program {
  public static final String NAME = "rulemaker";

  private static boolean verbose;

  private Program() {}

  public static void enableStackTraces() {
    verbose = true;
  }

  public static boolean debugging() {
    String debug = System.getenv("RULEMAKER_DEBUG");
    return verbose || (debug != null && !debug.isEmpty() && !debug.equals("0"));
  }

  /** Quotes an argument for a POSIX shell, unless it needs no quotes. */
  public static String quoted(String word) {
    return word.matches("[\\w./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
