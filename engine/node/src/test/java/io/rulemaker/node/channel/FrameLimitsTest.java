package io.rulemaker.node.channel;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.membership.Reply;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the largest commands and replies. */
@Timeout(60)
class FrameLimitsTest {
  @ParameterizedTest
  @EnumSource(names = {"COMMAND", "MESSAGE"})
  void acceptsAFrameAtTheLimitAndNamesTheLimitBeyondIt(Limit limit) throws ProtocolException {
    FrameBuffer frames = new FrameBuffer(limit);
    byte[] chunk = new byte[1 << 20];
    for (int size = 0; size < limit.max(); size += chunk.length) {
      frames.append(ByteBuffer.wrap(chunk));
    }
    ProtocolException refusal =
        assertThrows(ProtocolException.class, () -> frames.append(ByteBuffer.allocate(1)));
    assertTrue(refusal.getMessage().contains(limit.subject()), refusal.getMessage());
  }

  @Test
  void decodesACibOfMoreThanTwentyMillionCharacters() throws WireFormat.WireException {
    Element cib = new Element("cib");
    for (int i = 0; i < 400; i++) {
      cib.add("node_state", "n" + i).set("padding", "x".repeat(110_000));
    }
    Reply state = new Reply.State("a", "a", 1, true, List.of(), true, cib, List.of(), List.of());
    WireFormat wire = new WireFormat();
    Envelope read = wire.read(wire.write(new Envelope("a", 1, state))).orElseThrow();
    assertTrue(cib.contentEquals(((Reply.State) read.message()).cib()));
  }
}
