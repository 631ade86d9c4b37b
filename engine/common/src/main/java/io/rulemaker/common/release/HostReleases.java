package io.rulemaker.common.release;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The release that a service runs, and the one to which it can switch. */
public record HostReleases(Release running, Release installed) {
  private static final Pattern FORMAT = Pattern.compile("([\\w.~+-]{1,80}) ([\\w.~+-]{1,80})");

  /** Reverses {@link #text}; empty if the text has another form. */
  public static Optional<HostReleases> parse(String text) {
    Matcher parts = FORMAT.matcher(text);
    return parts.matches()
        ? Optional.of(new HostReleases(new Release(parts.group(1)), new Release(parts.group(2))))
        : Optional.empty();
  }

  /** Returns the form that nodes exchange. It must stay the same in all releases. */
  public String text() {
    return running + " " + installed;
  }

  public boolean isCurrent() {
    return running.equals(installed);
  }

  /** Returns whether the service must restart in an upgrade to a {@link Release#program}. */
  public boolean mustSwitchFor(String program) {
    return !isCurrent() && installed.program().equals(program);
  }

  /** Returns the releases for an operator. */
  public String describe() {
    return isCurrent() ? running.name() : running + ", " + installed + " is installed";
  }
}
