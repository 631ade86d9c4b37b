package io.rulemaker.rules.sandbox;

/** A class on the class path that no policy may reach. Initializing it sets a system property. */
public class Tripwire {
  static final String PROPERTY = "rulemaker.test.tripwire";

  public static final String VALUE = touch();

  public static String touch() {
    System.setProperty(PROPERTY, "touched");
    return "1";
  }
}
