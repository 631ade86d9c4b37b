package io.rulemaker.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.change.PreviewOutdatedException;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests confirmations and undo while another operator changes the cluster. */
class TwoOperatorsTest {
  private final FakeCluster cluster = new FakeCluster();
  private final Admin admin = new Admin(cluster, Caller.local());

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    String text =
        """
        node n1
        node n2
        property stonith-enabled=false
        primitive web ocf:heartbeat:Dummy op monitor interval=5s
        location home web 100: n1
        """;
    cluster.carriesOut = true;
    cluster.begin(Files.writeString(directory.resolve("c.crm"), text), List.of("n1", "n2"));
  }

  private static Change standby(String node) {
    return NodeChanges.standby(List.of(node), false);
  }

  private static Change set(String name, String value) {
    return ConfigurationChanges.setProperties(Map.of(name, value));
  }

  private ChangeResult apply(Change change) {
    return admin.apply(change, ChangeOptions.DEFAULT);
  }

  private String preview(Change change) {
    return admin.apply(change, ChangeOptions.DEFAULT.withDryRun(true)).previewId();
  }

  private ChangeResult confirm(Change change, String previewId) {
    return admin.applyConfirmed(change, previewId, ChangeOptions.DEFAULT, ChangeListener.NONE);
  }

  private void applyDuringNextCommit(Change change) {
    cluster.meanwhile =
        () -> {
          cluster.meanwhile = () -> {};
          apply(change);
        };
  }

  private ChangeResult assertOutdated(Change change, String previewId) {
    return assertThrows(PreviewOutdatedException.class, () -> confirm(change, previewId)).preview();
  }

  @Test
  void previewListsACanceledMonitorOnce() {
    ChangeResult preview =
        admin.apply(set("maintenance-mode", "true"), ChangeOptions.DEFAULT.withDryRun(true));

    assertEquals(List.of("Cancel     web ( n1 ) monitor every 5s"), preview.prediction().actions());
  }

  @Test
  void confirmedMoveNeverBecomesAStop() {
    String move = preview(standby("n1"));
    apply(standby("n2"));
    String before = cluster.text();

    ChangeResult again = assertOutdated(standby("n1"), move);

    assertEquals(before, cluster.text());
    assertEquals("stops", again.prediction().effects().get(0).change());
    assertTrue(confirm(standby("n1"), again.previewId()).changed());
  }

  @Test
  void noticesChangeBetweenTheCheckAndTheCommit() {
    String move = preview(standby("n1"));
    applyDuringNextCommit(standby("n2"));

    assertOutdated(standby("n1"), move);

    assertTrue(Cibs.observe(cluster.cib).resource("web").seen.active());
  }

  @Test
  void confirmedFencingNeverBecomesAnOutage() {
    Change fence = FencingChanges.fence("n1", null);
    String move = preview(fence);
    apply(standby("n2"));
    cluster.receivedCommands.clear();

    assertOutdated(fence, move);

    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void unrelatedChangesDoNotGetInTheWay() {
    String move = preview(standby("n1"));
    apply(set("batch-limit", "7"));
    applyDuringNextCommit(set("migration-limit", "3"));

    assertTrue(confirm(standby("n1"), move).changed());

    assertEquals("3", Cibs.properties(cluster.cib).get("migration-limit"));
  }

  @Test
  void confirmedUndoDoesNotRevertALaterChange() {
    apply(set("batch-limit", "1"));
    apply(set("batch-limit", "7"));
    String undo = preview(ConfigurationChanges.undo(null));
    apply(set("migration-limit", "3"));

    assertOutdated(ConfigurationChanges.undo(null), undo);
  }

  @Test
  void undoRevertsOneChangeUnlessALaterOneConflicts() {
    apply(set("batch-limit", "1"));
    String first = apply(set("node-action-limit", "4")).undo().change();
    String second = apply(set("migration-limit", "3")).undo().change();
    apply(set("migration-limit", "5"));

    apply(ConfigurationChanges.undo(null, first));
    AdminException conflict =
        assertThrows(AdminException.class, () -> apply(ConfigurationChanges.undo(null, second)));

    assertEquals(AdminException.Kind.OUTDATED, conflict.kind());
    assertFalse(Cibs.properties(cluster.cib).containsKey("node-action-limit"));
    assertEquals("5", Cibs.properties(cluster.cib).get("migration-limit"));
  }

  private String define(String statement) {
    return apply(ConfigurationChanges.define(List.of(statement.split(" ")))).undo().change();
  }

  private void assertUndoConflicts(String change, String element) {
    String before = cluster.text();
    AdminException conflict =
        assertThrows(AdminException.class, () -> apply(ConfigurationChanges.undo(null, change)));

    String message = conflict.getMessage();
    assertEquals(AdminException.Kind.OUTDATED, conflict.kind(), message);
    assertTrue(message.contains("a later change") && message.contains(element), message);
    assertFalse(message.contains("--force"), message);
    assertEquals(before, cluster.text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"location le1 e1 50: n1", "tag le1 e1", "order le1 Mandatory: ( web e1 )"})
  void undoOfCreationConflictsWithLaterReference(String statement) {
    apply(set("batch-limit", "1")); // The initial version is not stored.
    String creation = define("primitive e1 ocf:heartbeat:Dummy");
    String reference = define(statement);

    assertUndoConflicts(creation, "id=\"le1\"");

    apply(ConfigurationChanges.undo(null, reference));
    apply(ConfigurationChanges.undo(null, creation));
    assertEquals(1, Cibs.configuration(cluster.cib).descendants("primitive").size());
  }

  @Test
  void undoOfDeletionConflictsWithLaterDeletionOfItsResource() {
    apply(set("batch-limit", "1")); // The initial version is not stored.
    String deletion = apply(ConfigurationChanges.delete(List.of("home"))).undo().change();
    apply(ConfigurationChanges.delete(List.of("web")));

    assertUndoConflicts(deletion, "<primitive id=\"web\">");
  }

  @Test
  void changeOfSeveralVersionsOffersNoUndoOfTheFirst() {
    assertNull(apply(ResourceChanges.restart("web", null)).undo().change());
  }

  @Test
  void previewConfirmsNoOtherRequestWithTheSameEffect() {
    assertOutdated(set("cluster-delay", "90s"), preview(set("batch-limit", "5")));
  }

  @Test
  void previewOfMoveSaysThatItsTargetCannotRunIt() {
    apply(standby("n2"));
    Change move = ResourceChanges.move("web", "n2", "PT1H", false);

    ChangeResult preview = admin.apply(move, ChangeOptions.DEFAULT.withDryRun(true));

    assertTrue(preview.warnings().toString().contains("n2 is in standby"), preview::toString);
  }
}
