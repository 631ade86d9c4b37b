package io.rulemaker.analysis.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class TimeParserTest {
  @Test
  void parsesDatesWithAndWithoutTime() {
    assertEquals(epoch("2005-01-20T00:00:00Z"), TimeParser.parse("2005-020"));
    assertEquals(epoch("2005-01-20T12:30:00Z"), TimeParser.parse("2005-020T12:30"));
    assertEquals(epoch("2014-05-07T00:28:00Z"), TimeParser.parse("2014-05-07 00:28:00"));
    assertEquals(epoch("2014-05-06T22:28:00Z"), TimeParser.parse("2014-05-07T00:28:00+02:00"));
  }

  @Test
  void returnsNullForInvalidTime() {
    assertNull(TimeParser.parse("soon"));
    assertNull(TimeParser.parse("2014-05-07T25:00"));
  }

  private static Long epoch(String instant) {
    return Instant.parse(instant).getEpochSecond();
  }
}
