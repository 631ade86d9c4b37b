package io.rulemaker.simulator;

import io.rulemaker.controller.port.ConfigurationStore;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.membership.store.StoreDirectory;
import io.rulemaker.scheduler.config.DiskHealth;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The simulated disk of a machine, accessed through the production configuration store. Writes take
 * time and complete in order. A crash loses some of the pending writes.
 */
public final class SimulatedDisk {
  private final TaskTimer time;
  private final RandomChoices random;
  private final Deque<Write> pending = new ArrayDeque<>();
  private final Map<String, byte[]> files = new TreeMap<>();
  private ConfigurationStore store;
  private MemberDocument durable;
  private MemberDocument previous;
  private boolean full;
  private boolean failing;
  private long normalLatencyMs;
  private long extraLatencyMs;
  private boolean busy;
  private boolean wasFaulty;
  private Runnable faultListener = () -> {};

  private record Write(MemberDocument document, Consumer<String> whenDone) {}

  /** Creates a disk that holds the given document, or an empty disk if {@code document} is null. */
  public SimulatedDisk(TaskTimer time, RandomChoices random, MemberDocument document) {
    this.time = time;
    this.random = random;
    replace(document);
  }

  /** Returns the last document written, for use by checkers, or null if there is none. */
  public MemberDocument durable() {
    return durable;
  }

  /** Reads the document from the files, as a starting service does; null if there is none. */
  MemberDocument load() {
    crash();
    store = newStore();
    try {
      return store.load().orElse(null);
    } catch (StoreException e) {
      throw new InvariantViolation("cannot load the stored configuration: " + e.getMessage(), e);
    }
  }

  private ConfigurationStore newStore() {
    return new FileConfigurationStore(
        new Directory(),
        warning -> {
          throw new InvariantViolation("a stored configuration is corrupt: " + warning);
        });
  }

  /** Erases the disk and then writes the given document, unless it is null. */
  public void replace(MemberDocument document) {
    files.clear();
    durable = null;
    store = newStore();
    if (document != null) {
      boolean wasFull = full;
      boolean wasFailing = failing;
      full = false;
      failing = false;
      write(document);
      full = wasFull;
      failing = wasFailing;
    }
  }

  /** Returns the total size of the files. */
  public long usedBytes() {
    return files.values().stream().mapToLong(content -> content.length).sum();
  }

  /** Makes the disk reject all writes, as a read-only file system does, or accept them again. */
  public void setFailing(boolean failing) {
    this.failing = failing;
    notifyIfFaulty();
  }

  /**
   * Fills the disk, or frees space. On a full disk, files can be overwritten and renamed, but not
   * created. Another writer takes the space of deleted files.
   */
  public void setFull(boolean full) {
    this.full = full;
    notifyIfFaulty();
  }

  /** Sets the latency of a write without a fault, in ms. */
  public void setNormalLatency(long ms) {
    normalLatencyMs = ms;
  }

  /** Adds latency to each write, in ms. */
  public void setExtraLatency(long ms) {
    this.extraLatencyMs = ms;
    notifyIfFaulty();
  }

  /** Sets the task to run at each fault. It also runs now if there has been a fault before. */
  void onFault(Runnable listener) {
    faultListener = listener;
    if (wasFaulty) {
      listener.run();
    }
  }

  private void notifyIfFaulty() {
    if (isFaulty()) {
      wasFaulty = true;
      faultListener.run();
    }
  }

  /** Simulates a test write on the timer of the writing process. */
  void testWrite(TaskTimer process, Consumer<String> whenDone) {
    String space = full ? DiskHealth.FULL : null;
    process.after(
        normalLatencyMs + extraLatencyMs,
        () -> whenDone.accept(failing ? "input/output error" : space));
  }

  /** Returns whether writes fail or are delayed. */
  boolean isFaulty() {
    return full || failing || extraLatencyMs > 0;
  }

  /**
   * Starts a write. {@code whenDone} receives null once the document is durable, or an error
   * message if the write fails.
   */
  public void store(MemberDocument document, Consumer<String> whenDone) {
    pending.add(new Write(document, whenDone));
    next();
  }

  private void next() {
    if (busy || pending.isEmpty()) {
      return;
    }
    busy = true;
    Write write = pending.peek();
    time.after(
        random.skewedLow(1, 30) + normalLatencyMs + extraLatencyMs,
        () -> {
          if (pending.peek() != write) {
            return; // A crash has discarded this write in the meantime.
          }
          pending.poll();
          busy = false;
          write.whenDone().accept(write(write.document()));
          next();
        });
  }

  /** Writes a document. Returns null on success, or an error message. */
  private String write(MemberDocument document) {
    try {
      store.store(document);
      previous = durable;
      durable = document;
      return null;
    } catch (StoreException e) {
      return e.getMessage();
    }
  }

  /**
   * Simulates a crash: a random number of the oldest pending writes complete, and the rest are
   * lost.
   */
  public void crash() {
    for (int completed = random.between(0, pending.size()); completed > 0; completed--) {
      write(pending.poll().document());
    }
    pending.clear();
    busy = false;
  }

  private final class Directory implements StoreDirectory {
    @Override
    public List<String> list() {
      return List.copyOf(files.keySet());
    }

    @Override
    public byte[] read(String name) {
      return files.get(name);
    }

    @Override
    public long size(String name) {
      return files.containsKey(name) ? files.get(name).length : 0;
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
      requireWorking();
      if (full) {
        throw new IOException("no space left on device");
      }
      files.put(name, content);
    }

    @Override
    public void overwrite(String name, byte[] content) throws IOException {
      requireWorking();
      if (content.length != size(name)) {
        throw new InvariantViolation("overwriting '" + name + "' changes its size");
      }
      files.put(name, content);
    }

    @Override
    public void rename(String name, String newName) throws IOException {
      requireWorking();
      files.put(newName, files.remove(name));
    }

    @Override
    public void delete(String name) throws IOException {
      requireWorking();
      files.remove(name);
    }

    private void requireWorking() throws IOException {
      if (failing) {
        throw new IOException("input/output error");
      }
    }

    @Override
    public String toString() {
      return "cib";
    }
  }

  /** Returns the document that the last write replaced; null if there is none. */
  public MemberDocument previous() {
    return previous;
  }
}
