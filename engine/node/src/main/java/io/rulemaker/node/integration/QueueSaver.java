package io.rulemaker.node.integration;

import io.rulemaker.admin.status.IntegrationReport.Totals;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link QueueFiles} up to date. It blocks on the disk, so it has a lock of its own. */
final class QueueSaver {
  private static final Logger LOG = LoggerFactory.getLogger(QueueSaver.class);

  private final QueueFiles files;
  private final Map<String, Version> saved = new HashMap<>();
  private boolean failing;

  /** What a file contains. The queue is null for a file from before the start of the service. */
  private record Version(@Nullable EventQueue queue, long revision, Totals totals) {}

  QueueSaver(QueueFiles files, Set<String> existing) {
    this.files = files;
    existing.forEach(id -> saved.put(id, new Version(null, 0, Totals.NONE)));
  }

  synchronized boolean hasFiles() {
    return !saved.isEmpty();
  }

  /** Writes the files that are outdated, and deletes those of other integrations. */
  synchronized void save(Map<String, RunningIntegration> running) {
    try {
      for (Map.Entry<String, RunningIntegration> each : running.entrySet()) {
        EventQueue queue = each.getValue().queue();
        Version current = new Version(queue, queue.revision(), each.getValue().results().totals());
        if (!current.equals(saved.get(each.getKey()))) {
          files.write(each.getKey(), new QueueFiles.Content(current.totals(), queue.snapshot()));
          saved.put(each.getKey(), current);
        }
      }
      for (String id : List.copyOf(saved.keySet())) {
        if (!running.containsKey(id)) {
          files.delete(id);
          saved.remove(id);
        }
      }
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.error(
            "Cannot save the queued events of the integrations; a restart of all members would"
                + " lose them: {}",
            e.toString());
      }
      failing = true;
    }
  }
}
