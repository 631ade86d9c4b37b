package io.rulemaker.cli.lsp;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.check.Cursor;
import io.rulemaker.rules.compiler.PolicyCompiler;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionOptions;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializeResult;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.MarkupContent;
import org.eclipse.lsp4j.MarkupKind;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.MessageType;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.ServerInfo;
import org.eclipse.lsp4j.SignatureHelp;
import org.eclipse.lsp4j.SignatureHelpOptions;
import org.eclipse.lsp4j.SignatureHelpParams;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.TextDocumentSyncOptions;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.WorkspaceEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.jsonrpc.services.JsonNotification;
import org.eclipse.lsp4j.jsonrpc.services.JsonRequest;

/**
 * Serves one editor with the Language Server Protocol. LSP4J calls the annotated methods, and
 * answers unknown or malformed requests with an error.
 */
public final class PolicyLanguageServer {
  private final Completions completions = new Completions();
  private final Connection connection;
  private final OpenPolicies policies;
  private final ProjectClusters clusters;
  private final BuiltInFiles builtInFiles = new BuiltInFiles();
  private boolean shutDown;

  private PolicyLanguageServer(
      InputStream in, OutputStream out, PolicyCompiler compiler, Optional<Path> cluster) {
    connection = new Connection(this, in, out);
    clusters =
        new ProjectClusters(
            cluster,
            problem ->
                connection.client().showMessage(new MessageParams(MessageType.Warning, problem)));
    policies = new OpenPolicies(compiler, connection.client(), clusters);
  }

  /**
   * Serves an editor until it sends {@code exit} or closes the input.
   *
   * @param compiler compiles the text in the editor, which can run code, so it must be confined
   * @param cluster the file with the names that policies use; empty to take those of scenarios
   * @return whether the editor requested a shutdown first, as the protocol requires
   */
  public static boolean serve(
      InputStream in, OutputStream out, PolicyCompiler compiler, Optional<Path> cluster) {
    PolicyLanguageServer server = new PolicyLanguageServer(in, out, compiler, cluster);
    try (server.policies;
        server.builtInFiles) {
      server.connection.listen();
      return server.shutDown;
    }
  }

  /** Announces the supported features. */
  @JsonRequest
  public CompletableFuture<InitializeResult> initialize(InitializeParams ignored) {
    TextDocumentSyncOptions sync = new TextDocumentSyncOptions();
    sync.setOpenClose(true);
    sync.setChange(TextDocumentSyncKind.Full);
    ServerCapabilities features = new ServerCapabilities();
    features.setTextDocumentSync(sync);
    features.setCompletionProvider(new CompletionOptions(false, List.of(".", "\"", "$")));
    features.setHoverProvider(true);
    features.setSignatureHelpProvider(new SignatureHelpOptions(List.of("(", ",")));
    features.setDefinitionProvider(true);
    features.setCodeActionProvider(true);
    return completedFuture(new InitializeResult(features, new ServerInfo("rulemaker")));
  }

  /** Needs no action, but LSP4J would log an unhandled notification. */
  @JsonNotification
  public void initialized(Object ignored) {}

  @JsonRequest
  public CompletableFuture<Object> shutdown() {
    shutDown = true;
    return completedFuture(null);
  }

  @JsonNotification
  public void exit() {
    connection.close();
  }

  @JsonNotification("textDocument/didOpen")
  public void didOpen(DidOpenTextDocumentParams params) {
    TextDocumentItem item = params.getTextDocument();
    if (!builtInFiles.contains(item.getUri())) {
      policies.update(new Document(item.getUri(), item.getVersion(), item.getText()));
    }
  }

  /** Accepts a change, which contains the whole text. */
  @JsonNotification("textDocument/didChange")
  public void didChange(DidChangeTextDocumentParams params) {
    var id = params.getTextDocument();
    for (TextDocumentContentChangeEvent change : params.getContentChanges()) {
      policies.update(new Document(id.getUri(), id.getVersion(), change.getText()));
    }
  }

