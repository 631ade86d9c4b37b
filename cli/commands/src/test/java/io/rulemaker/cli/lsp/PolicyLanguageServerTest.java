package io.rulemaker.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.compiler.PolicyCompilers;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.CodeActionContext;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.SignatureHelp;
import org.eclipse.lsp4j.SignatureHelpParams;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.TextDocumentPositionParams;
import org.eclipse.lsp4j.TextEdit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the protocol, with a server in this process. */
@Timeout(120)
class PolicyLanguageServerTest {
  private static final String POLICY =
      """
      rule "r"\r
      when /* 😀 */ ClusterNode( $n : name, onlin )\r
      then insertLogical( new NodeBan( "a", $n, "" ) ); end
      """;

  private OutputStream toServer;
  private CompletableFuture<Boolean> session;
  private Editor editor;

  @BeforeEach
  void connect() throws IOException {
    Pipe requests = Pipe.open();
    Pipe responses = Pipe.open();
    session =
        CompletableFuture.supplyAsync(
            () ->
                PolicyLanguageServer.serve(
                    Channels.newInputStream(requests.source()),
                    Channels.newOutputStream(responses.sink()),
                    PolicyCompilers.current(),
                    Optional.empty()),
            task -> new Thread(task).start());
    toServer = Channels.newOutputStream(requests.sink());
    editor = new Editor(Channels.newInputStream(responses.source()), toServer);
  }

  @AfterEach
  void disconnect() throws IOException {
    toServer.close();
    session.join();
  }

