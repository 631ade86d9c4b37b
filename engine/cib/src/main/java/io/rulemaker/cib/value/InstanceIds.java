package io.rulemaker.cib.value;

/** Utilities for clone instance ids. {@code X:3} is instance number 3 of {@code X}. */
public final class InstanceIds {
  private InstanceIds() {}

  /** Returns the id without its trailing instance number, if it has one. */
  public static String stripInstanceNumber(String id) {
    int colon = id.lastIndexOf(':');
    if (colon < 0 || colon == id.length() - 1) {
      return id;
    }
    for (int i = colon + 1; i < id.length(); i++) {
      if (id.charAt(i) < '0' || id.charAt(i) > '9') {
        return id;
      }
    }
    return id.substring(0, colon);
  }
}
