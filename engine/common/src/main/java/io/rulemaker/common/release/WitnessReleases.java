package io.rulemaker.common.release;

import java.util.Optional;

/**
 * What a witness reports about its releases.
 *
 * @param shared whether other clusters are connected to it
 */
public record WitnessReleases(HostReleases releases, boolean shared) {
  private static final String SHARED = " shared";

  /** Reverses {@link #text}; empty if the text has another form. */
  public static Optional<WitnessReleases> parse(String text) {
    boolean shared = text.endsWith(SHARED);
    return HostReleases.parse(shared ? text.substring(0, text.length() - SHARED.length()) : text)
        .map(releases -> new WitnessReleases(releases, shared));
  }

  /** Returns the form that is exchanged. It must stay the same in all releases. */
  public String text() {
    return releases.text() + (shared ? SHARED : "");
  }
}
