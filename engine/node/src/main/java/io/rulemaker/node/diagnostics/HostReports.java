package io.rulemaker.node.diagnostics;

import io.rulemaker.admin.change.MissingSoftware;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Command.FindMissing;
import io.rulemaker.membership.Command.GetDiagnostics;
import io.rulemaker.membership.Command.GetIncidents;
import io.rulemaker.membership.Command.GetWatchdog;
import io.rulemaker.membership.MemberMessage.ForwardRequest;
import io.rulemaker.membership.MemberMessage.ForwardResponse;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Reply.Kind;
import io.rulemaker.membership.core.ForwardIds;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.node.config.NodeConfig;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Serves this host's watchdog state and its diagnostic report, in chunks that fit into messages,
 * and requests those and the incidents of other hosts. The member state machine is not involved.
 * Thread-safe.
 */
public final class HostReports {
  private static final int CHUNK_BYTES = 256 << 10;

  /**
   * The first ID for report requests. It is above the IDs of the member's own requests, so the two
   * never collide.
   */
  private static final long FIRST_REQUEST_ID = ForwardIds.LIMIT;

  private static final long TIMEOUT_MS = 45_000;
  private static final long SHORT_TIMEOUT_MS = 3_000;

  private final String node;
  private final Predicate<String> isMember;
  private final Path directory;
  private final HostReport.Source source;
  private final Supplier<Reply> watchdog;
  private final TaskTimer timers;
  private final ClusterLink link;
  private final Executor reader =
      new FixedPool(1, task -> ThreadPriority.computeThread(task, "report"));
  private final AtomicLong lastRequestId = new AtomicLong(FIRST_REQUEST_ID);
  private final Map<Pending, Consumer<Reply>> callbacks = new ConcurrentHashMap<>();

  private volatile Function<GetIncidents, Reply> incidents =
      request -> new Reply.Refused(Kind.NO_LEADER, "the node service is starting");

  /** A request to another host. Only that host may answer it. */
  private record Pending(String node, long id) {}

  /**
   * Creates the report service. {@code isMember} restricts remote requests for this host's report
   * to members.
   */
  public HostReports(
      NodeConfig config,
      Predicate<String> isMember,
      HostReport.Source source,
      Supplier<Reply> watchdog,
      TaskTimer timers,
      ClusterLink link) {
    this.node = config.node();
    this.isMember = isMember;
    this.directory = config.data().resolve("report");
    this.source = source;
    this.watchdog = watchdog;
    this.timers = timers;
    this.link = link;
  }

  /**
   * Handles a client's {@link GetDiagnostics}, {@link GetWatchdog} or {@link FindMissing} request,
   * forwarding it if the target is another host.
   */
  public void ask(String target, Command request, Consumer<Reply> callback) {
    if (target.equals(node)) {
      reader.execute(() -> callback.accept(answer(request)));
      return;
    }
    forward(
        target, request, request instanceof FindMissing ? SHORT_TIMEOUT_MS : TIMEOUT_MS, callback);
  }

  /** Sets what answers the other members' requests for incidents. */
  public void serveIncidents(Function<GetIncidents, Reply> source) {
    incidents = source;
  }

  /** Requests the incidents that another member has recorded. A client waits for the reply. */
  public CompletableFuture<Reply> incidentsOf(String member, GetIncidents request) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    forward(member, request, SHORT_TIMEOUT_MS, reply::complete);
    return reply;
  }

  private void forward(String target, Command request, long timeoutMs, Consumer<Reply> callback) {
    long id = lastRequestId.incrementAndGet();
    Pending pending = new Pending(target, id);
    callbacks.put(pending, callback);
    Reply timeout = new Reply.Refused(Kind.NO_LEADER, target + " did not respond");
    timers.after(timeoutMs, () -> complete(pending, timeout));
    link.send(target, new ForwardRequest(id, request));
  }

  /** Handles a report request or response from another host; returns false for other messages. */
  public boolean handle(String sender, Message message) {
    if (message instanceof ForwardRequest forwarded
        && (forwarded.command() instanceof GetDiagnostics
            || forwarded.command() instanceof GetIncidents
            || forwarded.command() instanceof FindMissing
            || forwarded.command() instanceof GetWatchdog)) {
      if (isMember.test(sender)) {
        reader.execute(
            () ->
                link.send(
                    sender, new ForwardResponse(forwarded.id(), answer(forwarded.command()))));
      }
      return true;
    }
    if (message instanceof ForwardResponse response && response.id() > FIRST_REQUEST_ID) {
      complete(new Pending(sender, response.id()), response.reply());
      return true;
    }
    return false;
  }

  private void complete(Pending pending, Reply reply) {
    Consumer<Reply> client = callbacks.remove(pending);
    if (client != null) {
      client.accept(reply);
    }
  }

  private Reply answer(Command request) {
    if (request instanceof FindMissing software) {
      return MemberClient.answer(request, () -> MissingSoftware.onThisMachine(software));
    }
    if (request instanceof GetIncidents history) {
      return MemberClient.answer(request, () -> incidents.apply(history));
    }
    return MemberClient.answer(
        request, () -> request instanceof GetDiagnostics report ? chunk(report) : watchdog.get());
  }

  private Reply chunk(GetDiagnostics request) {
    Path archive =
        directory.resolve("report-" + request.fromMs() + "-" + request.toMs() + ".tar.gz");
    try {
      if (request.offset() == 0) {
        if (Files.isDirectory(directory)) {
          PrivateFiles.delete(directory); // Remove the leftovers of an incomplete download.
        }
        Files.createDirectory(directory, PrivateFiles.DIRECTORY_PERMISSIONS);
        source.write(archive, request.fromMs(), request.toMs());
      }
      try (RandomAccessFile file = new RandomAccessFile(archive.toFile(), "r")) {
        long remaining = Math.max(0, file.length() - request.offset());
        byte[] bytes = new byte[(int) Math.min(CHUNK_BYTES, remaining)];
        file.seek(request.offset());
        file.readFully(bytes);
        boolean last = remaining <= bytes.length;
        if (last) {
          PrivateFiles.delete(directory);
        }
        return new Reply.Chunk(Base64.getEncoder().encodeToString(bytes), last);
      }
    } catch (IOException e) {
      return new Reply.Refused(Kind.INVALID, "cannot collect the report from '" + node + "': " + e);
    }
  }
}
