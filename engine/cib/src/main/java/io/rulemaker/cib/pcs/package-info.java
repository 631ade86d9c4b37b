/** Applies pcs commands, and parses and prints the output of {@code pcs config}. */
package io.rulemaker.cib.pcs;
