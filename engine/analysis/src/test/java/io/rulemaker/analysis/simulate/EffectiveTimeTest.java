package io.rulemaker.analysis.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class EffectiveTimeTest {
  private static final long CLOCK_SECONDS = 42;

  @Test
  void parsesDatesWithAndWithoutTime() {
    assertEquals(epoch("2005-01-20T00:00:00Z"), parse("2005-020"));
    assertEquals(epoch("2005-01-20T12:30:00Z"), parse("2005-020T12:30"));
    assertEquals(epoch("2014-05-07T00:28:00Z"), parse("2014-05-07 00:28:00"));
    assertEquals(epoch("2014-05-06T22:28:00Z"), parse("2014-05-07T00:28:00+02:00"));
    assertEquals(epoch("2014-05-07T00:28:00Z"), parse("2014-05-07T00:28:00.250Z"));
  }

  @Test
  void fallsBackToWallClockForInvalidTime() {
    assertEquals(CLOCK_SECONDS, parse("soon"));
    assertEquals(CLOCK_SECONDS, parse("2014-05-07T25:00"));
  }

  private static long parse(String given) {
    return EffectiveTime.of(new Element("cib"), given, CLOCK_SECONDS).epochSeconds();
  }

  private static long epoch(String instant) {
    return Instant.parse(instant).getEpochSecond();
  }
}
