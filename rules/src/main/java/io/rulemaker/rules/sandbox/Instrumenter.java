package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.sandbox.AllowList.Permit;
import io.rulemaker.rules.sandbox.AllowList.Treatment;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Rewrites a verified method so that it reports calls, loops and allocations to the {@link Meter},
 * checks values with {@link ValueLimits}, and calls {@linkplain Replaces replacements}.
 */
final class Instrumenter implements Opcodes {
  private static final Type OBJECT = Type.getType(Object.class);

  /** The types whose new values must be checked, because an operation can make them larger. */
  private static final Set<String> GROWING_TYPES =
      Set.of("java/lang/String", "java/lang/StringBuilder", "java/math/BigDecimal");

  /** Insertion-ordered replacements for hash collections, whose order can differ between runs. */
  private static final Map<String, String> ORDERED_TYPES =
      Map.of(
          "java/util/HashMap", "java/util/LinkedHashMap",
          "java/util/HashSet", "java/util/LinkedHashSet");

  private final PolicyClasses classes;
  private final ClassNode type;
  private final MethodNode method;
  private final InsnList code;

  private Instrumenter(PolicyClasses classes, ClassNode type, MethodNode method) {
    this.classes = classes;
    this.type = type;
    this.method = method;
    this.code = method.instructions;
  }

  /** Instruments a class in place, and returns its class file. */
  static byte[] instrument(ClassNode type, PolicyClasses classes) {
    type.methods.forEach(method -> new Instrumenter(classes, type, method).instrument());
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.accept(writer);
    return writer.toByteArray();
  }

  /**
   * Returns whether calls to a method must be instrumented. A method reference would bypass that
   * instrumentation.
   */
  static boolean needsCheck(Handle target) {
    return ORDERED_TYPES.containsKey(target.getOwner())
        || creates(target.getOwner(), target.getName(), target.getDesc());
  }

  /** Returns whether a library method creates a value of one of the {@link #GROWING_TYPES}. */
  private static boolean creates(String owner, String name, String descriptor) {
    String result =
        name.equals("<init>") ? owner : Type.getReturnType(descriptor).getInternalName();
    // The accessors of facts return existing strings.
    return GROWING_TYPES.contains(result) && !owner.startsWith("io/rulemaker/");
  }

  private void instrument() {
    Set<LabelNode> passed = new HashSet<>();
    for (AbstractInsnNode instruction : code.toArray()) {
      if (instruction instanceof LabelNode label) {
        passed.add(label);
      } else if (targets(instruction).stream().anyMatch(passed::contains)) {
        code.insertBefore(instruction, meter("step", "()V"));
      } else {
        rewrite(instruction);
      }
    }
    method.tryCatchBlocks.stream().map(block -> block.handler).distinct().forEach(this::countCatch);
    // Constructors do not count toward the call depth: that needs a finally block, which cannot
    // cover the start of a constructor.
    if (method.name.equals("<init>")) {
      code.insert(meter("step", "()V"));
    } else {
      countNesting();
    }
  }

  private void countCatch(LabelNode handler) {
    AbstractInsnNode first = handler;
    while (first.getOpcode() < 0) {
      first = first.getNext();
    }
    code.insertBefore(first, meter("caught", "()V"));
  }

  private static List<LabelNode> targets(AbstractInsnNode instruction) {
    List<LabelNode> targets = new ArrayList<>();
    if (instruction instanceof JumpInsnNode jump) {
      targets.add(jump.label);
    } else if (instruction instanceof TableSwitchInsnNode table) {
      targets.addAll(table.labels);
      targets.add(table.dflt);
    } else if (instruction instanceof LookupSwitchInsnNode lookup) {
      targets.addAll(lookup.labels);
      targets.add(lookup.dflt);
    }
    return targets;
  }

