package io.rulemaker.rules.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.fact.Quorum;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/**
 * Tests class files that no DRL compiles to, but that a compromised compiler or cache could supply.
 */
class SandboxClassLoaderTest implements Opcodes {
  private static final String NAME = "policy/p/Forged";
  private static final Handle EXIT =
      new Handle(H_INVOKESTATIC, "java/lang/System", "exit", "(I)V", false);

  /** Returns a class whose method {@code static Object run()} ends with the given code. */
  private static ClassNode running(Consumer<MethodVisitor> code) {
    ClassNode type = new ClassNode();
    type.visit(V17, ACC_PUBLIC, NAME, null, "java/lang/Object", null);
    MethodVisitor run =
        type.visitMethod(ACC_PUBLIC | ACC_STATIC, "run", "()Ljava/lang/Object;", null, null);
    code.accept(run);
    run.visitInsn(ARETURN);
    return type;
  }

  private static ClassNode harmless() {
    return running(code -> code.visitInsn(ACONST_NULL));
  }

  private static Object run(ClassNode type) throws ReflectiveOperationException {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
    type.accept(writer);
    String name = type.name.replace('/', '.');
    ClassLoader loader = new SandboxClassLoader("x.drl", Map.of(name, writer.toByteArray()));
    return loader.loadClass(name).getMethod("run").invoke(null);
  }

  private static void assertRejected(String expected, ClassNode type) {
    String message = assertThrows(SandboxClassLoader.Rejected.class, () -> run(type)).getMessage();
    assertTrue(message.contains(expected), message);
  }

  private static void assertCallRejected(String owner, String name, String descriptor) {
    assertRejected(
        name + "' is not available",
        running(
            code -> {
              code.visitMethodInsn(INVOKESTATIC, owner, name, descriptor, false);
              code.visitInsn(ACONST_NULL);
            }));
  }

  @Test
  void rejectsCallsOutsideTheAllowList() {
    assertCallRejected("java/lang/System", "nanoTime", "()J");
    assertCallRejected("java/lang/Math", "random", "()D");
    assertCallRejected("org/drools/modelcompiler/dsl/pattern/D", "executeScript", "()V");
    assertCallRejected("org/drools/model/Drools", "setFocus", "(Ljava/lang/String;)V");
    assertCallRejected("io/rulemaker/rules/sandbox/Meter", "exit", "()V");
    assertCallRejected("policy/other/Functions", "call", "()V");
    // A method that the class does not declare resolves to its superclass.
    assertCallRejected(NAME, "wait", "()V");
  }

  @Test
  void rejectsIndirectCalls() {
    Handle lambda =
        new Handle(
            H_INVOKESTATIC, "java/lang/invoke/LambdaMetafactory", "metafactory", "()V", false);
    String consumer = "()Ljava/util/function/IntConsumer;";
    assertRejected(
        "System.exit", running(code -> code.visitInvokeDynamicInsn("a", consumer, EXIT)));
    assertRejected(
        "System.exit", running(code -> code.visitInvokeDynamicInsn("a", consumer, lambda, EXIT)));
    assertRejected(
        "dynamic constant",
        running(code -> code.visitLdcInsn(new ConstantDynamic("a", "Ljava/lang/Object;", EXIT))));
    assertRejected("Thread", running(code -> code.visitLdcInsn(Type.getType(Thread.class))));
  }

  @Test
  void rejectsClassesThatAreNotPlainData() {
    ClassNode shadowing = harmless();
    shadowing.name = "io/rulemaker/rules/fact/Forged";
    assertRejected("not a class that a policy can define", shadowing);

    ClassNode thread = harmless();
    thread.superName = "java/lang/Thread";
    assertRejected("cannot extend 'java.lang.Thread'", thread);

    ClassNode finalizing = harmless();
    finalizing.visitMethod(ACC_PUBLIC, "finalize", "()V", null, null).visitInsn(RETURN);
    assertRejected("'finalize' is not allowed", finalizing);

    ClassNode timestamped = harmless();
    timestamped
        .visitAnnotation("Lorg/kie/api/definition/type/Timestamp;", true)
        .visit("value", "System.exit(1)");
    assertRejected("has an expression in an annotation", timestamped);
  }

  @Test
  void rejectsStaticState() {
    ClassNode type =
        running(
            code -> {
              code.visitInsn(ICONST_1);
              code.visitFieldInsn(PUTSTATIC, NAME, "calls", "I");
              code.visitInsn(ACONST_NULL);
            });
    type.visitField(ACC_STATIC, "calls", "I", null, null);
    assertRejected("'calls' cannot be assigned", type);
  }

  @Test
  void rejectsLoopThroughExceptionHandler() {
    Label start = new Label();
    Label handler = new Label();
    Label end = new Label();
    assertRejected(
        "this form of 'try'",
        running(
            code -> {
              code.visitTryCatchBlock(start, end, handler, null);
              code.visitLabel(start);
              code.visitInsn(ACONST_NULL);
              code.visitLabel(handler);
              code.visitInsn(ATHROW);
              code.visitLabel(end);
            }));
  }

  @Test
  void rejectsMalformedClassFile() {
    Map<String, byte[]> classes = Map.of("policy.p.Forged", new byte[] {1, 2, 3});
    assertThrows(SandboxClassLoader.Rejected.class, () -> new SandboxClassLoader("x", classes));
  }

  @Test
  void abortsEndlessLoopEvenWithoutEvaluationBudget() {
    Label start = new Label();
    ClassNode type =
        running(
            code -> {
              code.visitLabel(start);
              code.visitInsn(ICONST_0);
              code.visitLookupSwitchInsn(start, new int[0], new Label[0]);
            });
    Throwable thrown = assertThrows(InvocationTargetException.class, () -> run(type)).getCause();
    assertInstanceOf(EvaluationException.class, thrown);
  }

  @Test
  void cannotInsertOrDeleteInputFacts() {
    for (String change : List.of("insert", "logicalInsert", "delete")) {
      String quorum = Type.getInternalName(Quorum.class);
      ClassNode type =
          running(
              code -> {
                code.visitInsn(ACONST_NULL);
                code.visitTypeInsn(NEW, quorum);
                code.visitInsn(DUP);
                code.visitInsn(ICONST_1);
                code.visitMethodInsn(INVOKESPECIAL, quorum, "<init>", "(Z)V", false);
                code.visitMethodInsn(
                    INVOKEINTERFACE,
                    "org/drools/model/Drools",
                    change,
                    "(Ljava/lang/Object;)V",
                    true);
                code.visitInsn(ACONST_NULL);
              });
      Throwable thrown = assertThrows(InvocationTargetException.class, () -> run(type)).getCause();
      assertTrue(thrown.getMessage().matches("cannot (insert|delete) 'Quorum'.*"), change);
    }
  }

  @Test
  void setsKeepTheOrderOfTheirElements() throws ReflectiveOperationException {
    List<String> elements = List.of("j", "c", "h", "a", "e", "i", "b", "g", "d", "f");
    String descriptor = "(" + "Ljava/lang/Object;".repeat(elements.size()) + ")Ljava/util/Set;";
    ClassNode type =
        running(
            code -> {
              code.visitTypeInsn(NEW, "java/util/HashSet");
              code.visitInsn(DUP);
              elements.forEach(code::visitLdcInsn);
              code.visitMethodInsn(INVOKESTATIC, "java/util/Set", "of", descriptor, true);
              code.visitMethodInsn(
                  INVOKESPECIAL, "java/util/HashSet", "<init>", "(Ljava/util/Collection;)V", false);
            });
    assertEquals(elements, List.copyOf((Set<?>) run(type)));
  }
}
