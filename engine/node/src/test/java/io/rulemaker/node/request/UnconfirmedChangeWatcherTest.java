package io.rulemaker.node.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.integration.ConsoleSettings.Account;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.config.LocalDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the configurations that a timed rollback submits. */
class UnconfirmedChangeWatcherTest {
  private static final ConsoleSettings REVOKED = new ConsoleSettings(7801, Map.of());
  private static final ConsoleSettings GRANTED =
      REVOKED.withUser("mallory", new Account("operator", "hash"));

  private final Element current = cib(3, REVOKED, true);
  private final List<Element> submitted = new ArrayList<>();

  private long elapsedMs;
  private long wallOffsetMs;
  @TempDir Path directory;

  private UnconfirmedChangeWatcher watcher(long untilMs) throws StoreException {
    FileConfigurationStore store =
        new FileConfigurationStore(new LocalDirectory(directory), warning -> {});
    store.store(new MemberDocument(1, 1, cib(1, GRANTED, false)));
    store.store(new MemberDocument(1, 1, cib(2, GRANTED, true)));
    new UnconfirmedChange("0.1", "0.2", untilMs).writeTo(current);
    return new UnconfirmedChangeWatcher(
        "n1",
        () -> elapsedMs + wallOffsetMs,
        () -> elapsedMs - 77,
        () -> UnconfirmedChange.of(current),
        store,
        this::rejectChanges);
  }

  @ParameterizedTest
  @ValueSource(longs = {-3_600_000, 0, 3_600_000})
  void clockStepDoesNotMoveDeadline(long stepMs) throws StoreException {
    UnconfirmedChangeWatcher watcher = watcher(60_000);
    watcher.check();
    wallOffsetMs = stepMs;

    elapsedMs = 59_999;
    watcher.check();
    assertEquals(0, submitted.size());
    elapsedMs = 60_000;
    watcher.check();
    assertEquals(1, submitted.size());
  }

  @Test
  void revertingLaterChangesDoesNotRestoreRevokedToken() throws StoreException {
    UnconfirmedChangeWatcher watcher = watcher(0);

    watcher.check();
    watcher.check();

    assertEquals(2, submitted.size());
    for (Element configuration : submitted) {
      assertNull(configuration.child("tags"));
      assertEquals(REVOKED, ConsoleSettings.of(configuration));
    }
  }

  private void rejectChanges(Command command, Consumer<Reply> callback) {
    if (command instanceof Command.ChangeConfiguration change) {
      submitted.add(change.configuration());
      callback.accept(new Reply.Refused(Reply.Kind.INVALID, "invalid"));
    } else {
      callback.accept(
          new Reply.State("n1", "n1", 1, true, List.of("n1"), true, current, List.of(), List.of()));
    }
  }

  private static Element cib(int epoch, ConsoleSettings console, boolean changed) {
    Element cib = new Element("cib").set("admin_epoch", "0").set("epoch", "" + epoch);
    Element configuration = cib.getOrCreateChild("configuration");
    console.writeTo(configuration);
    if (changed) {
      configuration.getOrCreateChild("tags");
    }
    return cib;
  }
}