  @JsonNotification("textDocument/didClose")
  public void didClose(DidCloseTextDocumentParams params) {
    policies.remove(params.getTextDocument().getUri());
  }

  /** Lists all words that fit at a position. The editor filters them by what has been typed. */
  @JsonRequest("textDocument/completion")
  public CompletableFuture<List<CompletionItem>> completion(CompletionParams params) {
    Document document = policies.get(params.getTextDocument().getUri());
    int offset = document.offset(params.getPosition());
    Cursor cursor = Cursor.at(document.text, offset);
    Range typed = document.range(params.getPosition(), cursor.start(), offset);
    return completedFuture(
        completions
            .at(cursor, document.text, () -> clusters.namesFor(document.uri))
            .map(word -> item(word, typed))
            .toList());
  }

  private static CompletionItem item(Completions.Word word, Range typed) {
    CompletionItem item = new CompletionItem(word.label());
    item.setKind(word.kind());
    item.setDetail(word.detail());
    item.setDocumentation(new MarkupContent(MarkupKind.MARKDOWN, word.documentation()));
    item.setTextEdit(Either.forLeft(new TextEdit(typed, word.label())));
    return item;
  }

  /** Returns the documentation of the word at a position, or null. */
  @JsonRequest("textDocument/hover")
  public CompletableFuture<Hover> hover(HoverParams params) {
    Document document = policies.get(params.getTextDocument().getUri());
    Cursor cursor = Cursor.at(document.text, document.offset(params.getPosition()));
    Range range = document.range(params.getPosition(), cursor.start(), cursor.end());
    return completedFuture(
        completions
            .describe(cursor, document.text)
            .map(
                word ->
                    new Hover(new MarkupContent(MarkupKind.MARKDOWN, word.documentation()), range))
            .orElse(null));
  }

  /** Returns the parameters of the conclusion around a position, or null. */
  @JsonRequest("textDocument/signatureHelp")
  public CompletableFuture<SignatureHelp> signatureHelp(SignatureHelpParams params) {
    Document document = policies.get(params.getTextDocument().getUri());
    Cursor cursor = Cursor.at(document.text, document.offset(params.getPosition()));
    return completedFuture(cursor.call().map(Signatures::of).orElse(null));
  }

  /** Returns the built-in rule that the rule name at a position overrides. */
  @JsonRequest("textDocument/definition")
  public CompletableFuture<List<Location>> definition(DefinitionParams params) {
    Document document = policies.get(params.getTextDocument().getUri());
    Cursor cursor = Cursor.at(document.text, document.offset(params.getPosition()));
    return completedFuture(
        cursor.place() == Cursor.Place.RULE_NAME
            ? builtInFiles.find(
                document.text.substring(cursor.start(), cursor.end()),
                new PolicySource("", document.text).packageName())
            : List.of());
  }

  /** Offers the suggestions of the diagnostics on the selected lines as quick fixes. */
  @JsonRequest("textDocument/codeAction")
  public CompletableFuture<List<CodeAction>> codeAction(CodeActionParams params) {
    String uri = params.getTextDocument().getUri();
    Range selected = params.getRange();
    return CompletableFuture.supplyAsync(
        () ->
            policies.findings(uri).stream()
                .filter(each -> each.fix() != null)
                .filter(each -> each.range().getStart().getLine() >= selected.getStart().getLine())
                .filter(each -> each.range().getStart().getLine() <= selected.getEnd().getLine())
                .map(each -> quickFix(uri, each))
                .toList(),
        policies.afterChecks());
  }

  private static CodeAction quickFix(String uri, Finding finding) {
    CodeAction action = new CodeAction("Change to '" + finding.fix() + "'");
    action.setKind(CodeActionKind.QuickFix);
    action.setIsPreferred(true);
    action.setDiagnostics(List.of(finding.toDiagnostic()));
    action.setEdit(
        new WorkspaceEdit(Map.of(uri, List.of(new TextEdit(finding.range(), finding.fix())))));
    return action;
  }
}
