package io.rulemaker.cli.console;

/** The program name and debug setting of this process. */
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
}