  /** Wraps the body in {@code Meter.call(); try { ... } finally { Meter.exit(); }}. */
  private void countNesting() {
    for (AbstractInsnNode instruction : code.toArray()) {
      if (instruction.getOpcode() >= IRETURN && instruction.getOpcode() <= RETURN) {
        code.insertBefore(instruction, meter("exit", "()V"));
      }
    }
    LabelNode start = new LabelNode();
    LabelNode end = new LabelNode();
    code.insert(start);
    code.insert(meter("call", "()V"));
    code.add(end);
    code.add(new FrameNode(F_NEW, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"}));
    code.add(meter("exit", "()V"));
    code.add(new InsnNode(ATHROW));
    method.tryCatchBlocks.add(new TryCatchBlockNode(start, end, end, null));
  }

  private void rewrite(AbstractInsnNode instruction) {
    if (instruction instanceof MethodInsnNode call) {
      rewriteCall(call);
    } else if (instruction instanceof InvokeDynamicInsnNode call
        && call.bsm.getOwner().equals(MethodVerifier.CONCATENATION)) {
      checkArguments(call, List.of(Type.getArgumentTypes(call.desc)), "print", -1);
      checkResult(call);
    } else if (instruction.getOpcode() == NEWARRAY || instruction.getOpcode() == ANEWARRAY) {
      code.insertBefore(instruction, new InsnNode(DUP));
      code.insertBefore(instruction, meter("array", "(I)V"));
    } else if (instruction instanceof TypeInsnNode creation && creation.getOpcode() == NEW) {
      creation.desc = ORDERED_TYPES.getOrDefault(creation.desc, creation.desc);
    }
  }

  private void rewriteCall(MethodInsnNode call) {
    boolean isStatic = call.getOpcode() == INVOKESTATIC;
    boolean isConstructor = call.name.equals("<init>");
    // The only verified call without a permit is hashCode.
    Permit permit =
        classes
            .permit(call.owner, call.name, call.desc, isStatic)
            .orElse(new Permit(Treatment.SCAN, null));
    List<Type> arguments = new ArrayList<>(List.of(Type.getArgumentTypes(call.desc)));
    if (!isStatic && !isConstructor) {
      arguments.add(0, OBJECT);
    }
    switch (permit.treatment()) {
      case SCAN -> checkArguments(call, arguments, "scan", -1);
      case KEY -> checkArguments(call, arguments, "scan", 1);
      case PRINT -> checkArguments(call, arguments, "print", -1);
      case USE -> {}
    }
    if (!classes.contains(call.owner) && creates(call.owner, call.name, call.desc)) {
      checkResult(call);
    }
    if (permit.replacement() != null) {
      replace(call, permit.replacement(), arguments);
    } else if (isConstructor) {
      call.owner = ORDERED_TYPES.getOrDefault(call.owner, call.owner);
    }
  }

  /**
   * Inserts code before a call that checks its object arguments, using the {@link ValueLimits}
   * method named by {@code check}.
   *
   * @param only the index of the argument to check, or -1 for all
   */
  private void checkArguments(AbstractInsnNode call, List<Type> arguments, String check, int only) {
    int[] slots = store(call, arguments);
    for (int i = 0; i < slots.length; i++) {
      code.insertBefore(call, new VarInsnNode(arguments.get(i).getOpcode(ILOAD), slots[i]));
      if (arguments.get(i).getSort() >= Type.ARRAY && (only < 0 || only == i)) {
        code.insertBefore(call, check(check));
      }
    }
  }

  private void checkResult(AbstractInsnNode call) {
    code.insert(call, check("created"));
  }

  /** Moves the arguments of a call from the stack to unused variables, and returns their slots. */
  private int[] store(AbstractInsnNode call, List<Type> arguments) {
    int[] slots = new int[arguments.size()];
    int free = method.maxLocals;
    for (int i = slots.length - 1; i >= 0; i--) {
      slots[i] = free;
      free += arguments.get(i).getSize();
      code.insertBefore(call, new VarInsnNode(arguments.get(i).getOpcode(ISTORE), slots[i]));
    }
    return slots;
  }

  private void replace(MethodInsnNode call, Method replacement, List<Type> arguments) {
    if (AllowList.takesCaller(replacement)) {
      code.insertBefore(call, new LdcInsnNode(Type.getObjectType(type.name)));
    } else if (AllowList.packsArguments(replacement)
        && !arguments.equals(List.of(Type.getType(Object[].class)))) {
      packArguments(call, arguments);
    }
    call.setOpcode(INVOKESTATIC);
    call.owner = Type.getInternalName(replacement.getDeclaringClass());
    call.name = replacement.getName();
    call.desc = Type.getMethodDescriptor(replacement);
    call.itf = false;
  }

  private void packArguments(MethodInsnNode call, List<Type> arguments) {
    int[] slots = store(call, arguments);
    InsnList array = new InsnList();
    array.add(new LdcInsnNode(slots.length));
    array.add(new TypeInsnNode(ANEWARRAY, OBJECT.getInternalName()));
    for (int i = 0; i < slots.length; i++) {
      array.add(new InsnNode(DUP));
      array.add(new LdcInsnNode(i));
      array.add(new VarInsnNode(ALOAD, slots[i]));
      array.add(new InsnNode(AASTORE));
    }
    code.insertBefore(call, array);
  }

  /** Returns the code that checks the top of the stack and leaves it there. */
  private static InsnList check(String name) {
    InsnList check = new InsnList();
    check.add(new InsnNode(DUP));
    check.add(
        new MethodInsnNode(
            INVOKESTATIC, Type.getInternalName(ValueLimits.class), name, "(Ljava/lang/Object;)V"));
    return check;
  }

  private static MethodInsnNode meter(String name, String descriptor) {
    return new MethodInsnNode(INVOKESTATIC, Type.getInternalName(Meter.class), name, descriptor);
  }
}
