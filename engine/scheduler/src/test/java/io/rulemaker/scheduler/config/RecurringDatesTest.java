package io.rulemaker.scheduler.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecurringDatesTest {
  @ParameterizedTest
  @CsvSource({
    "hours=9-16 weekdays=1-5, UTC, 2026-06-12T17:00Z, 2026-06-15T09:00Z",
    "hours=9-16 minutes=0-59, UTC, 2026-06-12T09:00Z, 2026-06-12T17:00Z",
    "months=2 monthdays=29 seconds=30-, UTC, 2026-06-12T09:00Z, 2028-02-29T00:00:30Z",
    "weeks=53 weekyears=2026, UTC, 2026-12-30T09:00Z, 2027-01-04T00:00Z",
    "hours=2, Asia/Kathmandu, 2026-06-12T00:10+05:45, 2026-06-12T02:00+05:45",
    "hours=2, Europe/Vienna, 2026-03-29T01:30+01:00, 2026-03-30T02:00+02:00",
    "hours=2, Europe/Vienna, 2026-10-25T02:00+02:00, 2026-10-25T03:00+01:00",
    "weekdays=7, Europe/Vienna, 2026-03-29T00:00+01:00, 2026-03-30T00:00+02:00",
    "hours=3, Australia/Lord_Howe, 2020-10-04T01:00+10:30, 2020-10-04T03:00+11:00",
    "seconds=x, UTC, 2026-06-12T09:00Z, 2026-06-12T09:16:40Z"
  })
  void findsTheNextChangeOrTheEndOfTheSearch(
      String fields, ZoneId zone, OffsetDateTime now, OffsetDateTime expected) {
    Element spec = new Element("date_spec");
    for (String field : fields.split(" ", -1)) {
      String[] pair = field.split("=", 2);
      spec.set(pair[0], pair[1]);
    }

    assertEquals(
        expected.toEpochSecond(), RecurringDates.nextChange(spec, now.toEpochSecond(), zone));
  }
}
