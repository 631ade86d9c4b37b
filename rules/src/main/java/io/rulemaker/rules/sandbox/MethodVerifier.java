package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.check.Messages;
import io.rulemaker.rules.sandbox.AllowList.Permit;
import io.rulemaker.rules.sandbox.BytecodeVerifier.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/** Checks the instructions of one method of a policy. */
final class MethodVerifier implements Opcodes {
  static final String CONCATENATION = "java/lang/invoke/StringConcatFactory";
  private static final String LAMBDA = "java/lang/invoke/LambdaMetafactory";

  static final String REMEDY =
      "use only facts, conclusions and the functions listed in docs/reference/policies.md";

  private final PolicyClasses classes;
  private final ClassNode type;
  private final MethodNode method;
  private final List<Violation> violations = new ArrayList<>();
  private int line;

  MethodVerifier(PolicyClasses classes, ClassNode type, MethodNode method) {
    this.classes = classes;
    this.type = type;
    this.method = method;
  }

  List<Violation> verify() {
    if ((method.access & (ACC_NATIVE | ACC_ABSTRACT | ACC_SYNCHRONIZED)) != 0
        || (method.name.equals("finalize") && (method.access & ACC_STATIC) == 0)) {
      reject("the method '" + method.name + "' is not allowed; write a plain function");
    }
    method.instructions.forEach(this::verify);
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      // A handler located before the end of its try block could catch a budget failure and loop
      // forever.
      if (method.instructions.indexOf(block.handler) < method.instructions.indexOf(block.end)) {
        reject("'synchronized' or this form of 'try' is not allowed; remove it");
      }
    }
    return violations;
  }

  private void verify(AbstractInsnNode instruction) {
    if (instruction instanceof LineNumberNode number) {
      line = number.line;
    } else if (instruction instanceof MethodInsnNode call) {
      verifyCall(call);
    } else if (instruction instanceof FieldInsnNode field) {
      verifyField(field);
    } else if (instruction instanceof InvokeDynamicInsnNode call) {
      verifyDynamicCall(call);
    } else if (instruction instanceof LdcInsnNode constant) {
      verifyConstant(constant.cst);
    } else if (instruction.getOpcode() == MONITORENTER) {
      reject("'synchronized' is not allowed; remove it, because rules run on one thread");
    } else if (instruction.getOpcode() == MULTIANEWARRAY) {
      reject("multidimensional arrays ('new T[m][n]') are not allowed; use a list or a map");
    }
  }

  private void verifyCall(MethodInsnNode call) {
    boolean ofSuperclass =
        call.getOpcode() == INVOKESPECIAL
            && !call.name.equals("<init>")
            && !classes.contains(call.owner);
    // Hash codes can differ between runs, so only a hashCode method may call hashCode.
    boolean forEngine =
        PolicyClasses.isHashCode(call.name, call.desc)
            && PolicyClasses.isHashCode(method.name, method.desc);
    boolean isStatic = call.getOpcode() == INVOKESTATIC;
    if (ofSuperclass
        || (!forEngine && classes.permit(call.owner, call.name, call.desc, isStatic).isEmpty())) {
      rejectMember(call.owner, call.name);
    }
  }

  private void verifyField(FieldInsnNode field) {
    int opcode = field.getOpcode();
    if (classes.permit(field.owner, field.name, field.desc, true).isEmpty()) {
      rejectMember(field.owner, field.name);
    } else if ((opcode == PUTSTATIC || opcode == PUTFIELD) && !isWritable(field)) {
      reject(
          "'%s' cannot be assigned, because it would outlive the decision; insert a declared fact"
              .formatted(field.name));
    }
  }

  private boolean isWritable(FieldInsnNode field) {
    boolean own = field.owner.equals(type.name);
    if (field.getOpcode() == PUTSTATIC) {
      // The Java compiler caches the lookup tables of enum switches in $SWITCH_TABLE$ fields.
      return own && (method.name.equals("<clinit>") || field.name.startsWith("$SWITCH_TABLE$"));
    }
    return classes.isEnum(field.owner)
        ? own && method.name.equals("<init>")
        : classes.contains(field.owner);
  }

  private void verifyDynamicCall(InvokeDynamicInsnNode call) {
    String bootstrap = call.bsm.getOwner();
    if (!bootstrap.equals(LAMBDA) && !bootstrap.equals(CONCATENATION)) {
      rejectMember(bootstrap, call.bsm.getName());
      return;
    }
    for (Object argument : call.bsmArgs) {
      if (argument instanceof Handle target && bootstrap.equals(LAMBDA)) {
        verifyMethodReference(target);
      } else if (!(argument instanceof Type signature && signature.getSort() == Type.METHOD)) {
        verifyConstant(argument);
      }
    }
    if (bootstrap.equals(LAMBDA) && !isFunction(Type.getReturnType(call.desc).getClassName())) {
      rejectType(Type.getReturnType(call.desc).getClassName());
    }
  }

  private static boolean isFunction(String name) {
    return name.matches("java\\.util\\.(Comparator|function\\.\\w+)")
        || name.matches("org\\.drools\\.model\\.functions\\.(Block|Function|Predicate)\\w+");
  }

  /** Rejects a method reference that would bypass the run-time checks of its target. */
  private void verifyMethodReference(Handle target) {
    Optional<Permit> permit =
        classes.permit(
            target.getOwner(),
            target.getName(),
            target.getDesc(),
            target.getTag() == H_INVOKESTATIC);
    if (permit.isEmpty() || target.getTag() < H_INVOKEVIRTUAL) {
      rejectMember(target.getOwner(), target.getName());
    } else if (!classes.contains(target.getOwner())
        && (!permit.get().equals(Permit.PLAIN) || Instrumenter.needsCheck(target))) {
      reject(
          "the method reference '::%s' is not allowed; write a lambda, such as x -> x.size()"
              .formatted(target.getName().replace("<init>", "new")));
    }
  }

  private void verifyConstant(Object constant) {
    if (constant instanceof Handle || constant instanceof ConstantDynamic) {
      reject("a 'dynamic constant' is not allowed; " + REMEDY);
    } else if (constant instanceof Type literal) {
      Type named = literal.getSort() == Type.ARRAY ? literal.getElementType() : literal;
      if (named.getSort() == Type.METHOD) {
        reject("a 'method type' is not allowed; " + REMEDY);
      } else if (named.getSort() == Type.OBJECT
          && !classes.contains(named.getInternalName())
          && AllowList.type(named.getClassName()).isEmpty()) {
        rejectType(named.getClassName());
      }
    }
  }

  private void rejectMember(String owner, String name) {
    String ownerName = PolicyClasses.binaryName(owner);
    rejectType(name.equals("<init>") ? "new " + ownerName : ownerName + "." + name);
  }

  private void rejectType(String name) {
    reject("'" + Messages.abbreviate(name) + "' is not available in policies; " + REMEDY);
  }

  private void reject(String message) {
    violations.add(
        new Violation(PolicyClasses.binaryName(type.name), line, Messages.printable(message)));
  }
}
