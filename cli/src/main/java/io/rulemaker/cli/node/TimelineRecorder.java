package io.rulemaker.cli.node;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cli.channel.AwaitedReply;
import io.rulemaker.engine.cib.CibException;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.cib.SchemaUpgrade;
import io.rulemaker.engine.control.Recording;
import io.rulemaker.engine.history.Incident;
import io.rulemaker.engine.history.Timeline;
import io.rulemaker.engine.history.Timeline.Happening;
import io.rulemaker.engine.history.TimelineBuilder;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.port.Clock;
import io.rulemaker.engine.survive.FailureReport;
import io.rulemaker.engine.survive.Forecast;
import io.rulemaker.engine.survive.RuntimeFacts;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.transport.DaemonThread;
import io.rulemaker.transport.DurableFile;
import io.rulemaker.transport.DurableFile.Access;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the steps of the leader's controller: keeps the timeline of the last day in memory, and a
 * report of each incident on disk. Each member has its own copy, so that the loss of one loses
 * none.
 */
final class TimelineRecorder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TimelineRecorder.class);
  private static final long LOOK_MS = 4_000;
  private static final long ANSWER_MS = 10_000;
  private static final long KEPT_MS = TimeUnit.DAYS.toMillis(1);
  private static final long MOST_KEPT_MS = TimeUnit.DAYS.toMillis(7);
  private static final int MOST_INCIDENTS = 100;
  private static final String NAME = "[0-9TZ:.-]{1,40}";

  private final Path folder;
  private final BiConsumer<Command, Consumer<Reply>> member;
  private final Supplier<PolicySet> policies;
  private final Clock clock;
  private final Listener listener;
  private final TimelineBuilder timeline;
  private final ObjectMapper json = new ObjectMapper();
  private final Thread thread = new DaemonThread(this::run, "chronicle");
  private long epoch;
  private long last;
  private volatile String newest = "";
  private volatile long sinceMs;

  /** The reported incidents that are not over, by id. */
  private final Map<String, Incident> open = new ConcurrentSkipListMap<>();

  /** The cluster before the current incident; it was at rest. */
  private Element calm;

  /** Whether all events are reported; nothing is to do while the cluster is at rest. */
  private boolean told;

  /** Receives what is recorded; must not block. */
  interface Listener {
    /**
     * The leader's controller took a step.
     *
     * @param epoch of the leader
     * @param step its number, the same on all members
     * @param news the events in it that matter to operators
     */
    void happened(long epoch, long step, Recording line, List<Happening> news);

    /** An incident is over; or it is not, but the cluster is at rest. Then it is told again. */
    void ended(Incident incident);
  }

  /**
   * @param folder for the incidents
   * @param detectionMs how long a node is silent before the others notice, in ms
   * @param member gives a command to the member, and takes the consumer of its answer
   */
  TimelineRecorder(
      Path folder,
      long detectionMs,
      BiConsumer<Command, Consumer<Reply>> member,
      Supplier<PolicySet> policies,
      Clock clock,
      Listener listener) {
    this.folder = folder;
    this.member = member;
    this.policies = policies;
    this.clock = clock;
    this.listener = listener;
    this.timeline = new TimelineBuilder(detectionMs);
  }

  void start() {
    thread.start();
  }

  private void run() {
    ThreadPriority.computes();
    try {
      resume();
      while (true) {
        look();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the service ends
    }
  }

  /** Goes on with the incidents that were not over when the service ended. */
  private void resume() {
    List<Path> files = files();
    newest = files.stream().findFirst().map(TimelineRecorder::id).orElse("");
    Reply.Account oldest = null;
    for (Path file : files) {
      try {
        Reply.Account kept = read(file);
        Incident incident = kept.incidents().get(0);
        if (incident.lasts() && incident.toMs() > clock.nowMs() - MOST_KEPT_MS) {
          open.put(incident.id(), incident);
          oldest = kept; // it has what the later ones have
        }
      } catch (IOException e) {
        LOG.error("Incident [{}] cannot be read: {}", file, e.getMessage());
      }
    }
    if (oldest != null) {
      synchronized (timeline) {
        timeline.resume(oldest.timeline());
      }
    }
  }

  private void look() throws InterruptedException {
    try {
      if (!(ask(new Command.Record(epoch, last)) instanceof Reply.Recorded page)) {
        Thread.sleep(LOOK_MS);
        return;
      }
      told &= epoch == page.epoch() && page.lines().isEmpty();
      epoch = page.epoch();
      last = page.last();
      long number = last - page.lines().size();
      if (sinceMs == 0 && !page.lines().isEmpty()) {
        sinceMs = clock.nowMs();
      }
      synchronized (timeline) {
        for (Recording line : page.lines()) {
          listener.happened(epoch, ++number, line, timeline.take(line));
        }
        timeline.forget(forgottenMs());
      }
      if (page.lines().isEmpty()) {
        if (page.settled() && !told) {
          account();
        }
        Thread.sleep(LOOK_MS);
      }
    } catch (IOException | CibException | RuntimeException e) {
      LOG.error("What happened cannot be kept", e);
      Thread.sleep(LOOK_MS);
    }
  }

  /** Returns the time before which nothing is kept; an incident that lasts is kept longer. */
  private long forgottenMs() {
    long nowMs = clock.nowMs();
    long neededMs =
        open.values().stream().mapToLong(Incident::fromMs).min().orElse(nowMs) - Incident.QUIET_MS;
    return Math.max(nowMs - MOST_KEPT_MS, Math.min(nowMs - KEPT_MS, neededMs));
  }

  /** Returns the answer to a command; null if it does not come in time. */
  private Reply ask(Command command) {
    return AwaitedReply.get(answer -> member.accept(command, answer), ANSWER_MS);
  }

  /** Writes reports on incidents, while the cluster is at rest for a while. */
  private void account() throws IOException, CibException {
    Timeline past;
    synchronized (timeline) {
      past = timeline.build();
    }
    Timeline now = past.until(clock.nowMs());
    long quietMs = clock.nowMs() - Incident.QUIET_MS;
    for (Incident incident : unreported(now)) {
      if ((incident.lasts() ? past.toMs() : incident.toMs()) > quietMs) {
        return;
      }
      boolean known = open.containsKey(incident.id());
      Incident whole = known ? incident : incident.withRemedy(remedy(incident));
      keep(new Reply.Account(part(now, whole), List.of(whole)));
      if (whole.lasts()) {
        open.put(whole.id(), whole);
      } else {
        open.remove(whole.id());
      }
      if (!known) {
        newest = whole.id();
      }
      if (!known || !whole.lasts()) {
        listener.ended(whole);
        LOG.warn(
            "Incident {}: {}; 'rulemaker incident show' tells more", whole.id(), whole.account());
      }
    }
    if (past.toMs() <= quietMs && ask(new Command.Query()) instanceof Reply.State state) {
      calm = state.cib();
      told = true;
    }
  }

  /** Returns the incidents that are not on disk as they are now, in their order. */
  private List<Incident> unreported(Timeline now) {
    List<Incident> found = new ArrayList<>();
    for (Incident incident : Incident.in(now)) {
      Incident before = open.get(incident.id());
      if (before != null) {
        found.add(incident.withRemedy(before.remedy()));
      } else if (incident.id().compareTo(newest) > 0) {
        found.add(incident);
      }
    }
    return found;
  }

  /** Returns the timeline of an incident, with what ran before it. */
  private static Timeline part(Timeline whole, Incident incident) {
    return whole.within(incident.fromMs() - Incident.QUIET_MS, incident.toMs());
  }

  private String remedy(Incident incident) throws CibException {
    if (calm == null || incident.subject().isEmpty()) {
      return null;
    }
    Element before = calm.copy();
    SchemaUpgrade.upgrade(before, notice -> {});
    return new FailureReport(before, incident.fromMs() / 1000, policies.get(), RuntimeFacts.UNKNOWN)
        .single(incident.subject())
        .map(Forecast::remedy)
        .orElse(null);
  }

  private void keep(Reply.Account account) throws IOException {
    DurableFile.createDirectories(folder);
    Path file = folder.resolve(account.incidents().get(0).id() + ".json");
    try (DurableFile durable = DurableFile.begin(file, "unfinished", Access.PRESERVED)) {
      durable.write(json.writeValueAsBytes(account)).commit();
    }
    List<Path> all = files();
    for (Path old : all.subList(Math.min(MOST_INCIDENTS, all.size()), all.size())) {
      Files.delete(old);
    }
  }

  /** Returns the reports on disk, the newest first. */
  private List<Path> files() {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".json"))
          .sorted(Comparator.reverseOrder())
          .toList();
    } catch (IOException e) {
      LOG.error("Incidents in [{}] cannot be listed: {}", folder, e.getMessage());
      return List.of();
    }
  }

  private static String id(Path file) {
    return file.getFileName().toString().replace(".json", "");
  }

  private Reply.Account read(Path file) throws IOException {
    return json.readValue(file.toFile(), Reply.Account.class);
  }

  /** Answers a command for the timeline or for incidents. */
  Reply answer(Command.LookBack wish) {
    Timeline now;
    synchronized (timeline) {
      now = timeline.build().until(clock.nowMs());
    }
    List<Incident> current = unreported(now);
    try {
      return wish.incident() == null ? all(now, current) : one(wish.incident(), now, current);
    } catch (IOException e) {
      return new Reply.Refused(Reply.Kind.INVALID, "an incident cannot be read: " + e.getMessage());
    }
  }

  private Reply all(Timeline now, List<Incident> current) throws IOException {
    Map<String, Incident> incidents = new TreeMap<>(Comparator.reverseOrder());
    for (Path file : files()) {
      read(file).incidents().forEach(each -> incidents.put(each.id(), each));
    }
    current.forEach(each -> incidents.put(each.id(), each));
    List<Incident> lastingFirst =
        incidents.values().stream().sorted(Comparator.comparing(each -> !each.lasts())).toList();
    return new Reply.Account(now, lastingFirst, sinceMs);
  }

  private Reply one(String id, Timeline now, List<Incident> current) throws IOException {
    for (Incident incident : current) {
      if (incident.id().equals(id)) {
        return new Reply.Account(part(now, incident), List.of(incident));
      }
    }
    Path file = folder.resolve(id + ".json");
    return id.matches(NAME) && Files.exists(file)
        ? read(file)
        : new Reply.Refused(
            Reply.Kind.INVALID,
            "there is no incident [" + id + "]; 'rulemaker incident list' shows what there is");
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  /** Changes how long a node is silent before the others notice, in ms. */
  void setDetection(long ms) {
    timeline.setDetection(ms);
  }
}
