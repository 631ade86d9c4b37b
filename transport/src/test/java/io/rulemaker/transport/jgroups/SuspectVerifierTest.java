package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.stack.Protocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SuspectVerifierTest {
  private final BlockingQueue<Object> reported = new LinkedBlockingQueue<>();

  private final class Recorder extends Protocol {
    @Override
    public Object up(Event event) {
      return event.getType() == Event.SUSPECT ? reported.add(event.arg()) : super.up(event);
    }
  }

  @Test
  void usesLossDetectionThatWasLoweredAfterStartup(@TempDir Path dir) throws Exception {
    try (JChannel channel = SingleChannel.connect(dir, "verifier", 600_000)) {
      VERIFY_SUSPECT2 verifier = channel.getProtocolStack().findProtocol(VERIFY_SUSPECT2.class);
      verifier.setUpProtocol(new Recorder().setUpProtocol(verifier.getUpProtocol()));
      List<Address> silent = List.of(NodeAddress.of("silent", List.of()));

      JGroupsStack.setLossDetection(channel, 300);
      verifier.up(new Event(Event.SUSPECT, silent));

      // With the initial timeout, the verification would take a minute.
      assertEquals(silent, reported.poll(20, TimeUnit.SECONDS));
    }
  }
}
