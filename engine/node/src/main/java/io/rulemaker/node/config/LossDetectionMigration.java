package io.rulemaker.node.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.common.yaml.YamlEditor;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.controller.port.ConfigurationStore;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.LossDetection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves {@code loss-detection} from a {@code node.yaml} of release 0.4.0 or earlier to the cluster
 * property. Every leader of those releases stored its own value as that property, so only a
 * configuration that no leader has written yet needs a change.
 */
@NullMarked
public final class LossDetectionMigration {
  private static final Logger LOG = LoggerFactory.getLogger(LossDetectionMigration.class);

  static final String KEY = "loss-detection";

  private LossDetectionMigration() {}

  /** Migrates the file if it has the key. After a failure, which is logged, it keeps the key. */
  public static void run(Path file, NodeConfig config, ConfigurationStore store) {
    try {
      YamlFile yaml = YamlFile.read(file);
      if (!yaml.has("/" + KEY)) {
        return;
      }
      String value = yaml.tree().path(KEY).asText();
      long ms = Durations.interval(value).orElse(0);
      if (!config.role().isExecutor()
          && LossDetection.isValid(ms)
          && ms >= config.bus().minFailureDetectionMs()) {
        storeIfNew(new LossDetection(ms), store);
      }
      removeKey(file);
      LOG.warn(
          "Removed '{}: {}' from {}; only the cluster property '{}' applies",
          KEY,
          value,
          file,
          LossDetection.PROPERTY);
    } catch (IOException
        | YamlException
        | ConfigException
        | StoreException
        | IllegalArgumentException e) {
      LOG.warn(
          "Cannot migrate '{}' in {}; remove the line, and check the cluster property '{}': {}",
          KEY,
          file,
          LossDetection.PROPERTY,
          e.getMessage());
    }
  }

  private static void storeIfNew(LossDetection timeout, ConfigurationStore store)
      throws StoreException {
    MemberDocument stored = store.load().orElse(new MemberDocument(0, 0, null));
    Element cib = Optional.ofNullable(stored.cib()).orElseGet(Member::emptyCib).copy();
    if (stored.writtenIn() > 0
        || LossDetection.configured(ClusterProperties.of(cib, 0)::value).isPresent()) {
      return;
    }
    ConfigurationEdit edit =
        new ConfigurationEdit(cib).property(LossDetection.PROPERTY, timeout.toString());
    cib.getOrCreateChild("configuration").replaceWith(edit.result());
    // This version supersedes the unchanged copies of other members, but no other configuration.
    CibVersion.of(cib).afterStatusChange().writeTo(cib);
    // A member without a configuration may have lost its data, and must not gain a vote.
    boolean recovering = stored.recovering() || stored.cib() == null;
    store.store(new MemberDocument(stored.promised(), 0, cib, recovering));
  }

  private static void removeKey(Path file) throws IOException, YamlException, ConfigException {
    String text = new YamlEditor(Files.readString(file)).remove(KEY).text();
    NodeConfigReader.parse(file, text); // Another value may be an alias of the removed one.
    if (new YamlFile(file.toString(), text).has("/" + KEY)) {
      throw new IOException("the layout of the file is not supported");
    }
    DurableFile.write(file, text.getBytes(UTF_8), Access.PRESERVED);
  }
}
