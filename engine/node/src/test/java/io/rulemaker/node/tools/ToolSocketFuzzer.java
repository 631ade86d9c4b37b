package io.rulemaker.node.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.rulemaker.admin.Admin;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.tools.Tools;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.LiveCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Fuzzes the tool socket, and the tools that it runs inside the node service. */
class ToolSocketFuzzer {
  private record Cluster(Admin admin, String localNode) implements LiveCluster {}

  /** A client that sends fixed bytes and discards the response. */
  private record Client(ReadableByteChannel input) implements ByteChannel {
    @Override
    public int read(ByteBuffer target) throws IOException {
      return input.read(target);
    }

    @Override
    public int write(ByteBuffer source) {
      int length = source.remaining();
      source.position(source.limit());
      return length;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }

  @FuzzTest(maxDuration = "10m")
  void stream(byte[] data) {
    Client client = new Client(Channels.newChannel(new ByteArrayInputStream(data)));
    try (RemoteProcess process = new RemoteProcess(client, "nobody", new Semaphore(1 << 20))) {
      List<String> words = process.receiveCommandLine();
      if (Tools.names().contains(words.get(0))) {
        Cluster cluster = new Cluster(new Admin(new FakeCluster(), Caller.local()), "n1");
        Tools.run(new Invocation(words.get(0), words.subList(1, words.size()), process, cluster));
      }
    } catch (UncheckedIOException
        | RemoteProcess.InputTooLarge
        | RemoteProcess.OwnProcessRequired ended) {
      // Expected: ToolServer handles these exceptions.
    }
  }

  @FuzzTest(maxDuration = "10m")
  void cibadminPatch(byte[] data) {
    byte[] words = "cibadmin\0--patch\0--xml-pipe".getBytes(UTF_8);
    ByteBuffer frames = ByteBuffer.allocate(16 + words.length + data.length);
    frames.put((byte) 1); // the protocol version
    frames.put((byte) 'A').putInt(words.length).put(words).put((byte) 'V').putInt(0);
    stream(frames.put((byte) 'D').putInt(data.length).put(data).array());
  }
}
