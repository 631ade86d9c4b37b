package io.rulemaker.rules.sandbox;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method that policies call in place of a library method. It takes the receiver, if
 * there is one, and the original arguments. If its last parameter is a {@code Class}, it receives
 * the calling class there. A replacement whose only parameter is {@code Object...} stands for all
 * overloads of a static method.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Replaces {
  /** The class that declares the library method. */
  Class<?> owner();

  /** The name of the library method, if it differs from that of the replacement. */
  String name() default "";
}
