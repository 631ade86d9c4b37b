/** Builds the transition graph of a finished plan, and writes it as DOT (chapter 07 §9-10). */
package io.rulemaker.scheduler.graph;
