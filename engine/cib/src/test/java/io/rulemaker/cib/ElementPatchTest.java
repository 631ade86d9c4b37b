package io.rulemaker.cib;

import static io.rulemaker.cib.ElementEncoderTest.change;
import static io.rulemaker.cib.ElementEncoderTest.document;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

class ElementPatchTest {
  @Test
  void reproducesRandomChangesInAnotherProcess() throws CibException {
    Random random = new Random(1);
    Element cib = document(4, 10);
    Element remote = reparsed(cib);
    for (int round = 0; round < 1_000; round++) {
      Element before = cib.copy();
      for (int changes = random.nextInt(4); changes > 0; changes--) {
        change(cib, random);
      }
      Element message = new Element("cib");
      message.add(ElementPatch.between(before, cib).edits());

      new ElementPatch(reparsed(message).child(ElementPatch.TAG)).applyTo(remote);

      assertEquals(CibWriter.write(cib), CibWriter.write(remote), "round " + round);
      assertEquals(cib.contentHash(), remote.contentHash(), "round " + round);
    }
  }

  private static Element reparsed(Element document) throws CibException {
    return CibReader.parse(CibWriter.write(document), "test");
  }

  @Test
  void hasOnlyTheChangesAndKeepsOtherElements() throws CibException {
    Element before = document(64, 1_000);
    Element after = before.copy();
    after.children().get(6).children().get(500).set("rc-code", "1");
    after.children().get(7).children().get(3).detach();
    after.children().get(8).insert(9, new Element("lrm_resource").set("id", "new"));
    Element untouched = before.children().get(5);
    int revision = untouched.revision();

    ElementPatch patch = ElementPatch.between(before, after);

    assertEquals(6, patch.edits().size());
    assertTrue(after.contentEquals(patch.applyTo(before)));
    assertSame(untouched, before.children().get(5));
    assertEquals(revision, untouched.revision());
  }

  @Test
  void rejectsADocumentThatItDoesNotFit() {
    Element before = document(3, 3);
    Element after = before.copy();
    after.children().get(2).children().get(2).set("rc-code", "1");

    assertThrows(
        CibException.class, () -> ElementPatch.between(before, after).applyTo(document(2, 3)));
  }

  @Test
  void isNotPortableIfTheParserWouldChangeOrRejectIt() {
    Element plain = document(1, 1);
    Element commented = plain.copy();
    commented.children().get(0).insert(0, Element.comment("shifts the positions"));
    Element deep = plain.copy();
    Element innermost = deep;
    for (int depth = 1; depth < CibReader.MAX_DEPTH; depth++) {
      innermost = innermost.add(new Element("nested"));
    }

    assertTrue(ElementPatch.isPortable(plain, document(2, 2)));
    assertFalse(ElementPatch.isPortable(commented, plain));
    assertFalse(ElementPatch.isPortable(plain, deep));
  }
}
