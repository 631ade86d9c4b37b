/**
 * Disk-based fencing with the distribution's {@code sbd} daemon.
 *
 * <p>An SBD fence agent only writes a poison pill to a shared disk and waits. It reports success
 * even if nothing reads the pill. Therefore each node verifies its own daemon ({@link
 * io.rulemaker.fencing.sbd.SbdVerifier}) and publishes the result ({@link
 * io.rulemaker.fencing.sbd.SbdReport}), and the fencer checks that report before it calls the agent
 * ({@link io.rulemaker.fencing.sbd.SbdPrecondition}).
 */
package io.rulemaker.fencing.sbd;
