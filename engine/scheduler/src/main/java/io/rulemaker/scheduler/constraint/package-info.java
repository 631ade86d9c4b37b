/** Reads ordering constraints (chapter 07 §3). */
package io.rulemaker.scheduler.constraint;
