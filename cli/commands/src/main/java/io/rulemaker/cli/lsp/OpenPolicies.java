package io.rulemaker.cli.lsp;

import io.rulemaker.rules.compiler.PolicyCompiler;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.MessageType;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.services.LanguageClient;

/**
 * The policies that an editor has open, and their diagnostics. The checker examines each change at
 * once. If it finds no error, the compiler follows when the typing pauses, because it takes longer
 * and rejects only a few more policies. Outdated versions are skipped. Thread-safe.
 */
final class OpenPolicies implements AutoCloseable {
  private static final long COMPILE_DELAY_MS = 300;

  private record Checked(Document document, List<Finding> findings) {}

  private final Map<String, Document> documents = new ConcurrentHashMap<>();
  private final Map<String, Checked> published = new ConcurrentHashMap<>();
  private final ScheduledExecutorService checks = Executors.newSingleThreadScheduledExecutor();
  private final ScheduledExecutorService compilations =
      Executors.newSingleThreadScheduledExecutor();
  private final PolicyCompiler compiler;
  private final LanguageClient client;
  private final ProjectClusters clusters;

  OpenPolicies(PolicyCompiler compiler, LanguageClient client, ProjectClusters clusters) {
    this.clusters = clusters;
    this.compiler = compiler;
    this.client = client;
  }

  /** Returns the current version of a document, or an empty one if it is not open. */
  Document get(String uri) {
    return documents.getOrDefault(uri, new Document(uri, 0, ""));
  }

  /** Returns an executor whose tasks run after the pending checks. */
  Executor afterChecks() {
    return checks;
  }

  /** Returns the findings of a document; none if it has changed since it was checked. */
  List<Finding> findings(String uri) {
    Checked last = published.get(uri);
    return last != null && isCurrent(last.document) ? last.findings : List.of();
  }

  void update(Document document) {
    documents.put(document.uri, document);
    checks.execute(
        () -> {
          examine(document, it -> Finding.ofChecker(it, clusters.namesFor(it.uri)));
          if (findings(document.uri).stream()
              .noneMatch(it -> it.severity() == DiagnosticSeverity.Error)) {
            compilations.schedule(
                () ->
                    examine(
                        document,
                        it -> Finding.ofCompiler(it, compiler, clusters.namesFor(it.uri))),
                COMPILE_DELAY_MS,
                TimeUnit.MILLISECONDS);
          }
        });
  }

  synchronized void remove(String uri) {
    documents.remove(uri);
    published.remove(uri);
    client.publishDiagnostics(new PublishDiagnosticsParams(uri, List.of()));
  }

  @SuppressWarnings("ReferenceEquality") // Each version is an object of its own.
  private boolean isCurrent(Document document) {
    return documents.get(document.uri) == document;
  }

  private void examine(Document document, Function<Document, List<Finding>> step) {
    try {
      if (isCurrent(document)) {
        publish(new Checked(document, step.apply(document)));
      }
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      String message = "Cannot check %s: %s".formatted(document.uri, e.getMessage());
      client.showMessage(new MessageParams(MessageType.Error, message));
    }
  }

  private synchronized void publish(Checked result) {
    Document document = result.document;
    if (isCurrent(document)) {
      published.put(document.uri, result);
      client.publishDiagnostics(
          new PublishDiagnosticsParams(
              document.uri,
              result.findings.stream().map(Finding::toDiagnostic).toList(),
              document.version));
    }
  }

  @Override
  public void close() {
    documents.clear();
    checks.shutdownNow();
    compilations.shutdownNow();
  }
}
