/**
 * Runs untrusted code in a child JVM that the Linux kernel confines. {@link
 * io.rulemaker.common.process.ConfinedJvm} is the entry point.
 */
package io.rulemaker.common.process;