  /** Opens a saved policy beside a scenario, and returns the position of {@code |} in it. */
  private TextDocumentPositionParams openInProject(Path project, String text) throws IOException {
    Files.writeString(
        project.resolve("scenario.yaml"),
        """
        cluster: |
          node n1 attributes disk=fast
          primitive web ocf:heartbeat:Dummy
        policies: [.]
        steps: [attribute: {node: n1, name: load, value: 1}]
        """);
    String plain = text.replace("|", "");
    String uri = Files.writeString(project.resolve("a.drl"), plain).toUri().toString();
    editor
        .server
        .getTextDocumentService()
        .didOpen(new DidOpenTextDocumentParams(new TextDocumentItem(uri, "drl", 0, plain)));
    int line = (int) text.lines().takeWhile(each -> !each.contains("|")).count();
    int column = text.lines().toList().get(line).indexOf('|');
    return new TextDocumentPositionParams(
        new TextDocumentIdentifier(uri), new Position(line, column));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "Running( resource == \"|\" )!web!n1",
        "Running( resource == \"web\", node in ( \"a\", \"n|!n1!web",
        "NodeAttribute( name == \"|!load!web",
        "ConfiguredResource( agent == \"ocf:|!ocf:heartbeat:Dummy!web",
        "not OperationFailed( operation == \"|!monitor!web",
        "then insertLogical( new NodeBan( String.join( \"a\", \"b\" ), \"|!n1!web",
        "accumulate( Running( $r : resource, node == $n ); $c : |!count!Running",
        "Number() from accumulate( Running( ), co|!count!Running",
        "accumulate( Running( ); $c : count( ); |!$c!count"
      })
  void completesNamesOfTheProjectAndAccumulateFunctions(
      String typed, String offered, String absent, @TempDir Path project) throws IOException {
    var at = openInProject(project, "rule \"r\"\nwhen\n" + typed);

    var items =
        editor
            .server
            .getTextDocumentService()
            .completion(new CompletionParams(at.getTextDocument(), at.getPosition()));

    List<String> labels = items.join().getLeft().stream().map(CompletionItem::getLabel).toList();
    assertTrue(labels.contains(offered) && !labels.contains(absent), labels::toString);
  }

  @Test
  @Timeout(60)
  void warnsAboutNameThatResemblesOneInTheProject(@TempDir Path project) throws Exception {
    var at =
        openInProject(
            project, POLICY.replace("onlin", "online ) NodeAttribute( name == \"disks|\""));

    List<String> messages =
        editor.diagnosticsOf(at.getTextDocument().getUri()).stream()
            .map(Diagnostic::toString)
            .toList();

    assertTrue(messages.toString().contains("did you mean 'disk'"), messages::toString);
  }

  @Test
  void showsTheSignatureOfAConclusion(@TempDir Path project) throws IOException {
    var at = openInProject(project, "rule \"r\" when then insertLogical( new NodeBan( \"a,b\", |");

    SignatureHelp help =
        editor
            .server
            .getTextDocumentService()
            .signatureHelp(new SignatureHelpParams(at.getTextDocument(), at.getPosition()))
            .join();

    var signature = help.getSignatures().get(help.getActiveSignature());
    assertTrue(signature.getLabel().startsWith("NodeBan( String resource, "), signature::getLabel);
    assertEquals(
        "String node",
        signature.getParameters().get(help.getActiveParameter()).getLabel().getLeft());
  }

  @Test
  void goesToTheBuiltInRuleThatAnOverrideNames(@TempDir Path project) throws IOException {
    String header =
        "rule \"" + BuiltInTexts.rules(BuiltInTexts.all().values().iterator().next()).get(0).name();
    var at = openInProject(project, header + "|\" enabled false when then end");

    Location found =
        editor
            .server
            .getTextDocumentService()
            .definition(new DefinitionParams(at.getTextDocument(), at.getPosition()))
            .join()
            .getLeft()
            .get(0);

    List<String> lines = Files.readAllLines(Path.of(URI.create(found.getUri())));
    assertTrue(lines.get(found.getRange().getStart().getLine()).startsWith(header));
  }

  @Test
  void reportsMisspelledWordAndOffersItsFix() throws Exception {
    Diagnostic error = editor.type(POLICY).get(0);
    var params =
        new CodeActionParams(Editor.FILE, error.getRange(), new CodeActionContext(List.of(error)));

    var fixes = editor.server.getTextDocumentService().codeAction(params).join();

    assertEquals(DiagnosticSeverity.Error, error.getSeverity());
    assertEquals(
        Map.of(Editor.FILE.getUri(), List.of(new TextEdit(Document.range(1, 38, 43), "online"))),
        fixes.get(0).getRight().getEdit().getChanges());
    assertEquals(List.of(), editor.type(POLICY.replace("onlin", "online")));
  }

  @Test
  void errorOfCompilerFollowsResultOfChecker() throws Exception {
    String policy = POLICY.replace("onlin", "name.getClass().getName() == \"\"");

    assertEquals(List.of(), editor.type(policy));

    assertEquals(1, editor.nextDiagnostics().get(0).getRange().getStart().getLine());
  }

  @Test
  void survivesMalformedMessages() throws Exception {
    toServer.write("Content-Length: many\r\n\r\n".getBytes(StandardCharsets.UTF_8));
    for (String body :
        List.of(
            "{",
            "[]",
            "null",
            "[".repeat(20_000),
            "{\"id\": 90, \"method\": \"unknown\"}",
            "{\"id\": 91, \"method\": \"textDocument/hover\"}",
            "{\"id\": 92, \"method\": \"textDocument/completion\", \"params\": {\"position\": 3}}",
            "{\"method\": \"textDocument/didOpen\", \"params\": {\"textDocument\": {}}}")) {
      String message = "Content-Length: " + body.length() + "\r\n\r\n" + body;
      toServer.write(message.getBytes(StandardCharsets.UTF_8));
    }

    assertEquals(1, editor.type("\0\r\uD83D").size());
    assertEquals(List.of(), editor.complete(new Position(99, 99)));
    assertEquals(1, editor.type(POLICY).size());
  }

  @Test
  @Timeout(20)
  void findsNextMessageAfterOneWithoutLength() throws Exception {
    toServer.write("Content-Type: text\r\n\r\n{}".getBytes(StandardCharsets.UTF_8));

    assertEquals(1, editor.type(POLICY).size());
  }

  @Test
  void exitAfterShutdownEndsTheSessionCleanly() {
    editor.server.shutdown().join();
    editor.server.exit();

    assertTrue(session.join());
  }
}
