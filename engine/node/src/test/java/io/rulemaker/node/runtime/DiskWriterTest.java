package io.rulemaker.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.ConfigurationStore;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that every store request gets a response, and that success is reported only after the
 * write.
 */
@Timeout(60)
class DiskWriterTest {
  private final List<Long> written = new CopyOnWriteArrayList<>();
  private final BlockingQueue<MemberInput> reports = new LinkedBlockingQueue<>();
  private final CountDownLatch diskReady = new CountDownLatch(1);
  private volatile boolean full;

  private final ConfigurationStore store =
      new ConfigurationStore() {
        @Override
        public Optional<MemberDocument> load() {
          return Optional.empty();
        }

        @Override
        public void store(MemberDocument document) throws StoreException {
          try {
            diskReady.await();
          } catch (InterruptedException e) {
            throw new StoreException("interrupted", e);
          }
          if (full) {
            throw new StoreException("no space left", null);
          }
          written.add(document.promised());
        }
      };

  private MemberInput next() throws InterruptedException {
    MemberInput report = reports.poll(30, TimeUnit.SECONDS);
    assertTrue(report != null, "the writer reported no result");
    return report;
  }

  @Test
  void writesOnlyNewestDocumentAndAcknowledgesAllRequests() throws Exception {
    try (DiskWriter writer = new DiskWriter(store, reports::add)) {
      for (long writeId = 1; writeId <= 5; writeId++) {
        writer.store(new MemberOutput.Store(writeId, new MemberDocument(writeId, 0, null)));
      }
      writer.start();
      diskReady.countDown();
      for (long writeId = 1; writeId <= 5; writeId++) {
        assertEquals(new MemberInput.Stored(writeId), next());
      }
      assertEquals(List.of(5L), written);
    }
  }

  @Test
  void storesNextDocumentAfterReportingWriteFailure() throws Exception {
    full = true;
    diskReady.countDown();
    try (DiskWriter writer = new DiskWriter(store, reports::add)) {
      writer.start();
      writer.store(new MemberOutput.Store(7, new MemberDocument(1, 0, null)));
      assertEquals(new MemberInput.StoreFailed(7, "no space left"), next());
      full = false;
      writer.store(new MemberOutput.Store(8, new MemberDocument(2, 0, null)));
      assertEquals(new MemberInput.Stored(8), next());
    }
  }
}
