package io.rulemaker.cli.console;

/** The program name and debug setting of this process. */
public final class Program {
  /**
   * The environment variable in which the compatibility scripts pass the name of the program that
   * they emulate.
   */
  private static final String NAME_VARIABLE = "RULEMAKER_PROGRAM";

  private static boolean verbose;

  private Program() {}

  public static String name() {
    String name = System.getenv(NAME_VARIABLE);
    return name == null || name.isEmpty() ? "rulemaker" : name;
  }

  /**
   * Returns whether this process emulates the given program and must therefore reproduce its
   * messages.
   */
  public static boolean isEmulating(String program) {
    return program.equals(System.getenv(NAME_VARIABLE));
  }

  public static void enableStackTraces() {
    verbose = true;
  }

  public static boolean debugging() {
    String debug = System.getenv("RULEMAKER_DEBUG");
    return verbose || (debug != null && !debug.isEmpty() && !debug.equals("0"));
  }
}
