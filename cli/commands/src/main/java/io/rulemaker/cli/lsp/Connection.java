package io.rulemaker.cli.lsp;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.jsonrpc.RemoteEndpoint;
import org.eclipse.lsp4j.jsonrpc.json.MessageJsonHandler;
import org.eclipse.lsp4j.jsonrpc.json.StreamMessageProducer;
import org.eclipse.lsp4j.services.LanguageClient;

/**
 * The connection to an editor. LSP4J's own launcher stops reading a message at its first syntax
 * error, and then mistakes the rest for the next header, so that no later message arrives.
 */
final class Connection extends Launcher.Builder<LanguageClient> {
  private final RemoteEndpoint endpoint;
  private final StreamMessageProducer messages;

  /** Connects the annotated methods of a server to two streams. */
  Connection(Object server, InputStream in, OutputStream out) {
    setLocalService(server).setRemoteInterface(LanguageClient.class).setOutput(out);
    validateMessages(true);
    MessageJsonHandler json = createJsonHandler();
    endpoint = createRemoteEndpoint(json);
    messages =
        new StreamMessageProducer(in, json, endpoint) {
          /** Skips the body of a message without a valid length, which precedes the next header. */
          @Override
          protected void parseHeader(String line, Headers headers) {
            int start = Math.max(line.lastIndexOf(CONTENT_LENGTH_HEADER), 0);
            super.parseHeader(line.substring(start), headers);
          }

          @Override
          protected boolean handleMessage(InputStream input, Headers headers) {
            try {
              byte[] body = input.readNBytes(headers.contentLength);
              return super.handleMessage(new ByteArrayInputStream(body), headers);
            } catch (IOException e) {
              return false; // The editor has gone.
            }
          }
        };
  }

  LanguageClient client() {
    return createProxy(endpoint);
  }

  /** Handles messages on this thread, until the input ends or {@link #close} is called. */
  void listen() {
    messages.listen(wrapMessageConsumer(endpoint));
  }

  void close() {
    messages.close();
  }
}
