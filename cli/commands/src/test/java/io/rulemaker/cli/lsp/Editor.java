package io.rulemaker.cli.lsp;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.jsonrpc.services.JsonNotification;
import org.eclipse.lsp4j.services.LanguageServer;

/** A client of the language server that edits one document. */
public final class Editor {
  static final TextDocumentIdentifier FILE = new TextDocumentIdentifier("file:///site.drl");

  final LanguageServer server;
  private final BlockingQueue<PublishDiagnosticsParams> published = new LinkedBlockingQueue<>();
  private int version;

  Editor(InputStream in, OutputStream out) {
    Launcher<LanguageServer> launcher =
        Launcher.createLauncher(this, LanguageServer.class, in, out);
    launcher.startListening();
    server = launcher.getRemoteProxy();
    InitializeParams params = new InitializeParams();
    params.setCapabilities(new ClientCapabilities());
    server.initialize(params).join();
    server
        .getTextDocumentService()
        .didOpen(new DidOpenTextDocumentParams(new TextDocumentItem(FILE.getUri(), "drl", 0, "")));
  }

  @JsonNotification("textDocument/publishDiagnostics")
  public void publishDiagnostics(PublishDiagnosticsParams diagnostics) {
    published.add(diagnostics);
  }

  /** Replaces the text, and returns its first diagnostics. */
  List<Diagnostic> type(String text) throws InterruptedException {
    server
        .getTextDocumentService()
        .didChange(
            new DidChangeTextDocumentParams(
                new VersionedTextDocumentIdentifier(FILE.getUri(), ++version),
                List.of(new TextDocumentContentChangeEvent(text))));
    return nextDiagnostics();
  }

  /** Waits for further diagnostics of the current text. */
  List<Diagnostic> nextDiagnostics() throws InterruptedException {
    PublishDiagnosticsParams next = published.take();
    return next.getVersion() == version ? next.getDiagnostics() : nextDiagnostics();
  }

  /** Waits for the diagnostics of another document. */
  List<Diagnostic> diagnosticsOf(String uri) throws InterruptedException {
    PublishDiagnosticsParams next = published.take();
    return next.getUri().equals(uri) ? next.getDiagnostics() : diagnosticsOf(uri);
  }

  List<String> complete(Position position) {
    var items = server.getTextDocumentService().completion(new CompletionParams(FILE, position));
    return items.join().getLeft().stream().map(CompletionItem::getLabel).toList();
  }

  /** Returns the files of the library. */
  static List<Path> libraryPolicies() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("../../docs/library"))) {
      return files.filter(file -> file.toString().endsWith(".drl")).sorted().toList();
    }
  }
}
