package io.rulemaker.node.channel;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.rulemaker.cib.Limit;
import io.rulemaker.transport.WireFormat;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/** Fuzzes the commands of the local socket, which HTTPS accepts in the same format. */
class AdminSocketFuzzer {
  private static final WireFormat WIRE = new WireFormat();

  @FuzzTest(maxDuration = "10m")
  void stream(byte[] data) {
    FrameBuffer frames = new FrameBuffer(Limit.COMMAND);
    int half = data.length / 2;
    try {
      frames.append(ByteBuffer.wrap(data, 0, half));
      frames.append(ByteBuffer.wrap(data, half, data.length - half));
      for (byte[] frame = frames.next(); frame != null; frame = frames.next()) {
        WIRE.write(WIRE.readRequest(frame));
      }
    } catch (ProtocolException | WireFormat.WireException rejected) {
      // Expected: the service closes the connection on invalid input.
    }
  }
}
