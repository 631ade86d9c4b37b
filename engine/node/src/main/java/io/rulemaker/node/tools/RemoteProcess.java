package io.rulemaker.node.tools;

import static io.rulemaker.transport.identity.Bytes.utf8;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.common.TerminalText;
import io.rulemaker.node.channel.LocalSockets;
import io.rulemaker.tools.common.CallingProcess;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * A caller at the other end of a socket. The client accesses files and streams on request, so a
 * tool never does that with the privileges of the service.
 *
 * <p>A frame is a type letter, a 32-bit length and that many bytes, in which NUL separates fields.
 * The client sends a version byte, its command line (A) and environment (V). Then the service
 * sends:
 *
 * <ul>
 *   <li>O or E: print to standard output or standard error
 *   <li>I, R or W: read standard input, read a file or write a file; the client answers with data
 *       (D), or with an error number and its text (F)
 *   <li>K: print the output so far, and keep waiting; the client answers with empty data (D)
 *   <li>X: exit with this code
 *   <li>P: start over in a process of your own
 * </ul>
 *
 * <p>If the connection fails, methods throw {@link UncheckedIOException}, so that a tool does not
 * mistake the failure for a problem with a file.
 */
final class RemoteProcess implements CallingProcess, AutoCloseable {
  private static final int VERSION = 1;
  private static final String SEPARATOR = "\0";
  private static final String ENOENT = "2";
  private static final String EACCES = "13";

  private final DataInputStream in;
  private final DataOutputStream out;
  private final String user;
  private final Semaphore inputBudget;
  private final Map<String, String> environment = new HashMap<>();
  private int reservedBytes;
  private boolean repeatable = true;
  private volatile long confirmedNanos = System.nanoTime();
  private volatile boolean confirmed;

  /** Thrown to abort a call that must be rerun in the caller's own process. */
  static final class OwnProcessRequired extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Thrown to abort a call whose input exceeds the size limit. */
  static final class InputTooLarge extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private record Frame(char type, byte[] content) {
    List<String> fields() {
      return List.of(new String(content, UTF_8).split(SEPARATOR, -1));
    }
  }

  /**
   * Creates a caller. Each received byte holds one permit of the input budget until the caller is
   * closed.
   */
  RemoteProcess(ByteChannel channel, String user, Semaphore inputBudget) {
    this.user = user;
    this.in = new DataInputStream(Channels.newInputStream(channel));
    this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
    this.inputBudget = inputBudget;
  }

  /** Receives the start of a call, and returns the name of the tool followed by its arguments. */
  List<String> receiveCommandLine() {
    try {
      if (in.readUnsignedByte() != VERSION) {
        // Between a package upgrade and the service restart, the client is newer than this service.
        throw new OwnProcessRequired();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<String> words = receive("A").fields();
    for (String assignment : receive("V").fields()) {
      String[] parts = assignment.split("=", 2);
      if (parts.length == 2 && !parts[1].isEmpty()) {
        environment.put(parts[0], parts[1]);
      }
    }
    return words;
  }

  /** Makes the client exit. */
  void exit(int code) {
    close(); // before the caller can make its next call
    send('X', utf8(Integer.toString(code)));
    flush();
  }

  /** Makes the client run the tool in its own process. */
  void startOver() {
    send('P');
    flush();
  }

  @Override
  public Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name));
  }

  @Override
  public byte[] readFile(String path) throws IOException {
    send('R', utf8(requireValid(path)));
    return answer(path);
  }

  @Override
  public byte[] readStandardInput() throws IOException {
    send('I');
    return answer("standard input");
  }

  @Override
  public void writeFile(String path, byte[] content) throws IOException {
    send('W', utf8(requireValid(path) + SEPARATOR), content);
    answer(path);
  }

  @Override
  public void print(String text) {
    send('O', utf8(text));
  }

  @Override
  public void printError(String text) {
    send('E', utf8(TerminalText.printable(text)));
  }

  @Override
  public void confirmWaiting() {
    send('K');
    flush();
    receive("D");
    confirmedNanos = System.nanoTime();
    confirmed = true;
  }

  /** Returns whether {@link #confirmWaiting} has succeeded, so that a change may be in progress. */
  boolean hasConfirmed() {
    return confirmed;
  }

  /** Returns the time since the call began, or since the last {@link #confirmWaiting}. */
  Duration unconfirmedTime() {
    return Duration.ofNanos(System.nanoTime() - confirmedNanos);
  }

  @Override
  public Path requireOwnProcess() {
    if (!repeatable) {
      throw new IllegalStateException("cannot start over after input or output");
    }
    throw new OwnProcessRequired();
  }

  @Override
  public void requireOwnProcessUnlessRoot() {
    if (!user.equals(LocalSockets.ROOT)) {
      requireOwnProcess();
    }
  }

  @Override
  public void close() {
    inputBudget.release(reservedBytes);
    reservedBytes = 0;
  }

  private static String requireValid(String path) throws NoSuchFileException {
    if (path.contains(SEPARATOR)) {
      throw new NoSuchFileException(path);
    }
    return path;
  }

  private byte[] answer(String path) throws IOException {
    flush();
    Frame frame = receive("DF");
    if (frame.type() == 'D') {
      return frame.content();
    }
    String[] error = frame.fields().get(0).split(" ", 2);
    throw switch (error[0]) {
      case ENOENT -> new NoSuchFileException(path);
      case EACCES -> new AccessDeniedException(path);
      default -> new FileSystemException(path, null, error[error.length - 1]);
    };
  }

  private Frame receive(String expectedTypes) {
    try {
      char type = (char) in.readUnsignedByte();
      if (expectedTypes.indexOf(type) < 0) {
        throw new ProtocolException("unexpected frame type " + (int) type);
      }
      int length = in.readInt();
      if (length < 0 || !inputBudget.tryAcquire(length)) {
        throw new InputTooLarge();
      }
      reservedBytes += length;
      byte[] content = in.readNBytes(length);
      if (content.length < length) {
        throw new EOFException("incomplete frame");
      }
      return new Frame(type, content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void send(char type, byte[]... parts) {
    repeatable = false;

    try {
      out.writeByte(type);
      out.writeInt(Stream.of(parts).mapToInt(part -> part.length).sum());
      for (byte[] part : parts) {
        out.write(part);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void flush() {
    try {
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
