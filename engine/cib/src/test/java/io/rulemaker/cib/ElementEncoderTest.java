package io.rulemaker.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests that a decoder's copy of a document stays equal to the original as the original changes.
 */
class ElementEncoderTest {
  private final ElementEncoder encoder = new ElementEncoder();
  private final ElementDecoder decoder = new ElementDecoder();

  static Element document(int nodes, int resources) {
    Element cib = new Element("cib").set("epoch", "1");
    for (int n = 0; n < nodes; n++) {
      Element node = cib.add("node_state", "n" + n);
      for (int r = 0; r < resources; r++) {
        node.add("lrm_resource", "r" + r).set("rc-code", "7");
      }
    }
    return cib;
  }

  @Test
  void copyEqualsOriginalAfterRandomChanges() throws CibException {
    Random random = new Random(1);
    Element cib = document(4, 10);
    for (int round = 0; round < 1_000; round++) {
      for (int changes = random.nextInt(4); changes > 0; changes--) {
        change(cib, random);
      }
      cib = round % 100 == 99 ? cib.copy() : cib;
      Element copy = decoder.decode(encoder.encode(cib));
      assertTrue(cib.contentEquals(copy), "round " + round);
      copy.walk(each -> each.children().forEach(child -> assertSame(each, child.parent())));
    }
  }

  static void change(Element cib, Random random) {
    List<Element> all = cib.findAll(any -> true);
    Element target = all.get(random.nextInt(all.size()));
    String attribute = "a" + random.nextInt(3);
    int position = random.nextInt(target.children().size() + 1);
    switch (random.nextInt(6)) {
      case 0 -> target.set(attribute, "€" + "x".repeat(random.nextInt(300)));
      case 1 -> target.set(attribute, null);
      case 2 -> target.detach();
      case 3 -> {
        if (target != cib) {
          target.detach();
          cib.insert(random.nextInt(cib.children().size() + 1), target);
        }
      }
      default -> target.insert(position, new Element("new").set(attribute, ""));
    }
  }

  @Test
  void sendsOnlyChangedElements() throws CibException {
    Element cib = document(64, 1_000);
    Element copy = decoder.decode(encoder.encode(cib));
    Element untouched = copy.children().get(5);
    Element touched = copy.children().get(6);
    int untouchedRevision = untouched.revision();
    int touchedRevision = touched.revision();

    cib.children().get(6).children().get(500).set("rc-code", "1");
    byte[] message = encoder.encode(cib);

    assertTrue(message.length < 200, message.length + " bytes");
    assertTrue(cib.contentEquals(decoder.decode(message)));
    assertSame(untouched, copy.children().get(5));
    assertEquals(untouchedRevision, untouched.revision());
    assertTrue(touched.revision() > touchedRevision);
  }

  @Test
  void rejectsTruncatedMessageAndAnyUpdateAfterIt() {
    Element cib = document(2, 2);
    byte[] whole = encoder.encode(cib);
    for (int length = 0; length < whole.length; length++) {
      byte[] truncated = Arrays.copyOf(whole, length);
      assertThrows(CibException.class, () -> decoder.decode(truncated));
    }
    assertThrows(CibException.class, () -> decoder.decode(encoder.encode(cib)));
  }
}
