package io.rulemaker.cib.value;

/** Utilities for clone instance IDs. {@code X:3} is instance number 3 of {@code X}. */
public final class InstanceIds {
  private InstanceIds() {}

  /** Returns the ID without its trailing instance number, if it has one. */
  public static String stripInstanceNumber(String id) {
    int colon = id.lastIndexOf(':');
    boolean numbered =
        colon >= 0 && colon < id.length() - 1 && Integers.endOfDigits(id, colon + 1) == id.length();
    return numbered ? id.substring(0, colon) : id;
  }
}
