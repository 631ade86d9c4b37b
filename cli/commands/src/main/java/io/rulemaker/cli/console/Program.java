package io.rulemaker.cli.console;

/** The program name and debug setting of this process. */
public final class Program {
  /**
   * Environment variable set by the compatibility wrappers for other programs; its value prefixes
   * error messages.
   */
  private static final String NAME_VARIABLE = "RULEMAKER_PROGRAM";

  private static boolean verbose;

  private Program() {}

  /** Returns the program name that prefixes error messages. */
  public static String name() {
    return isEmulatingTool() ? System.getenv(NAME_VARIABLE) : "rulemaker";
  }

  /** Returns whether this process is emulating another program. */
  public static boolean isEmulatingTool() {
    String name = System.getenv(NAME_VARIABLE);
    return name != null && !name.isEmpty();
  }

  /**
   * Returns whether this process is emulating the given program, in which case it uses that
   * program's messages.
   */
  public static boolean isEmulating(String program) {
    return program.equals(System.getenv(NAME_VARIABLE));
  }

  /** Enables stack traces for errors. */
  public static void enableStackTraces() {
    verbose = true;
  }

  /** Returns whether errors are printed with stack traces. */
  public static boolean debugging() {
    String debug = System.getenv("RULEMAKER_DEBUG");
    return verbose || (debug != null && !debug.isEmpty() && !debug.equals("0"));
  }
}
