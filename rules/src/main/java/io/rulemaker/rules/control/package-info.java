/**
 * Facts and conclusions of the CONTROL phase, which counts votes and failures (specification
 * chapter 10).
 */
package io.rulemaker.rules.control;
