package io.rulemaker.cli.adopt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cli.adopt.BoothSite.Held;
import io.rulemaker.cli.adopt.BoothSite.Lease;
import io.rulemaker.cli.adopt.BoothSite.NotHeld;
import io.rulemaker.cli.adopt.BoothSite.Unknown;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers the races and answers that {@code AdoptBoothLabTest} cannot provoke in the real booth. */
class BoothTicketsTest {
  private static final Lease HELD = new Held(Optional.of(Instant.ofEpochSecond(900)));
  private static final String GRANT = "--grant -S expires --attr-value=900 -S owner --attr-value=7";

  private final Element former =
      new Element("ticket_state")
          .set("id", "sales")
          .set("granted", "true")
          .set("owner", "7")
          .set("expires", "600");
  private final Element cib = new Element("cib");
  private final Element current =
      cib.add(new Element("status")).getOrCreateChild("tickets").add("ticket_state", "sales");

  private List<String> changes(Lease... answers) {
    List<String> changes = new ArrayList<>();
    Iterator<Lease> booth = List.of(answers).iterator();
    new BoothTickets(
            () -> cib,
            words -> changes.add(String.join(" ", words).replaceFirst(".* sales ", "")),
            message -> {})
        .copy(former, state -> booth.next());
    return changes;
  }

  @Test
  void grantsWithTheExpiryThatBoothReports() {
    assertEquals(List.of(GRANT), changes(HELD, HELD));
  }

  @Test
  void grantsNothingUnlessBoothConfirms() {
    assertEquals(List.of(), changes(new NotHeld()));
    assertEquals(List.of(), changes(new Unknown("timeout")));
  }

  @Test
  void revokesGrantThatBoothDoesNotConfirmAfterwards() {
    assertEquals(List.of(GRANT, "--revoke"), changes(HELD, new NotHeld()));
    assertEquals(List.of(GRANT, "--revoke"), changes(HELD, new Unknown("timeout")));
  }

  @Test
  void revokesGrantWhoseRevocationWasLost() {
    current.set("granted", "true");
    assertEquals(List.of("--revoke"), changes(new NotHeld()));
  }

  @Test
  void keepsRevocationDuringHandover() {
    current.set("granted", "false");
    assertEquals(List.of(), changes(HELD));
  }

  @Test
  void copiesStandbyAndAttributesOfTicketOfAnotherSite() {
    former.set("granted", "false").set("standby", "true").set("replica", "old");
    current.set("replica", "new");
    assertEquals(List.of("-S standby --attr-value=true"), changes());
  }

  private static Lease parse(String leader) {
    List<String> lines = List.of("ticket: other, leader: NONE", "ticket: sales, leader: " + leader);
    return BoothSite.parse(lines, "sales", "10.0.0.1", Instant.parse("2027-01-08T00:00:00Z"))
        .orElseThrow();
  }

  @Test
  void onlyAnUnexpiredCommittedGrantToThisSiteIsHeld() {
    assertInstanceOf(Held.class, parse("10.0.0.1, expires: 2027-01-10 10:00:00"));
    assertEquals(new Held(Optional.empty()), parse("10.0.0.1 [manual mode]"));
    assertEquals(new NotHeld(), parse("10.0.0.1, expires: 2027-01-06 10:00:00"));
    assertEquals(new NotHeld(), parse("10.0.0.11, expires: 2027-01-10 10:00:00"));
    assertEquals(new NotHeld(), parse("NONE"));
    assertInstanceOf(
        Unknown.class,
        parse("10.0.0.1, expires: 2027-01-10 10:00:00 (commit pending until 2027-01-10 09:00:00)"));
  }

  @Test
  void relayMustPrecedeEveryOtherCrmTicket(@TempDir Path other) throws IOException {
    Files.setPosixFilePermissions(
        Files.createFile(other.resolve("crm_ticket")),
        PosixFilePermissions.fromString("rwx------"));
    assertTrue(BoothRelay.findsRelay("/nonexistent:/usr/local/sbin:" + other));
    assertFalse(BoothRelay.findsRelay(other + ":/usr/local/sbin"));
  }
}
