/** Transition graphs: their records, their XML format, and the state machine that executes them. */
package io.rulemaker.scheduler.transition;
