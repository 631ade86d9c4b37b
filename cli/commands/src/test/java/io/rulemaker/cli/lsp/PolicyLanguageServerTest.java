package io.rulemaker.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.compiler.PolicyCompilers;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.CodeActionContext;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.TextEdit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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
                    PolicyCompilers.current()),
            task -> new Thread(task).start());
    toServer = Channels.newOutputStream(requests.sink());
    editor = new Editor(Channels.newInputStream(responses.source()), toServer);
  }

  @AfterEach
  void disconnect() throws IOException {
    toServer.close();
    session.join();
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
