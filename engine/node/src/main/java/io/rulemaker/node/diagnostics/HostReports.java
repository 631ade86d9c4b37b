package io.rulemaker.node.diagnostics;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.Command.GetDiagnostics;
import io.rulemaker.membership.MemberMessage.ForwardRequest;
import io.rulemaker.membership.MemberMessage.ForwardResponse;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Reply.Kind;
import io.rulemaker.membership.core.ForwardIds;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Serves this host's diagnostic report in chunks that fit into messages, and requests the reports
 * of other hosts. The member state machine is not involved. Thread-safe.
 */
public final class HostReports {
  private static final int PART_BYTES = 256 << 10;

  /** The base for request IDs; higher than any ID that a member assigns to its own requests. */
  private static final long FIRST_REQUEST_ID = ForwardIds.LIMIT;

  private static final long TIMEOUT_MS = 45_000;

  private final String node;
  private final Predicate<String> members;
  private final Path directory;
  private final Maker maker;
  private final TaskTimer timers;
  private final BiConsumer<String, Message> link;
  private final AtomicLong numbers = new AtomicLong(FIRST_REQUEST_ID);
  private final Map<Long, Consumer<Reply>> waiting = new ConcurrentHashMap<>();

  /** Creates this host's report archive. */
  public interface Maker {
    /** Writes the archive to a new file. */
    void write(Path archive, long fromMs, long toMs) throws IOException;
  }

  /**
   * Creates the report service.
   *
   * @param members tests whether a sender is a member; only members may request this host's report
   * @param directory the directory that holds an archive until it has been sent
   */
  public HostReports(
      String node,
      Predicate<String> members,
      Path directory,
      Maker maker,
      TaskTimer timers,
      BiConsumer<String, Message> link) {
    this.node = node;
    this.members = members;
    this.directory = directory;
    this.maker = maker;
    this.timers = timers;
    this.link = link;
  }

  /** Handles a client's request for a report chunk, forwarding it if it is for another host. */
  public void ask(GetDiagnostics request, Consumer<Reply> answer) {
    if (request.node().equals(node)) {
      CompletableFuture.runAsync(() -> answer.accept(part(request)));
      return;
    }
    long number = numbers.incrementAndGet();
    waiting.put(number, answer);
    timers.after(
        TIMEOUT_MS,
        () ->
            answered(
                number, new Reply.Refused(Kind.NO_LEADER, request.node() + " did not respond")));
    link.accept(request.node(), new ForwardRequest(number, request));
  }

  /**
   * Handles a message from another host and returns whether it was a report request or response.
   */
  public boolean took(String sender, Message message) {
    if (message instanceof ForwardRequest question
        && question.command() instanceof GetDiagnostics request) {
      if (members.test(sender)) {
        CompletableFuture.runAsync(
            () -> link.accept(sender, new ForwardResponse(question.id(), part(request))));
      }
      return true;
    }
    return message instanceof ForwardResponse answer
        && answer.id() > FIRST_REQUEST_ID
        && answered(answer.id(), answer.reply());
  }

  private boolean answered(long number, Reply reply) {
    Consumer<Reply> client = waiting.remove(number);
    if (client != null) {
      client.accept(reply);
    }
    return true;
  }

  private synchronized Reply part(GetDiagnostics request) {
    Path archive =
        directory.resolve("report-" + request.fromMs() + "-" + request.toMs() + ".tar.gz");
    try {
      if (request.offset() == 0) {
        if (Files.isDirectory(directory)) {
          PrivateFiles.delete(directory); // left over from a download that was not completed
        }
        Files.createDirectory(directory, PrivateFiles.DIRECTORY_PERMISSIONS);
        maker.write(archive, request.fromMs(), request.toMs());
      }
      try (RandomAccessFile file = new RandomAccessFile(archive.toFile(), "r")) {
        long left = Math.max(0, file.length() - request.offset());
        byte[] bytes = new byte[(int) Math.min(PART_BYTES, left)];
        file.seek(request.offset());
        file.readFully(bytes);
        boolean last = left <= bytes.length;
        if (last) {
          PrivateFiles.delete(directory);
        }
        return new Reply.Chunk(Base64.getEncoder().encodeToString(bytes), last);
      }
    } catch (IOException e) {
      return new Reply.Refused(Kind.INVALID, "cannot collect the report from [" + node + "]: " + e);
    }
  }
}
