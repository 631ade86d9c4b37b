package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage.ForwardResponse;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Traffic;
import io.rulemaker.transport.MemberChannel.Arrival;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the bytes that the bus carries. */
class BusCodecTest {
  private final List<Message> encoded = new ArrayList<>();
  private final BusCodec codec = new BusCodec("a", (message, bytes) -> encoded.add(message));

  @Test
  void encodesCheckpointOnceForAllFollowers() {
    Recording checkpoint = WireFormatTest.SEGMENT_OF.apply(new Element("cib"));
    for (long id = 1; id <= 3; id++) {
      Reply page = new Reply.Recorded("a", 65, 1, List.of(checkpoint), false, 0);
      byte[] body = codec.prepare(new ForwardResponse(id, page)).bytes();

      ForwardResponse read = (ForwardResponse) decode(body);
      assertEquals(id, read.id());
      assertEquals(1, ((Reply.Recorded) read.reply()).lines().size());
    }
    assertEquals(1, encoded.size());
  }

  @Test
  void preservesEveryMessageAndItsTrafficClass() {
    for (Message message : WireFormatTest.messages().toList()) {
      byte[] body = codec.prepare(message).bytes();

      assertEquals(Traffic.of(message), BusCodec.trafficOf(body));
      assertEquals(message, decode(body));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "['root']", "['root',{'a':1}]", "['root',{},7]", "'<root/>'"})
  void rejectsMalformedStatusElement(String element) {
    assertNotNull(decodeUpdate("['root',{'a':'1'},['child',{}]]"));
    assertNull(decodeUpdate(element));
  }

  @Test
  void rejectsXmlFromExecutors() {
    Event event =
        new Event.MembershipChanged(
            "a",
            List.of(),
            List.of(),
            List.of(),
            true,
            List.of(new Element("node_state").set("uname", "a")));
    byte[] body = codec.prepare(event).bytes();

    assertNotNull(decode(body));
    assertNull(codec.decodeFromExecutor(new Arrival.Bytes("x", body)).message());
  }

  private Message decodeUpdate(String root) {
    String text =
        "\1{'schema':1,'body':{'is':'StatusUpdate','root':%s,'nodes':[],'removedNodes':[],'acknowledgements':[]}}";
    return decode(text.formatted(root).replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private Message decode(byte[] body) {
    return codec.decode(new Arrival.Bytes("a", body)).message();
  }
}
